#!/usr/bin/env python3
"""Adds code that uses each public item of a release, so that it stops compiling when one of them changes.

The code for earlier releases stays, and is not repeated.

Usage: generate.py FOLDER, where FOLDER has rustdoc's JSON of each library of the release. CONTRIBUTING.md has the commands.
"""

import json
import re
import sys
from collections import defaultdict, deque
from collections.abc import Iterator
from dataclasses import dataclass, field, replace
from itertools import chain
from pathlib import Path
from typing import Any

Json = dict[str, Any]
# The public path of each item, by the path of its definition.
PublicPaths = dict[tuple[str, ...], str]

# Rustdoc names foreign items by their private modules. Most are public in the crate's root, or in the first module of `std`.
FOREIGN_MODULES = {
    "std::sync::mpsc": "std::sync::mpsc",
    "std::os::fd": "std::os::fd",
    "petgraph::graph_impl": "pengine::petgraph::graph",
    "std::os::unix::net": "std::os::unix::net",
    "tokio::sync::mpsc": "tokio::sync::mpsc",
    "tokio::sync::oneshot": "tokio::sync::oneshot",
    "tokio::sync::watch": "tokio::sync::watch",
    "tokio::sync::broadcast": "tokio::sync::broadcast",
    "serde_core::de::DeserializeOwned": "serde::de",
    "tokio::net": "tokio::net",
    "tokio::time": "tokio::time",
}
FOREIGN_CRATES = {"serde_core": "serde", "clap_builder": "clap"}
PRELUDE = {"Box", "Clone", "Copy", "Default", "Eq", "From", "Into", "Iterator", "Option", "Ord", "PartialEq", "PartialOrd"}
PRELUDE |= {"Send", "String", "Sync", "Vec"}
# Stable Rust can't name the first four. The others follow from private fields, and nothing relies on them.
UNPINNED_TRAITS = {"Freeze", "StructuralPartialEq", "TrivialClone", "UnsafeUnpin", "RefUnwindSafe", "Unpin", "UnwindSafe", "Drop"}
# Code that names these paths needs a feature.
FEATURES = {f"pengined::membership::{name}": "corosync" for name in ("Corosync", "Outgoing", "configured_name")}
# Stands for a type that the release doesn't offer by name. Code that needs it is left out.
HIDDEN = "<hidden>"
HEAD = "//! Uses each public item of the released `{}`. `generate.py` writes this file.\n\nuse crate::{{Is, type_of}};\n"


class Library:
    """The JSON of one crate."""

    def __init__(self, path: Path) -> None:
        self.json: Json = json.loads(path.read_text())
        self.name = path.stem
        self.numbers = {(entry["kind"], *entry["path"]): int(number) for number, entry in self.json["paths"].items() if number in self.json["index"]}

    def item(self, number: int) -> Json:
        item: Json = self.json["index"][str(number)]
        return item

    def definition(self, number: int) -> tuple[str, ...]:
        return tuple(self.json["paths"].get(str(number), {"path": [self.name, HIDDEN]})["path"])

    def origin(self, number: int, libraries: dict[str, "Library"]) -> tuple["Library", int]:
        """The library that defines an item, and the item's number there."""
        entry = self.json["paths"].get(str(number))
        if entry and (home := libraries.get(entry["path"][0])) and (key := (entry["kind"], *entry["path"])) in home.numbers:
            return home, home.numbers[key]
        return self, number

    def exports(self, libraries: dict[str, "Library"]) -> Iterator[tuple[str, "Library", int]]:
        """Each public path with the origin of its item, short paths first."""
        modules = deque([(self.name, self, self.json["root"])])
        while modules:
            prefix, library, module = modules.popleft()
            for number in library.item(module)["inner"]["module"]["items"]:
                item = library.item(number)
                use = item["inner"].get("use")
                home, target = library.origin(use["id"] if use else number, libraries)
                if use and use["is_glob"]:
                    modules.appendleft((prefix, home, target))
                    continue
                path = f"{prefix}::{(use or item)['name']}"
                yield path, home, target
                if "module" in home.json["index"].get(str(target), {}).get("inner", {}):
                    modules.append((path, home, target))


