"""Measures three nodes with 200 remote nodes and 1000 services."""

from rig import measurement

REMOTES = 200
TOKEN = 10
DRESS = "plain"
AGENTS = measurement.AGENTS
CONFIG = measurement.configuration_with_remotes(REMOTES)


def steps(c):
    measurement.measure_remotes(c)
