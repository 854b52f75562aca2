"""Play the events of a storm side by side, heal all, and ask the judges."""

import contextlib
import itertools
import random
import re
import time
from collections.abc import Generator, Iterator
from xml.etree import ElementTree
from xml.etree.ElementTree import Element

from rig.cluster import Cluster
from rig.trace import record

from . import changes, outcome
from .causes import Causes
from .history import History
from .machines import Machines, Steps, pause
from .plan import Event
from .records import judge_past

BOUND = 150  # seconds from the end of the last fault until all must be well
AGENT_FILE = "/usr/lib/ocf/resource.d/drill/Storm"


class Player:
    def __init__(self, c: Cluster, config: str, seed: int) -> None:
        self.c, self.config, self.dice = c, config, random.Random(seed)
        self.machines = Machines(c)
        self.numbers = itertools.count(1)
        self.tasks: list[Steps] = []
        self.operators = [self.machines.operate(node, self.dice.choice((2, 8, 20))) for node in c.nodes]
        self.operators += [self.machines.follow_membership(node) for node in c.nodes]
        self.complaints: list[str] = []

    def play(self, events: list[Event]) -> None:
        c = self.c
        try:
            c.start(base=" ".join(c.nodes), db=" ".join(c.nodes))
            c.may_fence(*c.nodes)  # nodes.py judges that afterwards
            record("all storm rises")
            self.tasks.append(self.begin_each(events))
            c.wait(lambda: self.turn() or not self.tasks, "the events do not end", within=330)
            record("all storm passes")
            self.complaints += self.wait_until_well() or self.shut_down()
            self.complaints += judge_past(self.causes())
        finally:
            self.machines.keep_state()
        c.write("verdict.log", "".join(f"{line}\n" for line in dict.fromkeys(self.complaints)))
        first_of_each_kind = {line.split()[0]: line for line in reversed(self.complaints)}
        c.expect(not self.complaints, "; ".join(first_of_each_kind.values()))

    def turn(self) -> bool:
        for task in [*self.tasks, *self.operators]:
            if next(task, "over"):
                self.tasks.remove(task)
        return False

    def causes(self) -> Causes:
        record("# now")  # the history ends with its last line
        return Causes(History(self.c.read("trace")), self.config)

    def begin_each(self, events: list[Event]) -> Steps:
        for event in events:
            cue = rf"(?P<part>n\d) (\w+ )?({event.cue or '-'}) begins"
            before = len(self.c.seen(cue))
            for _ in pause(event.wait):
                if len(self.c.seen(cue)) > before:
                    break
                yield
            event = event._replace(node=self.choose(event.node, self.c.seen(cue)[before:]))
            record(f"# {event}")
            task = getattr(self, event.kind)(event)
            if task and not next(task, "over"):
                self.tasks.append(task)

    def choose(self, wish: str, busy: list[str]) -> str:
        usable, wanted = self.machines.usable(), busy if wish == "busy" else [wish]
        if wish == "primary":
            wanted = self.causes().history.places("db", "primary")
        elif wish == "coordinator" and usable:
            status = self.c.attempt(usable[0], "timeout 1 crm_mon --output-as=xml | grep current_dc").output
            wanted = re.findall(r' name="(\w+)"', status)
        return self.dice.choice([node for node in wanted if node in usable] or usable or self.c.nodes)

    # The end

    def wait_until_well(self) -> list[str]:
        end = time.monotonic() + BOUND
        while (complaints := list(self.inspect())) and time.monotonic() < end:
            self.c.happens(self.turn, within=3)
        if not complaints:
            record("all storm forgotten")
        return complaints

    def inspect(self) -> Iterator[str]:
        if unrest := list(outcome.unrest(self.causes())):
            yield from unrest
            return
        cibs = {node: self.ask(node, "cibadmin --query") for node in self.c.nodes}
        statuses = {node: self.ask(node, "crm_mon --inactive --output-as=xml") for node in self.c.nodes}
        if silent := [node for node in cibs if cibs[node].find("configuration") is None]:
            yield f"[status] {silent} do not answer"
            return
        causes, cib = self.causes(), cibs["n1"]
        disagreement = [*outcome.differences(cibs), *outcome.wrong_status(causes, statuses)]
        if not disagreement:
            self.complaints += changes.lost_changes(causes, cib)
        for key in ("maintenance", *(f"standby:{node}" for node in self.c.nodes)):
            if changes.value_in(cib, key) == "true":  # the change that ended it was refused or lost
                if not self.tasks:
                    self.tasks.append(self.undo(Event(0, "undo", "n1", 0), key, "false"))
                yield f"[refused] {key} can't be ended"
        yield from (*disagreement, *outcome.unrest(causes))
        yield from (*outcome.wrong_places(causes, cib), *outcome.neglect(causes, cib))

    def ask(self, node: str, command: str) -> Element:
        name = f"{node}/{command.split()[0]}.log"
        if self.c.is_on(node):
            self.c.attempt(node, f"timeout 10 {command} >/srv/{name}")
        try:
            return ElementTree.fromstring(self.c.read(name))
        except ElementTree.ParseError:
            return Element("nothing")

    def shut_down(self) -> list[str]:
        if not self.c.under_pacemaker:
            self.c.run("n1", "pengine cluster report /var/log/bundle")
        for node in self.c.nodes:
            self.machines.signal(node, "TERM")
        self.c.happens(lambda: not self.machines.usable(), within=60)
        return outcome.leftovers(self.causes())

    # Helpers of events

    @contextlib.contextmanager
    def fault(self, nodes: list[str], what: str) -> Iterator[None]:
        name = f"{what}-{next(self.numbers)}"
        for node in nodes:
            record(f"{node} fault {name} begins")
        yield
        for node in nodes:
            record(f"{node} fault {name} done")

    def command(self, node: str, text: str, program: str = "") -> Generator[None, None, bool]:
        """Run a command in the background. Tell whether it succeeded."""
        program = program or f"command{next(self.numbers)}"
        if node in self.machines.usable():
            record(f"# {node}$ {text}")
            self.c.write(f"{program}.sh", text)
            self.c.launch(node, program, f"timeout --kill-after=1 40 sh /srv/{program}.sh")
            while self.c.runs(node, program):
                yield
        return bool(self.c.seen(f"{node} {program} ends 0"))

    def change(self, e: Event, key: str, value: object, node: str = "") -> Generator[None, None, bool]:
        node, program = node or self.choose("any", []), f"command{next(self.numbers)}"
        native = e.native and not self.c.under_pacemaker
        record(f"{node} sets {key} {value} {program} {'pengine' if native else 'tools'}")
        acknowledged = yield from self.command(node, changes.command(key, str(value), native), program)
        if not acknowledged and re.search(changes.REFUSAL, self.c.read(f"{node}/{program}.log")):
            record(f"{node} {program} refused")
        return acknowledged

    def undo(self, e: Event, key: str, value: str) -> Steps:
        yield from pause(e.lasts)
        for _ in range(4):
            if (yield from self.change(e, key, value)):
                return
            yield from pause(3)

    def host(self, e: Event) -> str:
        """A node on which the event's service runs, if there is one."""
        history = self.causes().history
        places = history.places(e.service, "primary" if e.how in ("promote", "demote") else "runs")
        return e.node if e.node in places or not places else self.dice.choice(places)

    def sabotage(self, e: Event, hang: bool) -> Steps:
        """Spoil an action on the service's node, or on all nodes, and give the cluster a reason to call it."""
        c, host = self.c, self.host(e)
        nodes = c.nodes if e.how == "migrate_from" or (e.how == "promote" and self.dice.random() < 0.5) else [host]
        for node in filter(c.is_on, nodes):
            (c.hold if hang else c.make_fail)(node, e.service, e.how)
        if e.how.startswith("migrate"):
            target = self.dice.choice([node for node in c.nodes if node != host])
            self.tasks.append(self.move(e._replace(node=target, how="clear")))
        elif e.how != "monitor" and host in c.where(e.service):
            c.make_fail(host, e.service, "monitor")  # until the next stop
        yield from pause(e.lasts)
        for node in filter(c.is_on, nodes):
            with contextlib.suppress(FileNotFoundError):  # a reboot or a stop has healed it
                (c.release if hang else c.make_work)(node, e.service, e.how)

    # Events. plan.KINDS has their names.

    def power_loss(self, e: Event) -> None:
        for node in self.c.nodes if e.how == "all" else [e.node]:
            self.machines.leave_alone(node, e.lasts + self.dice.uniform(0, 6) * (e.how == "all"))
            self.c.power_off(node)

    def kill(self, e: Event) -> None:
        if e.node in self.machines.usable():
            self.machines.leave_alone(e.node, e.lasts)
            self.machines.signal(e.node, "KILL", e.how)

    def freeze(self, e: Event) -> Steps:
        if e.node in self.machines.usable():
            send = self.machines.signal_machine if e.how == "machine" else self.machines.signal
            with self.fault([e.node], "freeze"):
                self.machines.frozen.add(e.node)
                send(e.node, "STOP")
                yield from itertools.takewhile(lambda _: self.c.is_on(e.node), pause(e.lasts))
                send(e.node, "CONT")
                self.machines.frozen.remove(e.node)

    def network(self, e: Event) -> Steps:
        others = [node for node in self.c.nodes if node != e.node]
        few = [e.node, *self.dice.sample(others, (len(others) - 1) // 2 * (e.how == "split"))]
        many = [node for node in others if node not in few]
        directions = {"deaf": [(many, few)], "mute": [(few, many)]}.get(e.how, [(few, many), (many, few)])
        losers = few if len(many) > len(few) else self.c.nodes
        with self.fault(losers, "network"), self.machines.dropping(f"cut{next(self.numbers)}", directions):
            yield from pause(e.lasts)

    def leave(self, e: Event) -> None:
        if e.node in self.machines.usable() and e.node not in self.machines.leaving:
            self.machines.leaving[e.node] = (e.how or "daemon", e.lasts)
            self.machines.signal(e.node, "TERM")

    def leave_all(self, e: Event) -> None:
        for node in self.c.nodes:
            self.leave(e._replace(node=node))

    def fence(self, e: Event) -> Steps:
        native = e.native and not self.c.under_pacemaker
        with self.fault([e.node], "fencing"):
            tool = "pengine node fence" if native else "stonith_admin --reboot"
            yield from self.command(self.choose("any", []), f"{tool} {e.node}")

    def crash(self, e: Event) -> None:
        if (node := self.host(e)) in self.c.where(e.service):
            with contextlib.suppress(FileNotFoundError):
                self.c.crash(node, e.service)
                self.c.attempt(node, f"OCF_RESOURCE_INSTANCE={e.service} {AGENT_FILE} kill")

    def restart_by_hand(self, e: Event) -> Steps:
        node = self.host(e._replace(how="promote") if e.service == "db" else e)
        yield from self.command(node, f"OCF_RESOURCE_INSTANCE={e.service} {AGENT_FILE} restart-by-hand {e.lasts}")

    def agent_fails(self, e: Event) -> Steps:
        return self.sabotage(e, hang=False)

    def agent_hangs(self, e: Event) -> Steps:
        return self.sabotage(e, hang=True)

    def device(self, e: Event) -> Steps:
        self.c.set_device("power", e.how)
        yield from pause(e.lasts)
        self.c.set_device("power", "works")

    def full_disk(self, e: Event) -> Steps:
        nodes, name = self.c.nodes if e.how == "all" else [e.node], f"filler{next(self.numbers)}"
        with self.fault(nodes, "disk"):
            files = [self.machines.fill_disk(node, name) for node in nodes]
            yield from pause(e.lasts)
            for file in files:
                file.unlink(missing_ok=True)

    def standby(self, e: Event) -> Steps:
        yield from self.change(e, f"standby:{e.node}", "true")
        yield from self.undo(e, f"standby:{e.node}", "false")

    def maintenance(self, e: Event) -> Steps:
        yield from self.change(e, "maintenance", "true")
        yield from self.undo(e, "maintenance", "false")

    def move(self, e: Event) -> Steps:
        yield from self.change(e, f"place:{e.service}", e.node)
        if e.how == "clear":
            yield from self.undo(e, f"place:{e.service}", "none")

    def parameter(self, e: Event) -> Steps:
        yield from self.change(e, f"{e.how}:{e.service}", next(self.numbers), e.node)

    def add(self, e: Event) -> Steps:
        yield from self.change(e, f"exists:extra{next(self.numbers)}", "true", e.node)

    def remove(self, e: Event) -> Steps:
        yield from self.change(e, "exists:spare", "false", e.node)

    def cleanup(self, e: Event) -> Steps:
        yield from self.command(e.node, f"crm_resource --{e.how}")

    def notes(self, e: Event) -> Steps:
        """Two nodes set attributes at the same time: each its own ones, and one that they share."""

        def write(node: str) -> Steps:
            for _ in pause(e.lasts):
                number = next(self.numbers)
                yield from self.change(e, f"note:{self.dice.choice(('shared', f'own{number}'))}", number, node)
                yield from pause(1)

        self.tasks.append(write(self.dice.choice([node for node in self.c.nodes if node != e.node])))
        return write(e.node)
