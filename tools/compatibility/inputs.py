"""Compares request schemas: any input that a released version accepted must still be accepted."""

from collections.abc import Iterator, Mapping

from tools.compatibility.breaks import Break
from tools.compatibility.schemas import DEEPEST, Kind, Reader, Schema


class Inputs:
    """Compares the request schemas of a released API document with those of the current document."""

    def __init__(self, released: Reader, today: Reader) -> None:
        self._released = released
        self._today = today

    def find_breaks(self, released: Schema, today: Schema, where: str) -> Iterator[Break]:
        """Yield a breaking change for each input that is now rejected or interpreted differently.

        A schema may allow several kinds of value. Each released kind is compared with today's kinds that
        accept its type, and the closest one counts. `where` is the dotted path so far, whose length ends a
        recursive schema.
        """
        if where.count(".") > DEEPEST:
            return
        kinds = self._today.list_kinds(today)
        refused = []
        for kind in self._released.list_kinds(released):
            breaks_by_match = [
                list(self._compare_constraints(kind, each, where)) for each in kind.filter_accepting(kinds)
            ]
            if breaks_by_match:
                yield from min(breaks_by_match, key=len)
            else:
                refused.append(kind.type)
        if refused:
            yield Break(where, f"{', '.join(refused)} is not taken any more", "Take it beside the new type")
        yield from self._compare_defaults(released, today, where)

    def _compare_defaults(self, released: Schema, today: Schema, where: str) -> Iterator[Break]:
        """Compare default values; None, False and empty values count as equal."""
        released, today = self._released.resolve(released), self._today.resolve(today)
        was, is_ = released.get("default"), today.get("default")
        if "default" in released and was != is_ and (was or is_):
            what = f"where nothing is sent, it was {was!r} and is {is_!r}"
            yield Break(where, what, f"Let {was!r} be the default")

    def _compare_constraints(self, released: Kind, today: Kind, where: str) -> Iterator[Break]:
        yield from _find_removed_values(released, today, where)
        yield from _find_stricter_format(released, today, where)
        yield from _find_narrower_limits(released, today, where)
        for place, schema in released.elements.items():
            yield from self.find_breaks(schema, today.elements.get(place, {}), f"{where}{place}")
        yield from self._compare_fields(released.schema, today.schema, where)

    def _compare_fields(self, released: Schema, today: Schema, where: str) -> Iterator[Break]:
        taken: Mapping[str, Schema] = today.get("properties", {})
        for name, schema in released.get("properties", {}).items():
            if name in taken:
                yield from self.find_breaks(schema, taken[name], f"{where}.{name}")
            else:
                yield Break(f"{where}.{name}", "it is gone", "Take it, even where it has no use any more")
        for name in today.get("required", ()):
            if name not in released.get("required", ()):
                yield Break(f"{where}.{name}", "it has to be sent now", "Give it a default")


def _find_removed_values(released: Kind, today: Kind, where: str) -> Iterator[Break]:
    """Yield a breaking change if today's list of allowed values lacks some that were accepted."""
    if today.listed is None:
        return
    if released.listed is None:
        yield Break(where, "only listed values are taken now", "Take every other value, too")
    elif lost := sorted(map(str, released.listed - today.listed)):
        yield Break(
            where, f"{', '.join(lost)} is not taken any more", "Take the old value beside the new ones"
        )


def _find_stricter_format(released: Kind, today: Kind, where: str) -> Iterator[Break]:
    for word in ("pattern", "format"):
        was, is_ = released.schema.get(word), today.schema.get(word)
        if is_ not in (None, was):
            yield Break(where, f"the {word} was {was or 'free'} and is {is_}", f"Leave the {word} as it was")


def _find_narrower_limits(released: Kind, today: Kind, where: str) -> Iterator[Break]:
    (least, most), (least_today, most_today) = released.limits, today.limits
    if least_today > least or most_today < most:
        what = f"{least} to {most} were taken, and {least_today} to {most_today} are"
        yield Break(where, what, "Leave the limits as wide as they were")
