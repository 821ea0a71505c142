"""Makes a category of each entry of a sheet, from what is stated, chosen and proposed. Pure."""

from collections.abc import Collection, Mapping
from datetime import date
from typing import Any, NamedTuple

from msgspec.structs import asdict, replace

from contracts.categories import Flag, Traits
from contracts.procedures import GUIDANCE_CENTRE, Procedure, Restriction
from contracts.registry.views.category_sheets import STREET_OFFICE, CategoryChoice
from contracts.vocabulary import Kind, Urgency
from services.registry.places.organisation.category import Category
from services.registry.places.organisation.errors import ReferenceDataError
from services.registry.places.organisation.traits import (
    derive_procedure,
    propose_traits,
    set_procedure,
    sort_flags,
)
from services.registry.places.reference.category_sheets import names
from services.registry.places.reference.category_sheets.reading import Entry, parse_limit

_FIELDS = ("resembles", "procedure", "personal", "kind", "urgency", "limit", "lead", "publishable")


class Task(NamedTuple):
    """What is proposed where neither the sheet nor the operator says otherwise."""

    kind: Kind | None
    urgency: Urgency | None
    limit: str | None
    department: str | None = GUIDANCE_CENTRE


_USUAL = {
    Procedure.REPAIR: Task(Kind.EVENT, Urgency.NORMAL, "5wd"),
    Procedure.DISPUTE: Task(Kind.DISPUTE, Urgency.MEDIATION, "30d"),
    Procedure.APPLICATION: Task(Kind.SERVICE, Urgency.NORMAL, "5wd"),
    Procedure.PETITION: Task(Kind.SERVICE, Urgency.PETITION, "60d"),
    Procedure.COMPLAINT: Task(Kind.SERVICE, Urgency.PETITION, "15d"),
}


class SheetContext(NamedTuple):
    """The existing data and the user's choices that are needed to interpret a sheet of categories.

    `on` is the day on which the sheet takes effect. `known` has the district's categories, `standard` the
    standard ones without their groups, and `choices` what the user has chosen, all by category code.
    `departments` are the codes of the departments that may lead. `leads` maps each entry that names its lead
    to such a code, or to the street office.
    """

    on: date
    known: Mapping[str, Category]
    standard: Mapping[str, Category]
    departments: Collection[str]
    leads: Mapping[Entry, str]
    choices: Mapping[str, CategoryChoice]


class Proposal(NamedTuple):
    """An entry's category; `open` names the fields that the sheet leaves to the operator.

    `given` names those that the sheet states or the operator has chosen.
    """

    category: Category
    is_new: bool
    open: tuple[str, ...] = ()
    given: tuple[str, ...] = ()


class Proposer:
    """Proposes the categories for the entries of one sheet."""

    def __init__(self, context: SheetContext) -> None:
        self._context = context

    def propose(self, entry: Entry) -> Proposal:
        """Return an entry's category. One that is on record keeps what it has. Raises: ReferenceDataError."""
        on = self._context.on
        before = self._context.known.get(entry.code)
        name = self._choose_name(entry, before)
        parent = entry.parent.code if entry.parent else None
        if before is not None and _is_same(entry, name, before):
            english = name if before.name_en == before.name_zh else before.name_en
            category = replace(before, parent=parent, name_zh=name, name_en=english, valid_to=None)
            is_new = False
        else:
            meaning = before.traits.meaning + 1 if before else 1
            task: dict[str, Any] = dict.fromkeys(Task._fields)
            own: dict[str, Any] = {"code": entry.code, "parent": parent, "name_zh": name, "name_en": name}
            category = Category(**own, **task, small=False, valid_from=on, traits=Traits(meaning=meaning))
            is_new = True
        if entry.is_group:
            return Proposal(category, is_new)
        stated = self._list_stated(entry)
        given = self._list_chosen(entry) | stated
        category = _set_handling(entry, self._fill(entry, category, given))
        closed = set(stated)
        if names.is_private(_list_names(entry)):
            closed.add("publishable")
        if category.traits.procedure is not Procedure.REPAIR:
            closed.add("personal")
        return Proposal(category, is_new, tuple(each for each in _FIELDS if each not in closed), tuple(given))

    def _choose_name(self, entry: Entry, before: Category | None) -> str:
        chosen = self._context.choices.get(entry.code, CategoryChoice()).name_zh
        return next(
            (each for each in (chosen, before and before.name_zh) if each and each in entry.names), entry.name
        )

    def _list_stated(self, entry: Entry) -> dict[str, Any]:
        """Return what the entry's row, or that of one of its groups, says."""
        found: dict[str, Any] = {}
        for each in entry.path:
            kind, urgency, limit = each.stated[:3]
            cells = {"kind": kind, "urgency": urgency, "limit": limit, "lead": self._context.leads.get(each)}
            found |= {name: value for name, value in cells.items() if value}
        return found

    def _list_chosen(self, entry: Entry) -> dict[str, Any]:
        """Return what was chosen for the entry, else for its nearest group. Raises: ReferenceDataError."""
        found: dict[str, Any] = {}
        for each in entry.path:
            choice = asdict(self._context.choices.get(each.code, CategoryChoice()))
            found |= {name: value for name, value in choice.items() if value is not None}
        if found.get("resembles") and found["resembles"] not in self._context.standard:
            raise ReferenceDataError(entry.name, "unknown_standard")
        if "limit" in found:
            found["limit"] = parse_limit(found["limit"])
            if found["limit"] is None:
                raise ReferenceDataError(entry.name, "no_limit")
        return found

    def _propose_task(self, like: Category | None, procedure: Procedure) -> Task:
        """Return the task of the chosen standard category as the district has it, or else the usual one."""
        if like is None or like.traits.procedure is not procedure:
            return _USUAL[procedure]
        own = (each for each in self._context.known.values() if each.traits.resembles == like.code)
        like = next((each for each in own if each.code.endswith(like.code)), like)
        lead = like.department if like.department in self._context.departments else GUIDANCE_CENTRE
        return Task(like.kind, like.urgency, like.limit, lead)

    def _fill(self, entry: Entry, category: Category, given: Mapping[str, Any]) -> Category:
        """Return a category with its task and traits; `given` is what the sheet or the operator says."""
        old, is_fresh = category.traits, category.is_group
        like = self._context.standard.get(given.get("resembles", old.resembles) or "")
        procedure = names.guess_procedure(_list_names(entry)) if is_fresh else old.procedure
        # A complaint about staff stays one whatever it resembles, unless a procedure is chosen.
        if like and like.code != old.resembles and procedure is not Procedure.COMPLAINT:
            procedure = like.traits.procedure
        procedure = given.get("procedure", procedure)
        if procedure is Procedure.REPAIR:
            procedure = derive_procedure(given.get("kind"), given.get("urgency"))
        task = self._propose_task(like, procedure)
        if is_fresh or procedure is not old.procedure:
            category = replace(category, **task._asdict(), street_leads=False)
        is_revised = is_fresh or (like.code if like else None, procedure) != (old.resembles, old.procedure)
        if is_revised:
            purposes = old.purposes if procedure is old.procedure else ()
            traits = replace(_propose_traits(like, procedure), purposes=purposes, meaning=old.meaning)
            lead = task.department if category.department == GUIDANCE_CENTRE else category.department
            category = replace(category, traits=traits, department=lead)
        category = replace(
            category, **{name: given[name] for name in ("kind", "urgency", "limit") if name in given}
        )
        is_personal = old.has(Flag.PERSONAL) or (is_revised and names.is_personal(_list_names(entry)))
        # Grid workers must read an alarm that they are to answer.
        is_personal &= not (like and like.traits.purposes)
        category = _set_publishable(entry, category, given.get("publishable"), is_revised=is_revised)
        category = _set_personal(category, is_personal=given.get("personal", is_personal))
        return _set_lead(category, given.get("lead"))


