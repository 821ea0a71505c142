"""Compares response schemas: every field that a released version returned must keep its type."""

from collections.abc import Iterator, Mapping

from tools.compatibility.breaks import Break
from tools.compatibility.schemas import DEEPEST, Kind, Reader, Schema


class Outputs:
    """Compares the response schemas of two API documents. New fields and new enum values are compatible."""

    def __init__(self, released: Reader, today: Reader) -> None:
        self._released = released
        self._today = today

    def find_breaks(self, released: Schema, today: Schema, where: str) -> Iterator[Break]:
        """Yield a breaking change for each output that was removed or changed.

        A schema may allow several kinds of value. Each of today's kinds is compared with the released kinds
        that accept its type, and the closest one counts. `where` is the dotted path so far, whose length ends
        a recursive schema.
        """
        if where.count(".") > DEEPEST:
            return
        kinds = self._released.list_kinds(released)
        new_types = []
        for kind in self._today.list_kinds(today):
            breaks_by_match = [
                list(self._compare_constraints(each, kind, where)) for each in kind.filter_accepting(kinds)
            ]
            if breaks_by_match:
                yield from min(breaks_by_match, key=len)
            else:
                new_types.append(kind.type)
        if new_types:
            what = f"it may be {' or '.join(new_types)} now"
            yield Break(where, what, "Answer what is new in a field beside this one")

    def _compare_constraints(self, released: Kind, today: Kind, where: str) -> Iterator[Break]:
        was, is_ = released.schema.get("format"), today.schema.get("format")
        if was not in (None, is_):
            yield Break(where, f"the format was {was} and is {is_ or 'free'}", "Leave the format as it was")
        if released.listed and today.listed and (lost := sorted(map(str, released.listed - today.listed))):
            yield Break(where, f"{', '.join(lost)} is not answered any more", "Leave every value its name")
        for place, schema in released.elements.items():
            yield from self.find_breaks(schema, today.elements.get(place, {}), f"{where}{place}")
        yield from self._compare_fields(released.schema, today.schema, where)

    def _compare_fields(self, released: Schema, today: Schema, where: str) -> Iterator[Break]:
        answered: Mapping[str, Schema] = today.get("properties", {})
        for name, schema in released.get("properties", {}).items():
            if name not in answered:
                yield Break(f"{where}.{name}", "it is gone", "Answer it as before")
                continue
            if name in released.get("required", ()) and name not in today.get("required", ()):
                yield Break(f"{where}.{name}", "it may be absent now", "Answer it always")
            yield from self.find_breaks(schema, answered[name], f"{where}.{name}")
