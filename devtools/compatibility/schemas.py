"""JSON Schema read by its meaning: what a value may be, however the schema is written.

A `$ref` is what it leads to; `nullable`, `anyOf` with null and a list of types are the same.
"""

from collections.abc import Iterable, Mapping
from math import inf
from typing import Any, NamedTuple

Schema = Mapping[str, Any]

# How far fields are compared: a schema may hold itself.
DEEPEST = 12

_TYPES = ("null", "boolean", "integer", "number", "string", "array", "object")
_MEASURED = {"string": "Length", "array": "Items", "object": "Properties"}
_TYPE_OF = {type(None): "null", bool: "boolean", int: "integer", float: "number", str: "string"}


class Kind(NamedTuple):
    """One JSON type that a value may have, and what the schema says of values of this type."""

    type: str
    schema: Schema

    def among(self, kinds: Iterable["Kind"]) -> list["Kind"]:
        """Return those of `kinds` that take values of this type; every integer is a number."""
        taking = (self.type, "number") if self.type == "integer" else (self.type,)
        return [each for each in kinds if each.type in taking]

    @property
    def listed(self) -> set[Any] | None:
        """The values that are allowed, None where the schema lists none."""
        found = _listed(self.schema)
        return found and {value for value in found if _TYPE_OF[type(value)] == self.type}

    @property
    def limits(self) -> tuple[float, float]:
        """The least and the most that are allowed: of a number itself, of anything else its length."""
        if measure := _MEASURED.get(self.type):
            return self.schema.get(f"min{measure}", 0), self.schema.get(f"max{measure}", inf)
        step = 1 if self.type == "integer" else 0
        return (
            max(self.schema.get("minimum", -inf), self.schema.get("exclusiveMinimum", -inf) + step),
            min(self.schema.get("maximum", inf), self.schema.get("exclusiveMaximum", inf) - step),
        )

    @property
    def elements(self) -> dict[str, Schema]:
        """What an array or a map holds, by the place where it stands."""
        found = {f"[{at}]": each for at, each in enumerate(self.schema.get("prefixItems", ()))}
        for word, place in (("items", "[]"), ("additionalProperties", "{}")):
            if isinstance(self.schema.get(word), Mapping):
                found[place] = self.schema[word]
        return found


class Reader:
    """Reads the schemas of one document."""

    def __init__(self, document: Schema) -> None:
        self._document = document

    def resolved(self, node: Schema) -> Schema:
        """Return a node with what its `$ref` and its `allOf` say."""
        while "$ref" in node or "allOf" in node:
            parts = [self._target(node["$ref"])] if "$ref" in node else []
            rest: Schema = _without(node, "$ref", "allOf")
            for part in (*parts, *node.get("allOf", ())):
                rest = _both(self.resolved(part), rest)
            node = rest
        return node

    def kinds(self, schema: Schema) -> list[Kind]:
        """Return every kind of value that fits."""
        schema = self.resolved(schema)
        for word in ("anyOf", "oneOf"):
            if word in schema:
                rest = _without(schema, word)
                return [kind for each in schema[word] for kind in self.kinds({"allOf": [rest, each]})]
        return [Kind(type_, schema) for type_ in _types(schema)]

    def _target(self, reference: str) -> Schema:
        node: Any = self._document
        for part in reference.removeprefix("#/").split("/"):
            node = node[part.replace("~1", "/").replace("~0", "~")]
        return dict(node)


def _types(schema: Schema) -> list[str]:
    said = schema.get("type")
    if said is None:
        listed = _listed(schema)
        types = list(_TYPES) if listed is None else sorted({_TYPE_OF[type(value)] for value in listed})
    else:
        types = [said] if isinstance(said, str) else list(said)
    return [*types, "null"] if schema.get("nullable") and "null" not in types else types


def _listed(schema: Schema) -> set[Any] | None:
    if "const" in schema:
        return {schema["const"]}
    return set(schema["enum"]) if "enum" in schema else None


def _without(schema: Schema, *words: str) -> dict[str, Any]:
    return {word: said for word, said in schema.items() if word not in words}


def _both(one: Schema, other: Schema) -> dict[str, Any]:
    """Return what two schemas say together; where both speak of one thing, the second is right."""
    joined = {**one, **other}
    if "properties" in one and "properties" in other:
        mine, yours = one["properties"], other["properties"]
        shared = {name: {"allOf": [mine[name], yours[name]]} for name in mine.keys() & yours.keys()}
        joined["properties"] = {**mine, **yours, **shared}
    if "required" in one and "required" in other:
        joined["required"] = [*one["required"], *other["required"]]
    return joined
