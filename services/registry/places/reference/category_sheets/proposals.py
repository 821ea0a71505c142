"""Makes a category of each entry of a sheet, from what is stated, chosen and proposed. Pure."""

from collections import Counter
from collections.abc import Collection, Mapping
from datetime import date
from typing import Any, NamedTuple

from msgspec.structs import asdict, replace

from contracts.categories import DANGERS, Flag, Purpose, Traits
from contracts.procedures import Procedure, Restriction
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
from services.registry.places.reference.category_sheets import resemblance, subjects
from services.registry.places.reference.category_sheets.reading import Entry, parse_limit

# The district's centre leads what nobody else is known to.
_CENTRE = "DDC"
_COMMUNITY = "COM"
_BY_SUBJECT = (Procedure.REPAIR, Procedure.APPLICATION)
# A shared word such as 燃气 does not make an emergency. The category for lifts has their faults too.
_ONLY_RESCUES = tuple(each for each in DANGERS if each is not Purpose.LIFT_RESCUE)
# A group's other categories follow its members if so many have one lead, and such a share of those with any.
_FEWEST_AGREEING, _AGREEING_SHARE = 3, 0.8
_FIELDS = ("resembles", "procedure", "kind", "urgency", "limit", "lead", "publishable")


class Task(NamedTuple):
    """What is proposed where neither the sheet nor the operator says otherwise."""

    kind: Kind | None
    urgency: Urgency | None
    limit: str | None
    department: str | None


_USUAL = {
    Procedure.REPAIR: Task(Kind.EVENT, Urgency.NORMAL, "5wd", _CENTRE),
    Procedure.DISPUTE: Task(Kind.DISPUTE, Urgency.MEDIATION, "30d", "SFJ"),
    Procedure.APPLICATION: Task(Kind.SERVICE, Urgency.NORMAL, "5wd", _CENTRE),
    Procedure.PETITION: Task(Kind.SERVICE, Urgency.PETITION, "60d", "XFJ"),
    Procedure.COMPLAINT: Task(Kind.SERVICE, Urgency.PETITION, "15d", "XFJ"),
}


class Setting(NamedTuple):
    """What a sheet is read against.

    `standard` has the standard categories without their groups. `departments` names those that may lead,
    by code. `leads` has such a code, or the street office, for each entry whose lead the sheet states.
    """

    on: date
    known: Mapping[str, Category]
    standard: Mapping[str, Category]
    matcher: resemblance.Matcher
    departments: Mapping[str, str]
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

    @property
    def is_unassigned(self) -> bool:
        """Whether the centre has it only because no lead is known."""
        category = self.category
        return "lead" not in self.given and category.department == _CENTRE and not category.street_leads


