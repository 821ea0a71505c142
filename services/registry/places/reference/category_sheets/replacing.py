"""What a sheet means for the categories outside it: which keep a purpose, stay, move or are closed. Pure."""

from collections.abc import Collection, Iterator, Mapping
from datetime import date
from itertools import count
from typing import NamedTuple

from msgspec.structs import replace

from contracts.categories import DANGERS, OTHER_MATTERS, Purpose, Traits
from contracts.registry.views.category_sheets import CategoryChoice, CategoryChoices
from contracts.vocabulary import Urgency
from services.registry.places.organisation.category import Category
from services.registry.places.organisation.errors import ReferenceDataError
from services.registry.places.reference.category_sheets.proposals import Proposal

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


def list_choices(choices: CategoryChoices, standard: Mapping[str, Category]) -> dict[str, CategoryChoice]:
    """Return the user's choices by category code.

    A category that the user has picked for a purpose gets the standard category of that purpose as
    `resembles`, unless the user has chosen another.
    """
    found = dict(choices.items)
    for purpose, code in choices.purposes.items():
        own = found.get(code, CategoryChoice())
        model = _find_model(purpose, standard)
        found[code] = replace(own, resembles=own.resembles or model.code)
    return found


def choose_holders(listed: Mapping[str, Proposal], chosen: Mapping[Purpose, str]) -> dict[Purpose, str]:
    """Return the category for each purpose: the chosen one, or else the one that has it already.

    Raises: ReferenceDataError.
    """
    leaves = {code: each.category for code, each in listed.items() if not each.category.is_group}
    if unknown := [code for code in chosen.values() if code and code not in leaves]:
        raise ReferenceDataError(unknown[0], "not_in_sheet")
    kept = {purpose: code for code, each in leaves.items() for purpose in each.traits.purposes}
    return kept | {purpose: code for purpose, code in chosen.items() if code}


def give_purposes(
    proposal: Proposal, holders: Mapping[Purpose, str], standard: Mapping[str, Category]
) -> Category:
    """Return a listed category with its purposes.

    A rescue is made urgent. Unless the sheet states its limit, it gets that of the standard rescue.
    """
    category = proposal.category
    purposes = tuple(each for each in Purpose if holders.get(each) == category.code)
    rescue = next((each for each in purposes if each in _URGENT), None)
    if rescue is not None and category.urgency is not Urgency.URGENT:
        limit = _find_model(rescue, standard).limit if "limit" in proposal.open else category.limit
        category = replace(category, urgency=Urgency.URGENT, limit=limit)
    return replace(category, traits=replace(category.traits, purposes=purposes))


def find_replaced(
    listed: Mapping[str, Category],
    proposals: Mapping[str, Proposal],
    known: Mapping[str, Category],
    standard: Mapping[str, Category],
    *,
    with_rest: bool,
) -> set[str]:
    """Return the codes of the built-in categories that the sheet replaces.

    A category that has a purpose, or is for complaints or applications, needs a chosen replacement. Any other
    is replaced only if `with_rest` is true and the sheet has a category with its procedure.
    """
    leaves = [each for each in listed.values() if not each.is_group]
    taken = {purpose for each in leaves for purpose in each.traits.purposes}
    chosen = [each.traits for each in leaves if "resembles" in proposals[each.code].given]

    def is_replaced(old: Traits) -> bool:
        if old.purposes:
            return taken.issuperset(old.purposes)
        if old.is_indispensable:
            return any((each.resembles, each.procedure) == (old.resembles, old.procedure) for each in chosen)
        return with_rest and any(each.traits.procedure is old.procedure for each in leaves)

    return {
        code
        for code, old in known.items()
        if not old.is_group and is_built_in(old, standard) and is_replaced(old.traits)
    }


def plan_others(
    listed: Mapping[str, Category],
    known: Mapping[str, Category],
    standard: Mapping[str, Category],
    *,
    closing: Collection[str],
    on: date,
) -> Others:
    """Return the categories outside the sheet. Those in `closing` end, as do groups that become empty."""
    taken = {purpose for each in listed.values() for purpose in each.traits.purposes}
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
        category = (
            replace(old, traits=replace(old.traits, purposes=purposes)) if old.valid_to is None else old
        )
        if code in closing and not old.is_closed_on(on):
            category = replace(category, valid_to=max(on, old.valid_from))
        if code not in displaced or (is_built_in(old, standard) and not category.is_closed_on(on)):
            found[code] = category
    used = {each.parent for each in (*found.values(), *listed.values()) if each.valid_to is None}
    for code, old in known.items():
        if not old.is_group:
            continue
        has_members = any(each.parent == code and each.valid_to is None for each in found.values())
        if code not in listed:
            is_emptied = closing and is_built_in(old, standard) and code not in used and old.valid_to is None
            found[code] = replace(old, valid_to=on) if is_emptied else old
        elif code in displaced and is_built_in(old, standard) and has_members:
            found[code] = old
    return _move(found, displaced, used={*known, *listed}, on=on)


def gather(
    others: Others, listed: Mapping[str, Category], standard: Mapping[str, Category], *, on: date
) -> Others:
    """Move the remaining built-in groups under the one group `OTHER_MATTERS`."""
    found = others.categories
    everything = [*found.values(), *listed.values()]
    # A group with groups in it has no level to spare, and one with listed categories is the district's own.
    fixed = {each.parent for each in everything if each.is_group or each.code in listed}
    gathered = {
        code: replace(each, parent=OTHER_MATTERS)
        for code, each in found.items()
        if each.is_group and each.parent is None and each.valid_to is None and code not in fixed
        if code in others.moved_from or is_built_in(each, standard)
    }
    if not gathered or OTHER_MATTERS in listed:
        return others
    rest = found.get(OTHER_MATTERS) or replace(
        next(iter(gathered.values())),
        code=OTHER_MATTERS,
        parent=None,
        name_zh="其他事项",
        name_en="Other matters",
        valid_from=on,
        traits=Traits(),
    )
    return Others({**found, OTHER_MATTERS: replace(rest, valid_to=None), **gathered}, others.moved_from)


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
