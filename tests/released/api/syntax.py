"""Prints rustdoc's types, bounds and generics as Rust."""

from dataclasses import dataclass, field

from rustdoc import Api, only


def angled(parts):
    return f"<{', '.join(parts)}>" if parts else ""


def tuple_of(parts):
    return f"({', '.join(parts)}{',' if len(parts) == 1 else ''})"


def parameter_names(generics):
    return [it["name"] for it in generics["params"] if not it["name"].startswith("impl ")]


@dataclass
class Printer:
    api: Api
    self_type: str = "Self"
    elided_lifetime: str = "'_"
    mentioned: set = field(default_factory=set)

    def lifetime(self, name):
        return self.elided_lifetime if name in (None, "'_") else name

    def type(self, node):
        match only(node):
            case "resolved_path", path:
                return self.path(path)
            case "generic" | "primitive", name:
                return {"Self": self.self_type, "never": "!"}.get(name, name)
            case "tuple", types:
                return tuple_of([self.type(it) for it in types])
            case "slice", element:
                return f"[{self.type(element)}]"
            case "array", array:
                return f"[{self.type(array['type'])}; {array['len']}]"
            case "borrowed_ref", to:
                target = self.type(to["type"])
                target = f"({target})" if " + " in target else target
                return f"&{self.lifetime(to['lifetime'])} {'mut ' * to['is_mutable']}{target}".replace("&'_ ", "&")
            case "impl_trait", bounds:
                return f"impl {self.bounds(bounds)}"
            case "dyn_trait", dyn:
                bounds = [*(self.path(it["trait"]) for it in dyn["traits"]), dyn["lifetime"]]
                return f"dyn {' + '.join(filter(None, bounds))}"
            case "function_pointer", {"sig": signature}:
                return "fn" + self.call([type for _, type in signature["inputs"]], signature["output"])
            case "qualified_path", path:
                return f"{self.type(path['self_type'])}::{path['name']}"
        raise NotImplementedError(node)

    def call(self, inputs, output):
        return f"({', '.join(map(self.type, inputs))})" + (f" -> {self.type(output)}" if output else "")

    def path(self, path, constraints=()):
        self.mentioned.add(path["id"])
        name, arguments = self.api.name(path["id"]) or "_", []
        match only(path["args"] or "none"):
            case "parenthesized", call:
                return name + self.call(call["inputs"], call["output"])
            case "angle_bracketed", given:
                for kind, argument in map(only, given["args"]):
                    arguments.append(self.lifetime(argument) if kind == "lifetime" else self.type(argument))
                for it in given["constraints"]:
                    arguments.append(f"{it['name']} = {self.type(it['binding']['equality']['type'])}")
        return name + angled([*arguments, *constraints])

    def bound(self, node):
        match only(node):
            case "trait_bound", bound:
                return "?" * (bound["modifier"] == "maybe") + self.path(bound["trait"])
            case "outlives", lifetime:
                return self.lifetime(lifetime)
            case "use", captured:
                return f"use<{', '.join(only(it)[1] for it in captured)}>"
        raise NotImplementedError(node)

    def bounds(self, nodes):
        return " + ".join(map(self.bound, nodes))

    def generics(self, generics):
        """Returns the parameters, and all their bounds as `where` predicates."""
        parameters, predicates = [], []
        for it in generics["params"]:
            kind, details = only(it["kind"])
            if kind == "const":
                parameters.append(f"const {it['name']}: {self.type(details['type'])}")
            elif not details.get("is_synthetic"):
                parameters.append(it["name"])
                if bounds := self.bounds(details["bounds"]) if kind == "type" else " + ".join(details["outlives"]):
                    predicates.append(f"{it['name']}: {bounds}")
        for it in generics["where_predicates"]:
            bound = it["bound_predicate"]
            predicates.append(f"{self.type(bound['type'])}: {self.bounds(bound['bounds'])}")
        return parameters, predicates