def foreign_path(definition: tuple[str, ...]) -> str:
    crate, name = definition[0], definition[-1]
    if crate.startswith("pengine"):
        return HIDDEN
    is_standard = crate in ("std", "core", "alloc")
    if is_standard and name in PRELUDE:
        return name
    for private, public in FOREIGN_MODULES.items():
        if "::".join(definition).startswith(private):
            return f"{public}::{name}"
    return f"std::{definition[1]}::{name}" if is_standard else f"{FOREIGN_CRATES.get(crate, crate)}::{name}"


def angled(parts: list[str]) -> str:
    return f"<{', '.join(parts)}>" if parts else ""


def tagged(value: Json | str) -> tuple[str, Any]:
    """The name and the content of a variant in JSON."""
    return (value, None) if isinstance(value, str) else next(iter(value.items()))


@dataclass(frozen=True)
class Syntax:
    """Writes types and bounds as Rust."""

    library: Library
    public: PublicPaths
    self_type: str = "Self"
    elided: str = "'_"

    def path(self, path: Json, more: tuple[str, ...] = ()) -> str:
        definition = self.library.definition(path["id"])
        name = self.public.get(definition) or foreign_path(definition)
        kind, arguments = tagged(path["args"] or "none")
        if kind == "parenthesized":
            inner = replace(self, elided="'_")
            return f"{name}({', '.join(map(inner.type, arguments['inputs']))}){inner.result(arguments['output'])}"
        given = [self.argument(argument) for argument in arguments["args"]] if arguments else []
        for bound in arguments["constraints"] if arguments else []:
            given.append(f"{bound['name']} = {self.type(bound['binding']['equality']['type'])}")
        return name + angled([*given, *more])

    def can_name(self, value: Json) -> bool:
        """An alias may be the only public name of a type."""
        kind, content = tagged(value)
        definition = self.library.definition(content["id"]) if kind == "resolved_path" else None
        return definition is None or definition in self.public or definition[0] != self.library.name

    def argument(self, argument: Json) -> str:
        kind, content = tagged(argument)
        if kind == "lifetime":
            return self.elided if content == "'_" else str(content)
        return self.type(content) if kind == "type" else str(content["expr"])

    def result(self, output: Json | None) -> str:
        return f" -> {self.type(output)}" if output else ""

    def type(self, value: Json) -> str:
        kind, content = tagged(value)
        match kind:
            case "resolved_path":
                return self.path(content)
            case "generic" | "primitive":
                return {"Self": self.self_type, "never": "!"}.get(content, str(content))
            case "tuple":
                return f"({', '.join(map(self.type, content))}{',' if len(content) == 1 else ''})"
            case "slice":
                return f"[{self.type(content)}]"
            case "array":
                return f"[{self.type(content['type'])}; {content['len']}]"
            case "borrowed_ref":
                lifetime = f"{content['lifetime'] or self.elided} ".replace("'_ ", "")
                target = self.type(content["type"])
                target = f"({target})" if target.startswith(("dyn ", "impl ")) else target
                return f"&{lifetime}{'mut ' if content['is_mutable'] else ''}{target}"
            case "impl_trait":
                return f"impl {self.bounds(content)}"
            case "dyn_trait":
                traits = [self.path(bound["trait"]) for bound in content["traits"]]
                return "dyn " + " + ".join(filter(None, [*traits, content["lifetime"]]))
            case "function_pointer":
                return replace(self, elided="'_").pointer(content["sig"])
            case "qualified_path":
                return f"{self.type(content['self_type'])}::{content['name']}"
        raise ValueError(f"add the kind of type '{kind}' to this script")

    def pointer(self, signature: Json) -> str:
        return f"fn({', '.join(self.type(given) for _, given in signature['inputs'])}){self.result(signature['output'])}"

    def bounds(self, bounds: list[Json]) -> str:
        parts = []
        for kind, content in map(tagged, bounds):
            if kind == "trait_bound":
                parts.append(("?" if content["modifier"] == "maybe" else "") + self.path(content["trait"]))
            elif kind == "outlives":
                parts.append(self.argument({"lifetime": content}))
            else:
                parts.append(f"use<{', '.join(tagged(captured)[1] for captured in content)}>")
        return " + ".join(parts)

    def generics(self, generics: Json) -> "Generics":
        found = Generics()
        for parameter in generics["params"]:
            kind, content = tagged(parameter["kind"])
            if kind == "type" and content["is_synthetic"]:
                continue
            found.names.append(parameter["name"])
            bounds = self.bounds(content["bounds"]) if kind == "type" else " + ".join(content["outlives"])
            if bounds:
                found.conditions.append(f"{parameter['name']}: {bounds}")
        for predicate in generics["where_predicates"]:
            bound = predicate["bound_predicate"]
            found.conditions.append(f"{self.type(bound['type'])}: {self.bounds(bound['bounds'])}")
        return found


