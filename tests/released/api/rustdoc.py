"""Reads rustdoc's JSON (format 61) for `kafka-lab` and its inner crates, and finds each item's public paths."""

import json
import re
from collections import Counter, defaultdict

FORMAT_VERSION = 61
ID_KEYS = {"id", "items", "impls", "implementations", "variants", "fields", "tuple"}


def only(tagged):
    """Splits a serialised Rust enum into its tag and its value."""
    return (tagged, None) if isinstance(tagged, str) else next(iter(tagged.items()))


def is_hidden(item):
    return {"other": "#[doc(hidden)]"} in item["attrs"]


def with_global_ids(value, global_id, is_id=False):
    if isinstance(value, dict):
        return {key: with_global_ids(inner, global_id, key in ID_KEYS) for key, inner in value.items()}
    if isinstance(value, list):
        return [with_global_ids(inner, global_id, is_id) for inner in value]
    return global_id(value) if is_id and isinstance(value, int) else value


class Api:
    """An item's id is its kind and the path of its definition, so that it is the same in every crate's file."""

    def __init__(self, folder):
        self.items = {}
        for file in sorted(folder.glob("kafka_lab*.json")):
            self.load(file)
        self.paths, self.hidden_paths = defaultdict(list), defaultdict(list)
        self.visit(("module", "kafka_lab"), (), False)
        for paths in self.paths.values():
            paths.sort(key=lambda path: (len(path), path))
        types = {id: paths[0][-1] for id, paths in self.paths.items() if id[0] in ("struct", "enum")}
        # The crate has an enum that would shadow the trait.
        counts = Counter([*types.values(), "Copy"])
        self.short_names = {id: name for id, name in types.items() if counts[name] == 1}

    def load(self, file):
        crate = json.loads(file.read_text())
        if crate["format_version"] != FORMAT_VERSION:
            raise SystemExit(f"{file} has format {crate['format_version']}. Use Rust 1.100, or update this script.")

        def global_id(number):
            summary = crate["paths"].get(str(number))
            return (summary["kind"], "::".join(summary["path"])) if summary else (file.stem, number)

        for item in crate["index"].values():
            if item["crate_id"] == 0 and not item["inner"].get("impl", {}).get("blanket_impl"):
                self.items[global_id(item["id"])] = with_global_ids(item, global_id)

    def visit(self, id, path, hidden):
        # A re-exported type of another library has no item.
        item = self.items.get(id, {"attrs": [], "inner": {}})
        hidden = hidden or is_hidden(item)
        if path:
            (self.hidden_paths if hidden else self.paths)[id].append(path)
        if "module" in item["inner"]:
            self.visit_members(item, path, hidden)

    def visit_members(self, module, path, hidden):
        for member in map(self.items.get, module["inner"]["module"]["items"]):
            use = member["inner"].get("use")
            if not use:
                self.visit(member["id"], (*path, member["name"]), hidden)
            elif use["is_glob"]:
                self.visit_members(self.items[use["id"]], path, hidden or is_hidden(member))
            else:
                self.visit(use["id"], (*path, use["name"]), hidden or is_hidden(member))

    def name(self, id):
        """How a program names the item, or None if it can't."""
        if id in self.short_names:
            return self.short_names[id]
        if paths := self.paths.get(id) or self.hidden_paths.get(id):
            return "::".join(paths[0])
        return None if id[1].startswith("kafka_lab") else foreign_name(id[1])


def foreign_name(definition):
    """Other crates define items in private modules, and export them near their root."""
    crate, module, *_ = parts = definition.split("::")
    if crate not in ("core", "alloc", "std"):
        return f"::{re.sub('_(core|builder)$', '', crate)}::{parts[-1]}"
    in_prelude = module in "boxed clone cmp convert default marker option result string vec".split()
    return parts[-1] if in_prelude and parts[-1] != "Ordering" else f"std::{module}::{parts[-1]}"
