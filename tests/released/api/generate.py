"""Writes a program that uses a release's whole supported API. See docs/compatibility.md.

usage: python3 -B generate.py RUSTDOC_JSON_FOLDER NEW_FOLDER
"""

import sys
from collections import Counter, defaultdict
from dataclasses import replace
from pathlib import Path

from rustdoc import Api, is_hidden, only
from syntax import Printer, angled, parameter_names, tuple_of

UNSTABLE_TRAITS = {"Freeze", "StructuralPartialEq", "TrivialClone", "UnsafeUnpin"}
AUTO_TRAITS = {"Send", "Sync", "Unpin", "std::panic::UnwindSafe", "std::panic::RefUnwindSafe"}
NO_GENERICS = ([], [])


def where(predicates):
    return f" where {', '.join(predicates)}" if predicates else ""


def function(name, generics, signature, body):
    parameters = sorted(generics[0], key=lambda parameter: not parameter.startswith("'"))
    return f"fn {name}{angled(parameters)}{signature}{where(generics[1])} {{ {body} }}"


class Witness:
    """Each method returns or yields Rust items that compile only while a part of the API is intact."""

    def __init__(self, api):
        self.api, self.printer, self.names = api, Printer(api), Counter()

    def check(self, name, *rest):
        self.names[name] += 1
        return function(f"{name}_{self.names[name]}", *rest)

    def documented(self, ids):
        return [item for item in map(self.api.items.get, ids) if item and not is_hidden(item)]

    def item(self, item):
        (kind, inner), name = only(item["inner"]), self.api.name(item["id"])
        match kind:
            case "function":
                yield self.call(self.printer, item, name, NO_GENERICS)
            case "constant":
                yield f"const _: {self.printer.type(inner['type'])} = {name};"
            case "static":
                yield f"static {item['name']}: &{self.printer.type(inner['type'])} = &{name};"
            case "trait":
                yield from self.trait(item, name)
            case "struct" | "enum" | "type_alias":
                yield from self.data_type(item, name)
            case _ if kind != "module":
                raise NotImplementedError(kind)

    def data_type(self, item, name):
        kind, inner = only(item["inner"])
        arguments = angled(parameter_names(inner["generics"]))
        printer = replace(self.printer, self_type=name + arguments)
        body = "".join(f"exact::<&{'::'.join(it)}{arguments}>(&x); " for it in self.api.paths[item["id"]][1:])
        if kind == "type_alias":
            body += f"exact::<{printer.type(inner['type'])}>(x)"
        elif kind == "struct":
            body += f"match x {{ {self.arm(printer, item, name)} }}"
        else:
            is_open = "non_exhaustive" in item["attrs"]
            variants = self.documented(inner["variants"]) if is_open else map(self.api.items.get, inner["variants"])
            arms = [self.arm(printer, it, f"{name}::{it['name']}") for it in variants] + ["_ => ()"] * is_open
            body += "match x {\n" + "".join(f"  {arm},\n" for arm in arms) + "}"
        yield self.check("shape", printer.generics(inner["generics"]), f"(x: {name}{arguments})", body)
        if kind != "type_alias":
            yield from self.implementations(inner["impls"], printer.generics(inner["generics"])[1])

    def arm(self, printer, item, name):
        """A match arm that names every field of a struct or variant, and checks the fields' types."""
        style, details = only(only(item["inner"])[1]["kind"])
        ids = details if style == "tuple" else details["fields"] if details else []
        has_private_fields = None in ids or (isinstance(details, dict) and details["has_stripped_fields"])
        is_open = has_private_fields or "non_exhaustive" in item["attrs"]
        fields = self.documented(ids) if is_open else [self.api.items[id] for id in ids]
        bindings = ["x" * (style == "tuple") + it["name"] for it in fields]
        if is_open:
            named = [f"{it[1:]}: {it}" if style == "tuple" else it for it in bindings]
            name += f" {{ {', '.join([*named, '..'])} }}"
        elif details is not None:
            name += f"({', '.join(bindings)})" if style == "tuple" else f" {{ {', '.join(bindings)} }}"
        types = [printer.type(it["inner"]["struct_field"]) for it in fields]
        return f"{name} => " + (f"exact::<{tuple_of(types)}>({tuple_of(bindings)})" if fields else "()")

    def implementations(self, ids, type_bounds=()):
        traits = defaultdict(set)
        for block in (item["inner"]["impl"] for item in self.documented(ids)):
            trait = block["trait"]
            if trait and (block["is_negative"] or trait["path"] in UNSTABLE_TRAITS):
                continue
            probe = Printer(self.api)
            owner = probe.type(block["for"])
            if trait:
                probe.path(trait)
                if any(id[1].startswith("kafka_lab") and id not in self.api.paths for id in probe.mentioned):
                    continue
            printer = replace(self.printer, self_type=owner)
            generics, members = printer.generics(block["generics"]), self.documented(block["items"])
            if block["is_synthetic"]:
                generics[1].extend(type_bounds)
            if trait:
                types = [(it["name"], it["inner"]["assoc_type"]) for it in members if "assoc_type" in it["inner"]]
                bound = printer.path(trait, [f"{name} = {printer.type(it['type'])}" for name, it in types])
                traits[owner, tuple(map(tuple, generics))].add(bound)
            else:
                yield from self.members(printer, members, f"<{owner}>", generics)
        for (owner, generics), bounds in traits.items():
            bounds = (bounds - AUTO_TRAITS) | {"Auto"} if AUTO_TRAITS <= bounds else bounds
            yield self.check("traits", generics, f"(x: {owner}) -> impl {' + '.join(sorted(bounds))}", "x")

    def members(self, printer, members, owner, generics):
        for member in members:
            (kind, inner), path = only(member["inner"]), f"{owner}::{member['name']}"
            if kind == "function":
                yield self.call(printer, member, path, generics)
            elif kind == "assoc_const":
                yield self.check("constant", generics, "()", f"exact::<{printer.type(inner['type'])}>({path})")

    def call(self, printer, item, path, outer):
        """A function with the released signature, which calls the current one."""
        inner = item["inner"]["function"]
        parameters, predicates = (left + right for left, right in zip(outer, printer.generics(inner["generics"])))
        inputs, output = inner["sig"]["inputs"], inner["sig"]["output"]
        types = [printer.type(type) for _, type in inputs]
        # A free function needs to be told that its result borrows from `self`.
        if inputs and inputs[0][0] == "self" and (receiver := inputs[0][1].get("borrowed_ref")):
            printer = replace(printer, elided_lifetime=receiver["lifetime"] or "'s")
            if output and "'s" in printer.type(output):
                types[0], parameters = printer.type(inputs[0][1]), ["'s", *parameters]
        names = "abcdefghijklmnop"[: len(types)]
        signature = f"({', '.join(f'{name}: {type}' for name, type in zip(names, types))})"
        signature += f" -> {printer.type(output)}" if output else ""
        explicit = angled([name for name in parameter_names(inner["generics"]) if not name.startswith("'")])
        body = f"{path}{explicit and '::'}{explicit}({', '.join(names)})"
        return "const " * inner["header"]["is_const"] + self.check("call", (parameters, predicates), signature, body)

    def trait(self, item, name):
        """Calls every method, and implements the trait with only the members that it required."""
        inner = item["inner"]["trait"]
        name += angled(parameter_names(inner["generics"]))
        parameters, predicates = self.printer.generics(inner["generics"])
        generics = ([*parameters, "This"], [*predicates, f"This: {name}"])
        printer = replace(self.printer, self_type="This")
        yield from self.members(printer, self.documented(inner["items"]), f"<This as {name}>", generics)
        yield self.check("supertraits", generics, f"(x: This) -> impl Sized + {printer.bounds(inner['bounds'])}", "x")
        members, implementor = [self.api.items[id] for id in inner["items"]], "My" + name.split("<")[0].replace(":", "")
        if inner["is_dyn_compatible"] and not any("assoc_type" in it["inner"] for it in members):
            yield self.check("object", (parameters, predicates), f"(x: &dyn {name})", "")
        predicates = [*generics[1], f"Self: {self.printer.bounds(inner['bounds'])}"]
        yield f"struct {implementor}<This>(This);"
        yield f"impl{angled(generics[0])} {name} for {implementor}<This>{where(predicates)} {{"
        yield from (f"  {line}" for line in map(self.required_member, members) if line)
        yield "}"
        blocks = self.documented(inner["implementations"])
        is_foreign = lambda type: type.get("resolved_path", {}).get("id") not in self.api.items
        yield from self.implementations(it["id"] for it in blocks if is_foreign(it["inner"]["impl"]["for"]))

    def required_member(self, member):
        name, printer = member["name"], self.printer
        match only(member["inner"]):
            case "assoc_type", _:
                return f"type {name} = This::{name};"
            case "assoc_const", {"value": None, "type": type}:
                return f"const {name}: {printer.type(type)} = This::{name};"
            case "function", {"has_body": False, "sig": {"inputs": inputs, "output": output}, "generics": generics}:
                inputs = ", ".join(f"{name}: {printer.type(type)}" for name, type in inputs)
                output = printer.type(output) if output else "()"
                body = "std::iter::empty()" if output.startswith("impl") else "loop {}"
                return function(name, printer.generics(generics), f"({inputs}) -> {output}", body)
        return None

    def files(self):
        """The checks of every documented item, by the crate that defines it."""
        files = defaultdict(list)
        for id, paths in sorted(self.api.paths.items(), key=lambda entry: entry[0][::-1]):
            item = self.api.items.get(id)
            lines = files[id[1].split("::")[0] if item else "kafka_lab"]
            for index, path in enumerate(paths):
                is_imported = index == 0 and id in self.api.short_names
                if is_imported or index > 0 or id[0] == "module":
                    lines.append(f"use kafka_lab::{'::'.join(path)}{'' if is_imported else ' as _'};")
            lines += self.item(item) if item else []
        for _, path in sorted((self.printer.mentioned & self.api.items.keys()) - self.api.paths.keys()):
            print(f"{path} has no documented path. Unless it is hidden on purpose, add its checks to mod.rs.")
        return files


def main(source, target):
    files = Witness(Api(source)).files()
    files["all"] = [f'include!("{name}.rs.in");' for name in files]
    target.mkdir()
    for name, lines in files.items():
        header = "// Generated from a release. If this stops compiling, restore the API: see docs/compatibility.md."
        (target / f"{name}.rs.in").write_text("\n".join([header, *lines, ""]))


if __name__ == "__main__":
    if len(sys.argv) != 3:
        raise SystemExit(__doc__)
    main(*map(Path, sys.argv[1:]))
