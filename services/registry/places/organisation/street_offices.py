"""Recognises street offices by their names, and keeps them with their street's communities. Pure."""

import re
from collections.abc import Iterable, Iterator, Mapping

from msgspec.structs import replace

from chassis.tables.cells import compact
from contracts.registry.remits import RemitKind
from services.registry.places.organisation.department import Department
from services.registry.places.organisation.place import Place

_OFFICE = re.compile(
    r"(?P<street>\w{1,12}?)(街道(办事处|办)?|(?<=[镇乡])(人民)?政府)|(?P<short>\w{1,12})办事处"
)
_DISTRICT_BEFORE = re.compile(r"^\w{2,8}?[区县](?=\w{2,}街道|\w{2,}[镇乡])")


def find_street(name: str, streets: Iterable[str | None] = ()) -> str | None:
    """Return the street whose office has this name: `城关街道` for `城关街道办事处`.

    Other bodies have a 办事处 too, so `城关办事处` counts only if 城关街道 is among the known `streets`.
    """
    found = _OFFICE.fullmatch(compact(name))
    if found is None:
        return None
    known = set(streets)
    if found["short"]:
        return street if (street := f"{found['short']}街道") in known else None
    street = found["street"] if "政府" in found[2] else f"{found['street']}街道"
    return street if street in known else _DISTRICT_BEFORE.sub("", street)


def follow_streets(
    departments: Iterable[Department], before: Mapping[str, Place], changed: Iterable[Place]
) -> Iterator[Department]:
    """Yield the street offices that gain or lose a community, because its street has changed."""
    moves = [
        (each.code, was, each.street)
        for each in changed
        if (was := before[each.code].street if each.code in before else None) != each.street
    ]
    streets = {street for _, *both in moves for street in both}
    for each in departments:
        if each.removed or each.remit is None or each.remit.kind is not RemitKind.STREET:
            continue
        if (street := find_street(each.name_zh, streets)) is None:
            continue
        left = {code for code, was, _ in moves if was == street}
        places = (set(each.remit.places) - left) | {code for code, _, now in moves if now == street}
        if places != set(each.remit.places):
            yield replace(each, remit=replace(each.remit, places=tuple(sorted(places))))
