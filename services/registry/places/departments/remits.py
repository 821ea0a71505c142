"""Checks the places and categories that are given to a property company or a street office. Pure."""

from collections.abc import Iterable
from datetime import date

from contracts.registry.events import Tier
from contracts.registry.remits import Remit, RemitKind
from services.registry.places.organisation.category import Category
from services.registry.places.organisation.department import Department
from services.registry.places.organisation.errors import ReferenceDataError
from services.registry.places.organisation.version import CurrentDefinitions

_TIERS = (Tier.STREET, Tier.COMMUNITY, Tier.GRID, Tier.BUILDING)
# The communities and the sandbox.
_NO_BUREAUS = ("COM", "SBX")


def list_allowed_categories(kind: RemitKind, categories: Iterable[Category]) -> tuple[str, ...]:
    """Return the codes of the categories whose cases a local department of this kind may lead."""
    return tuple(each.code for each in categories if kind.may_lead(each.traits, each.urgency))


def list_supervised(code: str, departments: Iterable[Department]) -> list[Department]:
    """Return the working departments that a bureau supervises."""
    return [each for each in departments if each.remit and each.remit.supervisor == code and not each.removed]


def check_remit(code: str, remit: Remit, known: CurrentDefinitions, today: date) -> None:
    """Validate a department's remit. It may lie within another department's wider remit.

    Raises: ReferenceDataError.
    """
    bureau = known.departments[remit.supervisor]
    if bureau.removed or bureau.is_local or bureau.code in {code, *_NO_BUREAUS}:
        raise ReferenceDataError(bureau.name_zh, "unfit_supervisor")
    for each in remit.places:
        place = known.places.get(each)
        if place is None or place.tier not in _TIERS or not place.exists_on(today):
            raise ReferenceDataError(place.name_zh if place else each, "unfit_remit_place")
    if unfit := set(remit.categories).difference(
        list_allowed_categories(remit.kind, known.categories.values())
    ):
        category = known.categories.get(min(unfit))
        raise ReferenceDataError(category.name_zh if category else min(unfit), "unfit_remit_category")
    for other in known.departments.values():
        if other.code == code or other.remit is None:
            continue
        shared = set(remit.places).intersection(other.remit.places)
        if shared and set(remit.categories).intersection(other.remit.categories):
            raise ReferenceDataError(known.places[min(shared)].name_zh, "remits_overlap", other=other.name_zh)
