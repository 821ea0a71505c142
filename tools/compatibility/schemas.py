"""Normalises JSON Schemas, so that equivalent schemas compare as equal.

A `$ref` is resolved; `nullable`, `anyOf` with null and a list of types are equivalent.
"""

from collections.abc import Iterable, Mapping
from math import inf
from typing import Any, NamedTuple

Schema = Mapping[str, Any]

# How far fields are compared: a schema may hold itself.
DEEPEST = 12

_TYPES = ("null", "boolean", "integer", "number", "string", "array", "object")
_SIZE_KEYWORD = {"string": "Length", "array": "Items", "object": "Properties"}
_TYPE_OF = {type(None): "null", bool: "boolean", int: "integer", float: "number", str: "string"}


class Kind(NamedTuple):
    """One JSON type that a schema allows, with its constraints on values of this type."""

    type: str
    schema: Schema

    def filter_accepting(self, kinds: Iterable[Kind]) -> list[Kind]:
        """Return those of `kinds` that accept values of this kind's type; `number` accepts integers too."""
        taking = (self.type, "number") if self.type == "integer" else (self.type,)
        return [each for each in kinds if each.type in taking]

    @property
    def listed(self) -> set[Any] | None:
        """The allowed values, or None if the schema has no `enum` or `const`."""
        found = _read_enum_values(self.schema)
        return found and {value for value in found if _TYPE_OF[type(value)] == self.type}

    @property
    def limits(self) -> tuple[float, float]:
        """The minimum and maximum: of the value for numbers, of the length for other types."""
        if measure := _SIZE_KEYWORD.get(self.type):
            return self.schema.get(f"min{measure}", 0), self.schema.get(f"max{measure}", inf)
        # For integers, an exclusive limit is the same as an inclusive one that is 1 further in.
        step = 1 if self.type == "integer" else 0
        return (
            max(self.schema.get("minimum", -inf), self.schema.get("exclusiveMinimum", -inf) + step),
            min(self.schema.get("maximum", inf), self.schema.get("exclusiveMaximum", inf) - step),
        )

    @property
    def elements(self) -> dict[str, Schema]:
        """The schemas of what it contains: `[0]` for a tuple's item, `[]` for items, `{}` for map values."""
        found = {f"[{at}]": each for at, each in enumerate(self.schema.get("prefixItems", ()))}
        for word, place in (("items", "[]"), ("additionalProperties", "{}")):
            if isinstance(self.schema.get(word), Mapping):
                found[place] = self.schema[word]
        return found


class Reader:
    """Reads the schemas of one document."""

    def __init__(self, document: Schema) -> None:
        self._document = document

    def resolve(self, node: Schema) -> Schema:
        """Return a node with its `$ref` and `allOf` merged in."""
        while "$ref" in node or "allOf" in node:
            parts = [self._follow_reference(node["$ref"])] if "$ref" in node else []
            rest: Schema = _remove_keywords(node, "$ref", "allOf")
            for part in (*parts, *node.get("allOf", ())):
                rest = _merge(self.resolve(part), rest)
            node = rest
        return node

    def list_kinds(self, schema: Schema) -> list[Kind]:
        """Return every JSON type that a schema allows; each alternative inherits the keywords beside it."""
        schema = self.resolve(schema)
        for word in ("anyOf", "oneOf"):
            if word in schema:
                rest = _remove_keywords(schema, word)
                return [kind for each in schema[word] for kind in self.list_kinds({"allOf": [rest, each]})]
        return [Kind(type_, schema) for type_ in _list_allowed_types(schema)]

    def _follow_reference(self, reference: str) -> Schema:
        """Return the node that a JSON Pointer such as `#/components/schemas/Case` names."""
        node: Any = self._document
        for part in reference.removeprefix("#/").split("/"):
            node = node[part.replace("~1", "/").replace("~0", "~")]
        return dict(node)


def _list_allowed_types(schema: Schema) -> list[str]:
    """Return the declared types, or else those of the enum's values, or else all; `nullable` adds null."""
    declared = schema.get("type")
    if declared is None:
        listed = _read_enum_values(schema)
        types = list(_TYPES) if listed is None else sorted({_TYPE_OF[type(value)] for value in listed})
    else:
        types = [declared] if isinstance(declared, str) else list(declared)
    return [*types, "null"] if schema.get("nullable") and "null" not in types else types


def _read_enum_values(schema: Schema) -> set[Any] | None:
    if "const" in schema:
        return {schema["const"]}
    return set(schema["enum"]) if "enum" in schema else None


def _remove_keywords(schema: Schema, *words: str) -> dict[str, Any]:
    return {word: value for word, value in schema.items() if word not in words}


def _merge(one: Schema, other: Schema) -> dict[str, Any]:
    """Merge two schemas; the second wins in a conflict."""
    joined = {**one, **other}
    if "properties" in one and "properties" in other:
        mine, yours = one["properties"], other["properties"]
        shared = {name: {"allOf": [mine[name], yours[name]]} for name in mine.keys() & yours.keys()}
        joined["properties"] = {**mine, **yours, **shared}
    if "required" in one and "required" in other:
        joined["required"] = [*one["required"], *other["required"]]
    return joined
