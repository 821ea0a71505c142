"""The office of each street: recognises it by its name, and makes it follow its street. Pure."""

import re
from collections.abc import Collection, Iterable, Mapping
from datetime import date

from msgspec.structs import replace

from chassis.tables.cells import compact
from contracts.registry.events import Tier
from contracts.registry.remits import Remit, RemitKind
from services.registry.places.organisation.category import Category
from services.registry.places.organisation.department import MAX_NAME_LENGTH, Department
from services.registry.places.organisation.department_codes import make_code
from services.registry.places.organisation.department_names import list_former_names
from services.registry.places.organisation.names import find_streets, normalise_street_name
from services.registry.places.organisation.place import Place

# Complaints about it go to the centre, until the district names a bureau.
NEW_REMIT = Remit(kind=RemitKind.STREET, supervisor="DDC", places=(), categories=())

_OFFICE = re.compile(r"\w{1,12}?(街道(办事处|办)?|(?<=[镇乡])(人民)?政府)|(?P<short>\w{1,12}(办事处|[镇乡]))")
_DISTRICT_BEFORE = re.compile(r"^\w{2,8}?[区县](?=\w{2,}街道|\w{2,}[镇乡])")


def list_own_streets(name: str, streets: Collection[Place]) -> tuple[str, ...] | None:
    """Tell from a department's name whether it is a street office, and of which street.

    Return None if it is no street office, the street's code in a tuple if it is the office of one of
    `streets`, and an empty tuple if its street is unknown. Short names such as `城关办事处` and `青石镇`
    count only if their street is known, since other bodies have a 办事处 too.
    """
    found = _OFFICE.fullmatch(compact(name))
    if found is None:
        return None
    own = find_streets(found[0], streets) or find_streets(_DISTRICT_BEFORE.sub("", found[0]), streets)
    if len(own) == 1:
        return (own[0].code,)
    return None if found["short"] else ()


def list_offices(street: str, departments: Iterable[Department]) -> list[Department]:
    """Return the street offices whose remits name a street."""
    return [
        each
        for each in departments
        if each.remit and each.remit.kind is RemitKind.STREET and street in each.remit.places
    ]


def list_district_wide(
    categories: Iterable[Category], departments: Iterable[Department], on: date
) -> set[str]:
    """Return the departments that must serve the whole district, and so cannot be limited to some places.

    They are those that lead a category on the day `on`, or supervise another department.
    """
    current = (each for each in categories if each.valid_to is None or on < each.valid_to)
    leads = {each.department for each in current if each.department}
    supervisors = {each.remit.supervisor for each in departments if each.remit}
    return leads | supervisors


def follow_streets(
    changed: Iterable[Place],
    before: Mapping[str, Place],
    departments: Mapping[str, Department],
    district_wide: Collection[str] = (),
) -> list[Department]:
    """Return the street offices that must be created, removed or renamed because their streets changed.

    `district_wide` are the departments that cannot become local.
    """
    streets = [each for each in changed if each.tier is Tier.STREET]
    places = {**before, **{each.code: each for each in streets}}.values()
    remaining = [each for each in places if each.tier is Tier.STREET and each.valid_to is None]
    found = dict(departments)
    for street in streets:
        offices = list_offices(street.code, found.values())
        old = before.get(street.code)
        if street.valid_to is not None:
            updated = [_remove_street(each, street.code) for each in offices]
        elif offices:
            updated = [_rename(each, old, street) for each in offices if old]
        else:
            office = _find_by_name(street, remaining, found.values()) or _build_office(street, found)
            remit = office.remit or NEW_REMIT
            is_free = not remit.places and office.code not in district_wide
            own = replace(office, removed=False, remit=replace(remit, places=(street.code,)))
            updated = [own] if is_free else []
        found |= {each.code: each for each in updated}
    return [each for code, each in found.items() if each != departments.get(code)]


def _find_by_name(
    street: Place, streets: list[Place], departments: Iterable[Department]
) -> Department | None:
    """Return the department that is named as a street's office, preferring one that is not removed."""
    named = (each for each in departments if list_own_streets(each.name_zh, streets) == (street.code,))
    return min(named, key=lambda each: each.removed, default=None)


def _build_office(street: Place, taken: Collection[str]) -> Department:
    """Return a new office for a street, such as 青石镇人民政府, with a code that is not `taken`."""
    name = normalise_street_name(street.name_zh)
    name = (name + ("人民政府" if name.endswith(("镇", "乡")) else "办事处"))[:MAX_NAME_LENGTH]
    english = name if street.name_en == street.name_zh else street.name_en[:MAX_NAME_LENGTH]
    return Department(code=make_code(name, taken), name_zh=name, name_en=english, browser_only=True)


def _rename(office: Department, old: Place, new: Place) -> Department:
    """Rename an office with its street, unless the district has given it a name of another kind."""
    if old.name_zh == new.name_zh or not list_own_streets(office.name_zh, [old]):
        return office
    named = _build_office(new, ())
    former = dict.fromkeys((*list_former_names(office), office.name_zh))
    return replace(office, name_zh=named.name_zh, name_en=named.name_en, former=", ".join(former))


def _remove_street(office: Department, street: str) -> Department:
    """Remove a street from an office's remit, and remove the office if it has no other place."""
    remit = office.remit or NEW_REMIT
    rest = tuple(each for each in remit.places if each != street)
    return replace(office, remit=replace(remit, places=rest), removed=not rest)
