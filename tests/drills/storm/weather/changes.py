"""Changes of the configuration: how to make one, how to find it in a CIB, and whether one was lost.

A change gives a value to a key, such as "standby:n2". The trace has "NODE sets KEY VALUE PROGRAM TOOL".
"""

import math
from collections.abc import Iterator
from typing import NamedTuple
from xml.etree.ElementTree import Element

from .causes import Causes

# After any other error, such as a broken connection, the change may or may not have been made.
REFUSAL = "is not made|the configuration can't be changed"
PRIMITIVE = (
    '<primitive id="{0}" class="ocf" provider="drill" type="Storm">'
    '<operations><op id="{0}-monitor" name="monitor" interval="4s"/></operations></primitive>'
)


def command(key: str, value: str, native: bool) -> str:
    match key.split(":"), value:
        case ["note", name], _:
            ours = f"node attribute set n1 {name} {value}"
            theirs = f"crm_attribute --node n1 --lifetime forever --name {name} --update {value}"
        case ["standby", node], _:
            ours = f"node {'standby' if value == 'true' else 'online'} {node}"
            theirs = f"crm_attribute --node {node} --lifetime forever --name standby --update {value}"
        case ["maintenance"], _:
            ours = f"property maintenance-mode={value}"
            theirs = f"crm_attribute --name maintenance-mode --update {value}"
        case ["place", service], "none":
            ours, theirs = f"resource clear {service}", f"crm_resource --resource {service} --clear"
        case ["place", service], node:
            ours, theirs = f"resource move {service} {node}", f"crm_resource --resource {service} --move --node {node}"
        case ["level" | "size" as name, service], _:
            ours = f"resource param {service} {name} {value}"
            theirs = f"crm_resource --resource {service} --set-parameter {name} --parameter-value {value}"
        case ["exists", service], "true":
            ours = f"configure primitive {service} ocf:drill:Storm op monitor interval=4s"
            theirs = f"cibadmin --create --scope resources --xml-text '{PRIMITIVE.format(service)}'"
        case ["exists", service], "false":
            ours = f"resource delete {service}"
            theirs = f"""cibadmin --delete --xml-text '<primitive id="{service}"/>'"""
        case _:
            raise ValueError(f"unknown key {key}")
    return f"pengine {ours}" if native else theirs


def value_in(cib: Element, key: str) -> str:
    def read(path: str, attribute: str = "value") -> str:
        element = cib.find(f"configuration/{path}")
        return "none" if element is None else element.get(attribute, "none")

    match key.split(":"):
        case ["note", name]:
            return read(f"nodes//nvpair[@name='{name}']")
        case ["standby", node]:
            return str(read(f"nodes/node[@uname='{node}']//nvpair[@name='standby']") in ("true", "on")).lower()
        case ["maintenance"]:
            return str(read("crm_config//nvpair[@name='maintenance-mode']") == "true").lower()
        case ["place", service]:
            return read(f"constraints/rsc_location[@id='cli-prefer-{service}']", "node")
        case ["exists", service]:
            return str(read(f"resources//primitive[@id='{service}']", "id") != "none").lower()
        case [name, service]:
            return read(f"resources//primitive[@id='{service}']//nvpair[@name='{name}']")
    raise ValueError(f"unknown key {key}")


class Change(NamedTuple):
    value: str
    begin: float
    end: float  # infinite without an acknowledgement, because such a change may take effect at any time
    promised: bool
    refused: bool
    node: str


def changes_of(causes: Causes, key: str) -> Iterator[Change]:
    find = causes.history.find
    for span in find(subject="sets", what=f"{key} .*"):
        _, value, program, tool = span.what.split()
        for run in find(span.node, program, "runs"):
            # A node that may be in a minority promises nothing, unless `pengine` has checked that the change lasts.
            checked = tool == "pengine"
            lasts = (
                checked or causes.can_confirm(run.node, run.begin, run.end) or causes.has_no_rival(run.node, run.end)
            )
            promised = run.result == "0" and lasts
            refused = bool(find(run.node, program, "refused"))
            yield Change(value, run.begin, run.end if run.result == "0" else math.inf, promised, refused, run.node)


def possible_values(causes: Causes, key: str, since: float, until: float) -> set[str]:
    """The values that the key may have had in this time."""
    made = [change for change in changes_of(causes, key) if change.begin <= until and not change.refused]
    last = max((change.begin for change in made if change.promised and change.end < since), default=0)
    return {change.value for change in made if change.end >= last} | (set() if last else {first_value(key)})


def lost_changes(causes: Causes, cib: Element) -> Iterator[str]:
    """Each key must have the value of a change that wasn't refused, and that no promised change came after."""
    for key in sorted({span.what.split()[0] for span in causes.history.find(subject="sets")}):
        found, made = value_in(cib, key), list(changes_of(causes, key))
        if found in possible_values(causes, key, math.inf, math.inf):
            continue
        for change in [change for change in made if change.refused and change.value == found][-1:]:
            yield f"[returned] {key} is {found}, but {change.node} refused that at {change.begin:.2f}"
        for change in [change for change in made if change.promised][-1:]:
            yield f"[lost] {key} is {found}, but {change.node} acknowledged {change.value} at {change.end:.2f}"


def first_value(key: str) -> str:
    kind, _, name = key.partition(":")
    if kind in ("level", "size"):
        return "0"
    return "none" if kind in ("note", "place") else str(name == "spare").lower()
