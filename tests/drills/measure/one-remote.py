"""Measures the memory of one remote daemon that runs five services."""

from rig import measurement

REMOTES = 1
DRESS = "plain"
AGENTS = measurement.AGENTS
CONFIG = measurement.configuration_with_remotes(REMOTES)


def steps(c):
    measurement.measure_remote_daemon(c)