class Proposer:
    """Proposes the categories for the entries of one sheet."""

    def __init__(self, entries: Collection[Entry], setting: Setting) -> None:
        self._setting = setting
        leaves = [each for each in entries if not each.is_group]
        self._guesses = {each: self._guess(each) for each in leaves}
        self._usual = {each: self._find_usual_task(each) for each in entries if each.is_group}

    def propose(self, entry: Entry) -> Proposal:
        """Return an entry's category. One that is on record keeps what it has. Raises: ReferenceDataError."""
        on, before = self._setting.on, self._setting.known.get(entry.code)
        name = self._choose_name(entry, before)
        parent = entry.parent.code if entry.parent else None
        if before is not None and _is_same(entry, name, before):
            english = name if before.name_en == before.name_zh else before.name_en
            category, is_new = (
                replace(before, parent=parent, name_zh=name, name_en=english, valid_to=None),
                False,
            )
        else:
            meaning = before.traits.meaning + 1 if before else 1
            task: dict[str, Any] = dict.fromkeys(Task._fields)
            names: dict[str, Any] = {"code": entry.code, "parent": parent, "name_zh": name, "name_en": name}
            category = Category(**names, **task, small=False, valid_from=on, traits=Traits(meaning=meaning))
            is_new = True
        if entry.is_group:
            return Proposal(category, is_new)
        stated = self._list_stated(entry)
        given = self._list_chosen(entry) | stated
        category = _set_handling(entry, self._fill(entry, category, given))
        closed = {*stated, *(("publishable",) if resemblance.is_private(_list_names(entry)) else ())}
        return Proposal(category, is_new, tuple(each for each in _FIELDS if each not in closed), tuple(given))

    def _choose_name(self, entry: Entry, before: Category | None) -> str:
        chosen = self._setting.choices.get(entry.code, CategoryChoice()).name_zh
        return next(
            (each for each in (chosen, before and before.name_zh) if each and each in entry.names), entry.name
        )

    def _list_stated(self, entry: Entry) -> dict[str, Any]:
        """Return what the entry's row, or that of one of its groups, says."""
        found: dict[str, Any] = {}
        for each in entry.path:
            kind, urgency, limit = each.stated[:3]
            cells = {"kind": kind, "urgency": urgency, "limit": limit, "lead": self._setting.leads.get(each)}
            found |= {name: value for name, value in cells.items() if value}
        return found

    def _list_chosen(self, entry: Entry) -> dict[str, Any]:
        """Return what was chosen for the entry, else for its nearest group. Raises: ReferenceDataError."""
        found: dict[str, Any] = {}
        for each in entry.path:
            choice = asdict(self._setting.choices.get(each.code, CategoryChoice()))
            found |= {name: value for name, value in choice.items() if value is not None}
        if found.get("resembles") and found["resembles"] not in self._setting.standard:
            raise ReferenceDataError(entry.name, "unknown_standard")
        if "limit" in found:
            found["limit"] = parse_limit(found["limit"])
            if found["limit"] is None:
                raise ReferenceDataError(entry.name, "no_limit")
        return found

    def _guess(self, entry: Entry) -> tuple[Category | None, Procedure]:
        """Return the standard category that an entry resembles, and its procedure."""
        names, standard, stated = _list_names(entry), self._setting.standard, self._list_stated(entry)
        procedure = resemblance.guess_procedure(names)
        implied = derive_procedure(stated.get("kind"), stated.get("urgency"))
        if implied is not Procedure.REPAIR and procedure is not Procedure.COMPLAINT:
            procedure = implied
        allowed = {procedure} if procedure else {Procedure.REPAIR}
        if (
            procedure is None
            and resemblance.may_be_application(names)
            and stated.get("kind") in (None, Kind.SERVICE)
        ):
            allowed.add(Procedure.APPLICATION)
        among = {code: each for code, each in standard.items() if each.traits.procedure in allowed}
        purposes = resemblance.guess_purposes(entry.name)
        like = next((each for each in among.values() if each.traits.serves(*purposes)), None)
        if procedure is Procedure.COMPLAINT:
            like = next(iter(among.values()))
        others = [code for code, each in among.items() if not each.traits.serves(*_ONLY_RESCUES)]
        if like is None:
            like = among.get(self._setting.matcher.find(names, others) or "")
            like = None if like and self._is_other_subject(entry, like) else like
        return like, like.traits.procedure if like else procedure or Procedure.REPAIR

    def _is_other_subject(self, entry: Entry, like: Category) -> bool:
        """Return whether the names point to other departments, so that a shared word misleads."""
        if like.name_zh == entry.name or like.traits.procedure not in _BY_SUBJECT:
            return False
        # What is urgent, or for the community, turns up in any group: only its own name can speak against it.
        is_anywhere = like.urgency is Urgency.URGENT or like.department == _COMMUNITY
        names = [entry.name] if is_anywhere else _list_names(entry)
        candidates = subjects.list_candidates(names, {})
        return bool(candidates) and like.department not in candidates

    def _find_own_task(self, entry: Entry, like: Category | None, procedure: Procedure) -> Task | None:
        """Return the task that an entry's likeness or names give it; without a lead if they name several."""
        departments, usual = self._setting.departments, _USUAL[procedure]
        if like and like.traits.procedure is procedure:
            task = self._get_task(like)
            return task._replace(department=subjects.find_successor(task.department or "", departments))
        if procedure not in (*_BY_SUBJECT, Procedure.DISPUTE):
            return None
        # A dispute goes to mediation, whichever top group it is filed under.
        names = _list_names(entry)[-2 if procedure is Procedure.DISPUTE else 0 :]
        candidates = subjects.list_candidates(names, departments)
        if not candidates:
            return None
        lead = subjects.find_successor(candidates.pop(), departments) if len(candidates) == 1 else None
        return usual._replace(department=lead)

    def _find_usual_task(self, group: Entry) -> Task | None:
        """Return the task of a group's ordinary matters, if they agree on a lead and half of them have it."""
        tasks = []
        for each in group.walk():
            like, procedure = self._guesses.get(each, (None, None))
            if procedure is Procedure.REPAIR:
                stated = self._list_stated(each)
                task = self._find_own_task(each, like, procedure) or Task(None, None, None, None)
                tasks.append(
                    Task(*(stated.get(name, task[at]) for at, name in enumerate((*Task._fields[:3], "lead"))))
                )
        leads = Counter(each.department for each in tasks if each.department)
        lead, count = (leads.most_common(1) or [("", 0)])[0]
        if count < max(_FEWEST_AGREEING, _AGREEING_SHARE * leads.total(), len(tasks) / 2):
            return None
        calm = Counter(
            each for each in tasks if each.department == lead and each.urgency is not Urgency.URGENT
        )
        shared = next((each for each, times in calm.items() if 2 * times > count), None)
        return shared or Task(None, None, None, lead)

    def _get_task(self, like: Category | None) -> Task:
        """Return the task of a standard category as the district has it."""
        if like is None:
            return Task(None, None, None, None)
        own = self._setting.known.get(like.code)
        if own is not None and own.traits.meaning == 1 and own.traits.resembles == like.code:
            like = own
        return Task(like.kind, like.urgency, like.limit, like.department)

    def _propose_task(self, entry: Entry, like: Category | None, procedure: Procedure) -> Task:
        """Return a task whose limit and urgency came with its lead, or are the usual ones."""
        departments, usual = self._setting.departments, _USUAL[procedure]
        task = self._find_own_task(entry, like, procedure)
        if task is None and procedure is Procedure.REPAIR and entry.parent:
            task = self._usual[entry.parent]
            task = task if task and task.department in departments else None
        task = Task._make(own or default for own, default in zip(task or usual, usual, strict=True))
        return task if task.department in departments else task._replace(department=_CENTRE)

    def _fill(self, entry: Entry, category: Category, given: Mapping[str, Any]) -> Category:
        """Return a category with its task and traits; `given` is what the sheet or the operator says."""
        standard, old = self._setting.standard, category.traits
        is_fresh = category.is_group
        like, procedure = (
            self._guesses[entry] if is_fresh else (standard.get(old.resembles or ""), old.procedure)
        )
        if "resembles" in given:
            like = standard.get(given["resembles"])
            # A likeness never opens a complaint about staff; that takes a choice of the procedure.
            if like and like.code != old.resembles and procedure is not Procedure.COMPLAINT:
                procedure = like.traits.procedure
        procedure = given.get("procedure", procedure)
        if procedure is Procedure.REPAIR:
            procedure = derive_procedure(given.get("kind"), given.get("urgency"))
        resembles = like.code if like else None
        if is_fresh or procedure is not old.procedure:
            category = replace(
                category, **self._propose_task(entry, like, procedure)._asdict(), street_leads=False
            )
        category = replace(
            category, **{name: given[name] for name in ("kind", "urgency", "limit") if name in given}
        )
        if is_fresh or (resembles, procedure) != (old.resembles, old.procedure):
            purposes = old.purposes if procedure is old.procedure else ()
            category = replace(
                category,
                traits=replace(_propose_traits(like, procedure), purposes=purposes, meaning=old.meaning),
            )
        is_revised = category.traits != old or is_fresh
        return _set_lead(
            _set_publishable(entry, category, given.get("publishable"), is_revised=is_revised),
            given.get("lead"),
        )


