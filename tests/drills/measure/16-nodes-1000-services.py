"""Measures the daemons of 16 nodes with 1000 services."""

from rig import measurement

NODES, SERVICES = 16, 1000
AGENTS = measurement.AGENTS
CONFIG = measurement.configuration(NODES, SERVICES)


def steps(c):
    measurement.measure(c, SERVICES)
