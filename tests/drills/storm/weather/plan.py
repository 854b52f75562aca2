"""From a seed to a cluster and a list of events, written as a drill file."""

import random
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

TOKEN = 3  # corosync's token, in seconds
PAIR_CONSENSUS_MS = 500  # what `pengine cluster init --short-consensus` gives a cluster of two
TIMEOUT = 15  # of each action of an agent
HEAD_START = 5  # in a cluster of two, the fencing of n1 waits so long
FIERCE = 1000  # seeds from here on have 15 to 24 events in close groups
AGENT = (Path(__file__).parent / "Storm").read_text()

GROUP = ("disk", "ip", "web")
CLONES = ("base", "db")
# A service, what it needs, in which role, and whether on the same node.
NEEDS = (
    ("ip", "disk", "runs", True),
    ("web", "ip", "runs", True),
    ("app", "db", "primary", True),
    ("mail", "queue", "runs", False),
)
SERVICES = (*GROUP, *CLONES, "app", "queue", "mail", "vm")


class Event(NamedTuple):
    wait: float  # seconds after the event before
    kind: str  # a method of play.Player
    node: str  # a name, or the "coordinator", the "primary", or the node that is "busy" with an action
    lasts: float
    how: str = ""
    service: str = ""
    cue: str = ""  # don't wait any longer as soon as an action of this pattern begins
    native: bool = False  # use `pengine` in place of Pacemaker's tools, if it is there


class Kind(NamedTuple):
    weight: int
    lasts: tuple[float, ...]
    hows: tuple[str, ...] = ("",)
    services: tuple[str, ...] = ("",)


KINDS = {
    "power_loss": Kind(5, (1, 5, 15, 25), ("one", "one", "one", "one", "all")),
    "kill": Kind(7, (1, 1, 5, 25), ("daemon", "daemon", "corosync")),
    "freeze": Kind(6, (1, 1, 5, 9, 20, 45), ("daemon", "machine")),
    "network": Kind(8, (1, 5, 9, 15, 30), ("cable", "cable", "split", "split", "deaf", "mute")),
    "leave": Kind(6, (1, 5, 20), ("daemon", "corosync", "machine")),
    "leave_all": Kind(2, (1, 5)),
    "fence": Kind(1, (0,)),
    "crash": Kind(3, (0,), services=SERVICES),
    "restart_by_hand": Kind(12, (0.3, 1, 3, 7), services=(*SERVICES, *["db", "spare"] * 3)),
    "agent_fails": Kind(5, (5, 12, 25), ("start", "stop", "monitor", "promote", "demote", "migrate_from"), SERVICES),
    "agent_hangs": Kind(5, (5, 9, 25), ("start", "stop", "monitor", "promote", "migrate_to", "migrate_from"), SERVICES),
    "device": Kind(4, (8, 20, 35), ("fails", "hangs")),
    "full_disk": Kind(3, (10, 30), ("one", "one", "all")),
    "standby": Kind(4, (2, 8, 20)),
    "maintenance": Kind(2, (4, 12, 25)),
    "move": Kind(4, (3, 15), ("keep", "clear"), ("site", "vm", "vm", "queue")),
    "parameter": Kind(4, (0,), ("level", "size"), SERVICES),
    "add": Kind(2, (0,)),
    "remove": Kind(2, (0,)),
    "cleanup": Kind(3, (0,), ("cleanup", "cleanup", "refresh")),
    "notes": Kind(5, (3, 10, 20)),
}
CUES = ("", "", "", "start|stop", r"start|stop|migrate_\w+|promote|demote", r"migrate_\w+|promote|fence .*", "fence .*")

DRILL = '''"""Storm {seed}: {nodes} nodes, {count} events."""

import sys

sys.path.insert(0, "{home}")
from weather.plan import AGENT, TOKEN, Event
from weather.play import Player

AGENTS = {{"Storm": AGENT}}
NEEDS = ["nft"]
NODES = {nodes}
CONSENSUS_MS = {consensus}
CONFIG = """
{config}
"""
EVENTS = [
{events}
]


def steps(c):
    Player(c, CONFIG, seed={seed}).play(EVENTS)
'''


