"""Works out all that a sheet of categories changes, and the preview that shows it. Pure."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from datetime import date
from typing import NamedTuple

from chassis.tables.reader import Table
from chassis.yielding import iter_yielding
from contracts.categories import Purpose
from contracts.procedures import GUIDANCE_CENTRE, Procedure
from contracts.registry.views.category_sheets import (
    STREET_OFFICE,
    CategoryChoices,
    CategoryPreview,
    ListedCategory,
    ListedState,
    NamedCategory,
    PurposeHolder,
)
from services.registry.places.organisation.category import Category
from services.registry.places.organisation.department import Department
from services.registry.places.organisation.errors import ReferenceDataError
from services.registry.places.reference.category_sheets import replacing
from services.registry.places.reference.category_sheets.leads import find_leads
from services.registry.places.reference.category_sheets.numbering import assign_codes
from services.registry.places.reference.category_sheets.proposals import Proposal, Proposer, SheetContext
from services.registry.places.reference.category_sheets.reading import Entry, read_entries
from services.registry.places.reference.errors import InvalidRows
from services.registry.places.standard_categories import load_standard_categories

# A sheet is a whole list if it brings so many new categories, in so many groups.
_WHOLE_CATEGORIES, _WHOLE_GROUPS = 30, 5


class Plan(NamedTuple):
    """The categories to store, the rows of those that are in the sheet by code, and the preview."""

    categories: list[Category]
    rows: dict[str, int]
    preview: CategoryPreview


def plan_sheet(
    table: Table,
    choices: CategoryChoices,
    *,
    known: Mapping[str, Category],
    departments: Collection[Department],
    on: date,
    can_ask: bool = True,
) -> Plan:
    """Return what a sheet changes. Unless the caller `can_ask`, a lead that is not on record is a fault.

    Raises: InvalidFile, InvalidReference, ReferenceDataError.
    """
    entries, faults = read_entries(table)
    assign_codes(entries, known)
    leads, unknown = find_leads(entries, departments, choices.leads)
    if not can_ask:
        faults += [
            ReferenceDataError(f"row {each.row}", "unknown_department")
            for each in unknown
            if each not in leads
        ]
    InvalidRows.raise_any(faults)
    standard = load_standard_categories()
    models = {code: each for code, each in standard.items() if not each.is_group}
    may_lead = {each.code for each in departments if not each.removed and not each.is_local}
    proposer = Proposer(
        SheetContext(on, known, models, may_lead, leads, replacing.list_choices(choices, models))
    )
    proposals = {each.code: proposer.propose(each) for each in iter_yielding(entries)}
    holders = replacing.choose_holders(proposals, choices.purposes)
    listed = {code: replacing.give_purposes(each, holders, standard) for code, each in proposals.items()}
    replaced = replacing.find_replaced(listed, proposals, known, standard, with_rest=choices.close_rest)
    others = replacing.plan_others(listed, known, standard, closing=replaced, on=on)
    if choices.close_rest or _is_whole(entries, proposals):
        others = replacing.gather(others, listed, standard, on=on)
    built_in = [
        each
        for code, each in others.categories.items()
        if not each.is_group and (code in others.moved_from or replacing.is_built_in(each, standard))
    ]
    preview = CategoryPreview(
        items=tuple(
            _build_listed_view(each, proposals[each.code], listed[each.code], known.get(each.code))
            for each in entries
        ),
        purposes=tuple(_iter_holders(listed, others, known)),
        applications=tuple(
            _build_named_view(models[each.traits.resembles])
            for each in known.values()
            if each.traits.procedure is Procedure.APPLICATION and each.traits.resembles in models
            if each.valid_to is None and not each.traits.purposes and replacing.is_built_in(each, standard)
        ),
        closed=tuple(
            _build_named_view(each) for each in built_in if each.valid_to and _was_open(each, known)
        ),
        kept=tuple(
            _build_named_view(each, others.moved_from.get(each.code))
            for each in built_in
            if not each.valid_to
        ),
        standard=tuple(map(_build_named_view, models.values())),
        unknown_leads=tuple(dict.fromkeys(unknown.values())),
    )
    return Plan(
        [*listed.values(), *others.categories.values()], {each.code: each.row for each in entries}, preview
    )


def _is_whole(entries: Sequence[Entry], proposals: Mapping[str, Proposal]) -> bool:
    """Return whether a sheet seems to be a district's complete list, rather than a few additions."""
    leaves = [each for each in entries if not each.is_group]
    new = [each for each in leaves if proposals[each.code].is_new]
    groups = {each.parent for each in new}
    return len(new) >= max(_WHOLE_CATEGORIES, len(leaves) / 2) and len(groups) >= _WHOLE_GROUPS


def _build_listed_view(
    entry: Entry, proposal: Proposal, category: Category, before: Category | None
) -> ListedCategory:
    if before is None:
        state = ListedState.NEW
    elif proposal.is_new:
        state = ListedState.REDEFINED
    else:
        state = ListedState.UNCHANGED if category == before else ListedState.CHANGED
    return ListedCategory(
        code=category.code,
        parent=category.parent,
        name_zh=category.name_zh,
        row=entry.row,
        state=state,
        number=entry.number,
        replaces=before.name_zh if before and state is ListedState.REDEFINED else None,
        names=tuple(entry.names) if len(entry.names) > 1 else (),
        kind=category.kind,
        urgency=category.urgency,
        limit=category.limit,
        lead=_get_lead(category),
        traits=None if category.is_group else category.traits,
        proposed=proposal.open,
        unassigned=_get_lead(category) == GUIDANCE_CENTRE,
    )


def _iter_holders(
    listed: Mapping[str, Category], others: replacing.Others, known: Mapping[str, Category]
) -> Iterator[PurposeHolder]:
    def find(purpose: Purpose, *among: Category) -> Category | None:
        return next((each for each in among if each.valid_to is None and each.traits.serves(purpose)), None)

    for purpose in Purpose:
        holder = find(purpose, *listed.values(), *others.categories.values())
        before = find(purpose, *known.values())
        if holder is None:
            continue
        is_outside = before is not None and (
            before.code not in listed or listed[before.code].traits.meaning > before.traits.meaning
        )
        yield PurposeHolder(
            purpose=purpose,
            code=holder.code,
            name_zh=holder.name_zh,
            lead=_get_lead(holder),
            fallback=_build_named_view(before) if before and is_outside else None,
        )


def _was_open(category: Category, known: Mapping[str, Category]) -> bool:
    return category.code in known and known[category.code].valid_to is None


def _get_lead(category: Category) -> str | None:
    return STREET_OFFICE if category.street_leads else category.department


def _build_named_view(category: Category, moved_from: str | None = None) -> NamedCategory:
    return NamedCategory(
        code=category.code, name_zh=category.name_zh, name_en=category.name_en, moved_from=moved_from
    )