def _propose_traits(like: Category | None, procedure: Procedure) -> Traits:
    traits = set_procedure(propose_traits(None, None, like.traits if like else None), procedure)
    if procedure is Procedure.APPLICATION and not traits.has(Flag.ENQUIRY):
        return replace(traits, flags=sort_flags((*traits.flags, Flag.CATALOGUE)))
    return traits


def _set_publishable(entry: Entry, category: Category, chosen: bool | None, *, is_revised: bool) -> Category:  # noqa: FBT001 - a field of a choice
    """Return a category that is publishable if that was chosen, unless its cases may point at somebody."""
    traits = category.traits
    flags = set(traits.flags)
    if names.is_private(_list_names(entry)):
        if is_revised:
            flags -= {Flag.PUBLISHABLE, Flag.OUTAGE}
    elif chosen and traits.procedure is Procedure.REPAIR:
        flags.add(Flag.PUBLISHABLE)
    if chosen is False:
        flags.discard(Flag.PUBLISHABLE)
    return replace(category, traits=replace(traits, flags=sort_flags(flags)))


def _set_personal(category: Category, *, is_personal: bool) -> Category:
    """Set or clear the flag `PERSONAL`, which rules out the flags `PUBLISHABLE` and `OUTAGE`.

    It keeps a case from grid workers. They read only repairs, so no other procedure gets the flag.
    """
    flags = set(category.traits.flags) - {Flag.PERSONAL}
    if is_personal and category.traits.procedure is Procedure.REPAIR:
        flags = (flags | {Flag.PERSONAL}) - {Flag.PUBLISHABLE, Flag.OUTAGE}
    return replace(category, traits=replace(category.traits, flags=sort_flags(flags)))


def _set_handling(entry: Entry, category: Category) -> Category:
    """Set the flag `WRITTEN` on a repair category if the sheet says 书面 (answered in writing), or clear it.

    The category's own row decides, or else the nearest group's that states a way of handling. If none does,
    the category is unchanged.
    """
    stated = [each.stated.handling for each in entry.path if each.stated.handling]
    if not stated or category.traits.procedure is not Procedure.REPAIR:
        return category
    flags = set(category.traits.flags) - {Flag.WRITTEN}
    if "书面" in stated[-1]:
        flags.add(Flag.WRITTEN)
    return replace(category, traits=replace(category.traits, flags=sort_flags(flags)))


def _set_lead(category: Category, lead: str | None) -> Category:
    """Return a category with a lead. A complaint about staff never goes to those whom it may be about."""
    restriction = Restriction(procedure=category.traits.procedure)
    if lead is None or (restriction.is_complaint and (lead == STREET_OFFICE or restriction.bars(lead))):
        return category
    if lead == STREET_OFFICE:
        return replace(category, street_leads=True)
    return replace(category, department=lead, street_leads=False)


def _is_same(entry: Entry, name: str, before: Category) -> bool:
    """Return whether an entry means what its code has meant so far."""
    if before.is_group != entry.is_group:
        return False
    is_in_place = before.parent == (entry.parent.code if entry.parent else None)
    # A similar name must not take over the purpose or the public listing of a built-in category.
    may_be_renamed = is_in_place and before.traits.resembles != before.code
    return before.name_zh in entry.names or (may_be_renamed and names.is_renamed(before.name_zh, name))


def _list_names(entry: Entry) -> list[str]:
    return [each.name for each in entry.path]