@dataclass
class Generics:
    """Generic parameters and the conditions on them."""

    names: list[str] = field(default_factory=list)
    conditions: list[str] = field(default_factory=list)

    def __add__(self, other: "Generics") -> "Generics":
        return Generics(self.names + other.names, self.conditions + other.conditions)

    def function(self, inputs: str, result: str, name: str = "pin") -> str:
        """The head of a function with these generics."""
        names = sorted(self.names, key=lambda name: not name.startswith("'"))
        conditions = f" where {', '.join(self.conditions)}" if self.conditions else ""
        return f"fn {name}{angled(names)}({inputs}){result}{conditions}"


def anonymous(*items: str) -> str:
    return f"const _: () = {{ {' '.join(items)} }};"


def pin_function(syntax: Syntax, path: str, function: Json, outer: Generics) -> Iterator[str]:
    """A pointer of the function's exact type. If it has none, or is `const`, a function that calls it."""
    signature, header = function["sig"], function["header"]
    inputs = [syntax.type(given) for _, given in signature["inputs"]]
    borrowed = []
    # Only in a method does the result borrow from `self` without saying so.
    if inputs and signature["inputs"][0][0] == "self" and inputs[0].startswith("&") and not inputs[0].startswith("&'"):
        from_self = replace(syntax, elided="'this")
        if "'this" in from_self.result(signature["output"]):
            borrowed, inputs[0], syntax = ["'this"], f"&'this {inputs[0][1:]}", from_self
    result = syntax.result(signature["output"])
    has_pointer = not (function["generics"]["params"] or header["is_async"] or "impl " in result)
    if has_pointer:
        pointer = f"{'for' if borrowed else ''}{angled(borrowed)} fn({', '.join(inputs)}){result}".strip()
        if outer.names:
            yield anonymous(f"{outer.function('', '')} {{ let _: {pointer} = {path}; }}")
        else:
            yield f"const _: {pointer} = {path};"
    if header["is_const"] or not has_pointer:
        own = syntax.generics(function["generics"])
        generics = Generics(borrowed) + outer + own
        types = [name for name in own.names if not name.startswith("'")]
        path += f"::{angled(types)}" if types else ""
        names = [f"a{place}" for place in range(len(inputs))]
        head = generics.function(", ".join(f"{name}: {given}" for name, given in zip(names, inputs, strict=True)), result)
        keyword = "async " if header["is_async"] else "const " if header["is_const"] else ""
        yield anonymous(f"{keyword}{head} {{ {path}({', '.join(names)}){'.await' if header['is_async'] else ''} }}")


