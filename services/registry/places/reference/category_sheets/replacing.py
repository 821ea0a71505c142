"""What a sheet means for the categories outside it: which keep a purpose, stay, move or are closed. Pure."""

from collections.abc import Collection, Iterator, Mapping
from datetime import date
from itertools import count
from typing import NamedTuple

from msgspec.structs import replace

from contracts.categories import DANGERS, Purpose, Traits
from contracts.procedures import Procedure
from contracts.vocabulary import Urgency
from services.registry.places.organisation.category import Category
from services.registry.places.organisation.errors import ReferenceDataError
from services.registry.places.reference.category_sheets.proposals import Proposal
from services.registry.places.reference.category_sheets.resemblance import guess_purposes, is_renamed

# A built-in category whose code the district needs continues under this prefix.
_MOVED = "S-"
_URGENT = (*DANGERS, Purpose.WATCH_ALARM)


class Others(NamedTuple):
    """The categories outside a sheet as they will be, and the former codes of those that move, by code."""

    categories: dict[str, Category]
    moved_from: dict[str, str]


def is_built_in(category: Category, standard: Mapping[str, Category]) -> bool:
    """Return whether a category or group came with the software and still means the same."""
    like = standard.get(category.code.removeprefix(_MOVED))
    if like is None or category.traits.meaning > 1 or like.is_group != category.is_group:
        return False
    return like.name_zh == category.name_zh or category.traits.resembles == like.code


def choose_holders(
    listed: Mapping[str, Proposal],
    known: Mapping[str, Category],
    standard: Mapping[str, Category],
    chosen: Mapping[Purpose, str],
) -> dict[Purpose, str]:
    """Return the listed category that takes or keeps each purpose. An empty choice leaves it where it is.

    Raises: ReferenceDataError.
    """
    serving = {
        purpose: each for each in known.values() if each.valid_to is None for purpose in each.traits.purposes
    }
    leaves = {code: each for code, each in listed.items() if not each.category.is_group}
    found = {purpose: code for code, each in leaves.items() for purpose in each.category.traits.purposes}
    for code, (category, is_new, _) in leaves.items():
        for purpose in guess_purposes(category.name_zh) if is_new else ():
            is_vacant = purpose not in serving or is_built_in(serving[purpose], standard)
            is_quick = category.urgency is Urgency.URGENT and not category.street_leads
            fits = category.traits.procedure is _find_model(purpose, standard).traits.procedure
            if is_vacant and fits and (purpose not in _URGENT or is_quick) and chosen.get(purpose) != "":
                found.setdefault(purpose, code)
    for purpose, code in chosen.items():
        if code and code not in leaves:
            raise ReferenceDataError(code, "not_in_sheet")
        if code:
            found[purpose] = code
    return found


def give_purposes(
    proposal: Proposal, holders: Mapping[Purpose, str], standard: Mapping[str, Category]
) -> Category:
    """Return a listed category with its purposes. A rescue is urgent, and has the limit of one by default."""
    category = proposal.category
    purposes = tuple(each for each in Purpose if holders.get(each) == category.code)
    rescue = next((each for each in purposes if each in _URGENT), None)
    if rescue is not None and category.urgency is not Urgency.URGENT:
        limit = _find_model(rescue, standard).limit if "limit" in proposal.open else category.limit
        category = replace(category, urgency=Urgency.URGENT, limit=limit)
    return replace(category, traits=replace(category.traits, purposes=purposes))


def plan_others(
    listed: Mapping[str, Category],
    known: Mapping[str, Category],
    standard: Mapping[str, Category],
    *,
    close_on: date | None,
    on: date,
) -> Others:
    """Return what becomes of the other categories; with `close_on`, the replaced built-in ones end then.

    A built-in category is not replaced while it has a purpose that no listed one takes, or if it is a service
    to apply for that the sheet does not name.
    """
    taken = {purpose for each in listed.values() for purpose in each.traits.purposes}
    offered = [each.name_zh for each in listed.values() if each.traits.procedure is Procedure.APPLICATION]
    displaced = {
        code
        for code, each in known.items()
        if code in listed and listed[code].traits.meaning > each.traits.meaning
    }
    found: dict[str, Category] = {}
    for code, old in known.items():
        if (code in listed and code not in displaced) or old.is_group:
            continue
        purposes = tuple(each for each in old.traits.purposes if each not in taken)
        is_service = old.traits.procedure is Procedure.APPLICATION
        is_needed = purposes or (is_service and not any(is_renamed(old.name_zh, each) for each in offered))
        category = (
            replace(old, traits=replace(old.traits, purposes=purposes)) if old.valid_to is None else old
        )
        if close_on and is_built_in(old, standard) and not is_needed and not old.is_closed_on(close_on):
            category = replace(category, valid_to=max(close_on, old.valid_from))
        if code not in displaced or (is_built_in(old, standard) and not category.is_closed_on(on)):
            found[code] = category
    used = {each.parent for each in (*found.values(), *listed.values()) if each.valid_to is None}
    for code, old in known.items():
        if not old.is_group:
            continue
        has_members = any(each.parent == code and each.valid_to is None for each in found.values())
        if code not in listed:
            is_emptied = close_on and is_built_in(old, standard) and code not in used and old.valid_to is None
            found[code] = replace(old, valid_to=close_on) if is_emptied else old
        elif code in displaced and is_built_in(old, standard) and has_members:
            found[code] = old
    return _move(found, displaced, used={*known, *listed}, on=on)


def _move(
    found: Mapping[str, Category], displaced: Collection[str], *, used: Collection[str], on: date
) -> Others:
    codes = {
        old: next(each for each in _iter_codes(old) if each not in used) for old in found if old in displaced
    }
    moved = {}
    for code, each in found.items():
        category = replace(each, parent=codes.get(each.parent or "", each.parent))
        if code in codes:
            traits = Traits() if each.is_group else each.traits
            category = replace(category, code=codes[code], valid_from=on, traits=traits)
        moved[category.code] = category
    return Others(moved, {new: old for old, new in codes.items()})


def _iter_codes(code: str) -> Iterator[str]:
    yield f"{_MOVED}{code}"
    yield from (f"{_MOVED}{code}-{number}" for number in count(2))


def _find_model(purpose: Purpose, standard: Mapping[str, Category]) -> Category:
    return next(each for each in standard.values() if each.traits.serves(purpose))