def _propose_traits(like: Category | None, procedure: Procedure) -> Traits:
    traits = set_procedure(propose_traits(None, None, like.traits if like else None), procedure)
    if procedure is Procedure.APPLICATION and not traits.has(Flag.ENQUIRY):
        return replace(traits, flags=sort_flags((*traits.flags, Flag.CATALOGUE)))
    return traits


def _set_publishable(entry: Entry, category: Category, chosen: bool | None, *, is_revised: bool) -> Category:  # noqa: FBT001 - a field of a choice
    """Return a category that is publishable if that was chosen, unless its cases may point at somebody."""
    traits = category.traits
    flags = set(traits.flags)
    if resemblance.is_private(_list_names(entry)):
        flags -= {Flag.PUBLISHABLE, Flag.OUTAGE} if is_revised else set()
    elif chosen and traits.procedure is Procedure.REPAIR:
        flags.add(Flag.PUBLISHABLE)
    if chosen is False:
        flags.discard(Flag.PUBLISHABLE)
    return replace(category, traits=replace(traits, flags=sort_flags(flags)))


def _set_handling(entry: Entry, category: Category) -> Category:
    """Return a category that is answered in writing if its row, or else its nearest group's, says so."""
    stated = [each.stated.handling for each in entry.path if each.stated.handling]
    if not stated or category.traits.procedure is not Procedure.REPAIR:
        return category
    flags = set(category.traits.flags) - {Flag.WRITTEN} | ({Flag.WRITTEN} if "书面" in stated[-1] else set())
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
    return before.name_zh in entry.names or (is_in_place and resemblance.is_renamed(before.name_zh, name))


def _list_names(entry: Entry) -> list[str]:
    return [each.name for each in entry.path]