def match_arm(syntax: Syntax, path: str, item: Json) -> str:
    """An arm for a struct or a variant. It has `..` only if a user needs that, too."""
    kind, content = tagged(tagged(item["inner"])[1]["kind"])
    if kind == "tuple":
        numbers, has_private = [number for number in content if number is not None], None in content
    else:
        numbers, has_private = (content["fields"], content["has_stripped_fields"]) if content else ([], False)
    fields = [syntax.library.item(number) for number in numbers]
    names = [f"f{member['name']}" if kind == "tuple" else member["name"] for member in fields]
    names = [f"r#{name}" if name in ("type", "ref", "for", "in") else name for name in names]
    if has_private or "non_exhaustive" in item["attrs"]:
        named = [f"{name[1:]}: {name}" for name in names] if kind == "tuple" else names
        pattern = f"{path} {{ {', '.join([*named, '..'])} }}"
    elif kind == "tuple":
        pattern = f"{path}({', '.join(names)})"
    else:
        pattern = f"{path} {{ {', '.join(names)} }}" if content else path
    types = [syntax.type(member["inner"]["struct_field"]) for member in fields]
    checks = [f"let _: Is<{given}> = type_of({name}); " for name, given in zip(names, types, strict=True) if HIDDEN not in given]
    return f"{pattern} => {{ {''.join(checks)}}}"


def pin_shape(syntax: Syntax, path: str, item: Json) -> str:
    """A match that names all variants and fields of a type."""
    kind, content = tagged(item["inner"])
    generics = syntax.generics(content["generics"])
    syntax = replace(syntax, self_type=path + angled(generics.names))
    if kind == "struct":
        arms = [match_arm(syntax, path, item)]
    else:
        variants = map(syntax.library.item, content["variants"])
        arms = [match_arm(syntax, f"{path}::{variant['name']}", variant) for variant in variants]
        arms += ["_ => {}"] if "non_exhaustive" in item["attrs"] or content["has_stripped_variants"] else []
    body = "".join(f"\n    {arm}" for arm in arms)
    return anonymous(f"{generics.function(f'value: &{syntax.self_type}', '')} {{ match value {{{body}\n}} }}")


def pin_impls(syntax: Syntax, numbers: list[int]) -> Iterator[str]:
    """The methods and constants of a type, and the traits that it implements."""
    traits: dict[str, list[str]] = defaultdict(list)
    for block in (syntax.library.item(number)["inner"]["impl"] for number in numbers):
        trait = block["trait"]
        if (
            block["blanket_impl"]
            or block["is_negative"]
            or trait
            and syntax.library.definition(trait["id"])[-1] in UNPINNED_TRAITS
        ):
            continue
        inner = replace(syntax, self_type=replace(syntax, elided="'own").type(block["for"]))
        generics = Generics(["'own"] if "'own" in inner.self_type else []) + inner.generics(block["generics"])
        members = [(member["name"], *tagged(member["inner"])) for member in map(syntax.library.item, block["items"])]
        if trait:
            types = tuple(f"{name} = {inner.type(content['type'])}" for name, kind, content in members if kind == "assoc_type")
            bound = replace(inner, elided="'static").path(trait, types)
            if HIDDEN not in bound:
                traits[generics.function(f"value: {inner.self_type}", " -> impl {}")].append(bound)
            continue
        for name, kind, content in members:
            path = f"<{inner.self_type}>::{name}"
            if kind == "function":
                yield from pin_function(inner, path, content, generics)
            else:
                yield anonymous(f"{generics.function('', '')} {{ let _: Is<{inner.type(content['type'])}> = type_of(&{path}); }}")
    for head, bounds in traits.items():
        yield anonymous(f"{head.format(' + '.join(sorted(bounds)))} {{ value }}")