def make_config(dice: random.Random, nodes: list[str]) -> str:
    def primitive(name: str, rest: str = "op monitor interval=4s") -> str:
        return f"primitive {name} ocf:drill:Storm params level=0 size=0 pace={dice.choice((0.1, 0.5, 1.5))} {rest}"

    head_start = f' pcmk_delay_base="n1:{HEAD_START}s;n2:0s"' if len(nodes) == 2 else ""
    return "\n".join(
        [
            *(f"node {node[1:]}: {node}" for node in nodes),
            f'primitive power stonith:fence_drill params pcmk_host_list="{" ".join(nodes)}"'
            f" before={dice.choice((0, 0, 2))} after={dice.choice((0, 1, 3))}{head_start}",
            *(primitive(name) for name in (*GROUP, "base", "app", "queue", "mail")),
            primitive("spare", "op monitor interval=4s meta migration-threshold=1"),
            primitive("vm", "op monitor interval=4s meta allow-migrate=true"),
            primitive("db", "op monitor interval=3s role=Promoted op monitor interval=4s role=Unpromoted"),
            f"group site {' '.join(GROUP)}",
            "clone bases base",
            "clone dbs db meta promotable=true notify=true",
            "colocation app-with-primary inf: app dbs:Promoted",
            "order app-after-primary Mandatory: dbs:promote app:start",
            "order mail-after-queue Mandatory: queue mail",
            *(f"location {name}-home {name} 100: {dice.choice(nodes)}" for name in ("site", "vm", "queue", "mail")),
            f"rsc_defaults resource-stickiness={dice.choice((1000, 1000, 1000, 1))}",
            f"op_defaults timeout={TIMEOUT}s",
            "property dc-deadtime=10s stonith-timeout=20s stonith-max-attempts=1000"
            f" no-quorum-policy={dice.choice(('stop', 'stop', 'freeze', 'demote'))}",
        ]
    )


def make_event(dice: random.Random, nodes: list[str]) -> Event:
    name = dice.choices(list(KINDS), [kind.weight for kind in KINDS.values()])[0]
    kind, cue = KINDS[name], dice.choice(CUES)
    how, service = dice.choice(kind.hows), dice.choice(kind.services)
    service = {"promote": "db", "demote": "db", "migrate_to": "vm", "migrate_from": "vm"}.get(how, service)
    node = dice.choice([dice.choice(nodes), dice.choice(nodes), "coordinator", "busy" if cue else "primary"])
    wait = round(dice.uniform(5, 12) if cue else dice.choice((1, 6, 14)) * dice.random(), 1)
    return Event(wait, name, node, dice.choice(kind.lasts), how, service, cue, dice.random() < 0.6)


def make_squalls(dice: random.Random, nodes: list[str]) -> Iterator[Event]:
    """Events in close groups, so that each one hits the reaction to the one before."""
    for _ in range(3):
        yield make_event(dice, nodes)._replace(wait=round(dice.uniform(8, 16), 1), cue="")
        for _ in range(dice.randint(4, 7)):
            event = make_event(dice, nodes)
            yield event._replace(wait=4 if event.cue else round(dice.random(), 1))


def make_drill(seed: int) -> str:
    dice = random.Random(seed)
    nodes = [f"n{number + 1}" for number in range(dice.choice((2, 3, 3, 3, 5)))]
    config = make_config(dice, nodes)
    if seed < FIERCE:
        events = [f"    {make_event(dice, nodes)}," for _ in range(dice.randint(6, 15))]
    else:
        events = [f"    {event}," for event in make_squalls(dice, nodes)]
    home = Path(__file__).resolve().parent.parent
    consensus = PAIR_CONSENSUS_MS if len(nodes) == 2 else None
    return DRILL.format(
        consensus=consensus,
        seed=seed,
        nodes=len(nodes),
        count=len(events),
        home=home,
        config=config,
        events="\n".join(events),
    )
