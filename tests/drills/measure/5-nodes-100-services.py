"""Measures the daemons of 5 nodes with 100 services."""

from rig import measurement

NODES, SERVICES = 5, 100
AGENTS = measurement.AGENTS
CONFIG = measurement.configuration(NODES, SERVICES)


def steps(c):
    measurement.measure(c, SERVICES)