def pin_trait(syntax: Syntax, path: str, trait: Json) -> Iterator[str]:
    """Calls of all methods, and an implementation with only the required ones."""
    generics = syntax.generics(trait["generics"])
    bound = path + angled(generics.names)
    required = []
    for member in map(syntax.library.item, trait["items"]):
        kind, function = tagged(member["inner"])
        if kind == "assoc_type":
            required.append(f"type {member['name']} = ();")
            continue
        implementor = generics + Generics(["Any"], [f"Any: {bound}"])
        yield from pin_function(replace(syntax, self_type="Any"), f"<Any as {bound}>::{member['name']}", function, implementor)
        if not function["has_body"]:
            inputs = [f"{'self' if name == 'self' else '_'}: {syntax.type(given)}" for name, given in function["sig"]["inputs"]]
            own = syntax.generics(function["generics"])
            result = syntax.result(function["sig"]["output"])
            body = "async { loop {} }" if "Future" in result else "loop {}"
            required.append(f"{own.function(', '.join(inputs), result, member['name'])} {{ {body} }}")
    head = f"impl{angled([*generics.names, 'Any'])} {bound} for Own<Any> where Self: {syntax.bounds(trait['bounds'])}"
    yield anonymous("struct Own<Any>(Any);", f"{head} {{ {' '.join(required)} }}")
    if trait["is_dyn_compatible"]:
        yield anonymous(f"{generics.function(f'_: &dyn {bound}', '')} {{}}")


def pin_item(syntax: Syntax, path: str, item: Json) -> Iterator[str]:
    kind, content = tagged(item["inner"])
    match kind:
        case "struct" | "enum":
            yield pin_shape(syntax, path, item)
            yield from pin_impls(syntax, content["impls"])
        case "function":
            yield from pin_function(syntax, path, content, Generics())
        case "constant" | "static":
            yield anonymous(f"fn pin() {{ let _: Is<{syntax.type(content['type'])}> = type_of(&{path}); }}")
        case "type_alias" if syntax.can_name(content["type"]):
            generics = syntax.generics(content["generics"])
            head = generics.function(f"value: &{path}{angled(generics.names)}", f" -> Is<{syntax.type(content['type'])}>")
            yield anonymous(f"{head} {{ type_of(value) }}")
        case "trait":
            yield from pin_trait(syntax, path, content)
        case _:
            yield f"use {path} as _;"


def pins(path: str, home: Library, number: int, public: PublicPaths) -> Iterator[str]:
    """An item is pinned whole under its first path. Its other paths only have to exist."""
    if str(number) in home.json["index"] and public[home.definition(number)] == path:
        found = list(pin_item(Syntax(home, public), path, home.item(number)))
    else:
        found = [f"use {path} as _;"]
    for pin in found:
        if HIDDEN not in pin:
            yield "".join(f'#[cfg(feature = "{feature}")]\n' for gated, feature in FEATURES.items() if gated in pin) + pin


def main() -> None:
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    libraries = {path.stem: Library(path) for path in sorted(Path(sys.argv[1]).glob("pengine*.json"))}
    exports = {name: list(library.exports(libraries)) for name, library in libraries.items()}
    source = Path(__file__).parent / "src"
    earlier = "".join(file.read_text() for file in source.glob("*.rs"))
    # An item keeps the path that earlier releases pinned it by, so that an unchanged pin has the same text.
    pinned = set(re.findall(r"(?:value: &|= |type_of\(&)(pengine[\w:]+)", earlier))
    public: PublicPaths = {}
    for path, home, number in sorted(chain(*exports.values()), key=lambda export: export[0] not in pinned):
        if str(number) in home.json["index"]:
            public.setdefault(home.definition(number), path)
    for name, paths in exports.items():
        file = source / f"{name}.rs"
        text = file.read_text() if file.exists() else HEAD.format(name)
        for export in sorted(paths, key=lambda export: export[0]):
            if new := [pin for pin in pins(*export, public) if pin not in earlier]:
                text += "\n" * (not new[0].startswith("use ")) + "\n".join(new) + "\n"
        file.write_text(text)


if __name__ == "__main__":
    main()
