"""Measures three nodes with 40 remote nodes and 200 services."""

from rig import measurement

REMOTES = 40
TOKEN = 10
DRESS = "plain"
AGENTS = measurement.AGENTS
CONFIG = measurement.configuration_with_remotes(REMOTES)


def steps(c):
    measurement.measure_remotes(c)
