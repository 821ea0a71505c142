"""The reorganisation aggregate, and a function for each of its steps. Pure."""

from collections.abc import Collection
from datetime import date, timedelta
from uuid import UUID

import msgspec
from msgspec.structs import replace

from chassis.principal import Principal
from chassis.refusal import Conflict, Forbidden, Invalid, NotFound
from contracts.registry.commands import organisation as asks
from contracts.registry.events import ReorganisationInForce
from contracts.registry.views.organisation import (
    Effects,
    ElectedBody,
    ElectionRecord,
    HandoverItem,
    HandoverKind,
    ReorganisationPlan,
    StaffChange,
)
from contracts.registry.views.organisation import ReorganisationState as State
from services.registry.reorganisation.lifecycle import Actor, GuardInput, Step, roles_of, transition
from services.wording import fit_text

COMMENTS = timedelta(days=30)
OVERDUE = timedelta(days=30)
_MIN_TEXT_LENGTH, _MAX_TEXT_LENGTH, _MAX_NAME_LENGTH, _MAX_OPINIONS_LENGTH = 2, 200, 64, 5_000


class Enactment(msgspec.Struct, frozen=True, kw_only=True):
    """The changes that a reorganisation made when it came into force."""

    event: ReorganisationInForce
    effects: Effects
    staff: tuple[StaffChange, ...]
    way_back: ReorganisationPlan


class Reorganisation(msgspec.Struct, frozen=True, kw_only=True):
    """A reorganisation 区划调整.

    `members` maps each elected committee member to their community. `emitted` counts the events published
    about the reorganisation.
    """

    reorganisation_id: UUID
    state: State
    title: str
    effective_on: date
    plan: ReorganisationPlan
    undoes: UUID | None = None
    consulted_until: date | None = None
    document: str | None = None
    opinions: str | None = None
    reason: str | None = None
    elections: tuple[ElectionRecord, ...] = ()
    members: dict[UUID, str] = {}
    in_force_on: date | None = None
    done: Enactment | None = None
    handover: tuple[HandoverItem, ...] = ()
    version: int = 0
    emitted: int = 0

    def list_communities_without(self, body: ElectedBody) -> list[str]:
        """Return the new communities that have not yet elected a committee of this kind."""
        return [each.community for each in self.elections if each.body is body and each.elected_on is None]

    def compute_effective_day(self, today: date) -> date:
        """Return the date on which the reorganisation came into force, or else the earliest possible date."""
        return self.in_force_on or max(self.effective_on, today)

    @property
    def handover_open(self) -> int:
        """The number of items that have not been handed over yet."""
        return sum(each.day is None for each in self.handover)

    def is_overdue(self, today: date) -> bool:
        """Return whether more than 30 days have passed since the reorganisation came into force."""
        return self.in_force_on is not None and today > self.in_force_on + OVERDUE


def find_role(reorganisation: Reorganisation | None, step: Step, principal: Principal) -> Actor | None:
    """Return the role in which the caller may take a step, or None.

    Community staff may act only for a community that takes over from a unit that has ended.
    """
    heirs = {each.heir for each in reorganisation.handover} if reorganisation else set()
    is_heir = not heirs.isdisjoint(principal.communities)
    roles = sorted(roles_of(step, reorganisation.state if reorganisation else None), key=list(Actor).index)
    for role in roles:
        if principal.has(role) and (is_heir or role is Actor.DISPATCHER):
            return role
    return None


def authorize(
    reorganisation: Reorganisation | None, step: Step, principal: Principal, *, today: date
) -> GuardInput:
    """Check that the caller may take a step, and return the input for its guards. Raises: Forbidden."""
    by = find_role(reorganisation, step, principal)
    if by is None:
        raise Forbidden
    return GuardInput(by=by, today=today)


def draft(command: asks.DraftReorganisation, plan: ReorganisationPlan, facts: GuardInput) -> Reorganisation:
    """起草: return a new draft. Raises: Invalid, TextTooShort, TextTooLong."""
    return Reorganisation(
        reorganisation_id=command.reorganisation_id,
        state=transition(None, Step.DRAFT, facts).target,
        title=fit_text(command.title, "title", _MIN_TEXT_LENGTH, _MAX_TEXT_LENGTH),
        effective_on=_require_not_past(command.effective_on, "effective_on", facts),
        plan=plan,
        undoes=command.undoes,
    )


def edit(
    reorganisation: Reorganisation, command: asks.EditReorganisation, facts: GuardInput
) -> Reorganisation:
    """修改方案: replace the plan of a reorganisation.

    If the new plan affects other places, the reorganisation no longer counts as undoing an earlier
    reorganisation.

    Raises: IllegalTransition, Invalid, TextTooShort, TextTooLong.
    """
    return replace(
        reorganisation,
        undoes=reorganisation.undoes
        if _collect_place_changes(command.plan) == _collect_place_changes(reorganisation.plan)
        else None,
        state=transition(reorganisation.state, Step.EDIT, facts).target,
        title=fit_text(command.title, "title", _MIN_TEXT_LENGTH, _MAX_TEXT_LENGTH),
        effective_on=_require_not_past(command.effective_on, "effective_on", facts),
        plan=command.plan,
        consulted_until=None,
    )


def _collect_place_changes(plan: ReorganisationPlan) -> set[object]:
    """Return a plan's changes to places as a set, for comparing two plans."""
    return {*(each.code for each in plan.founded), *plan.moved, *plan.ended}


def consult(reorganisation: Reorganisation, until: date | None, facts: GuardInput) -> Reorganisation:
    """征求意见: publish the plan for comments. Raises: IllegalTransition, Invalid."""
    state = transition(reorganisation.state, Step.CONSULT, facts).target
    until = _require_not_past(until or facts.today + COMMENTS, "until", facts)
    if until > reorganisation.effective_on:
        raise Invalid("comments end by the effective day", field="until")
    return replace(reorganisation, state=state, consulted_until=until)


def approve(
    reorganisation: Reorganisation,
    command: asks.ApproveReorganisation,
    facts: GuardInput,
    *,
    new: Collection[str],
) -> Reorganisation:
    """批准: record the approval; the `new` communities must then hold elections.

    Raises: IllegalTransition, TooEarly, AnotherReorganisation.
    """
    facts = replace(facts, not_before=reorganisation.consulted_until or date.min, committees_missing=len(new))
    return replace(
        reorganisation,
        state=transition(reorganisation.state, Step.APPROVE, facts).target,
        document=fit_text(command.document, "document", _MIN_TEXT_LENGTH, _MAX_TEXT_LENGTH),
        opinions=fit_text(command.opinions, "opinions", _MIN_TEXT_LENGTH, _MAX_OPINIONS_LENGTH),
        elections=tuple(ElectionRecord(community=each, body=body) for each in new for body in ElectedBody),
    )


def record_election(
    reorganisation: Reorganisation, command: asks.RecordElection, facts: GuardInput
) -> Reorganisation:
    """登记选举: record an election, or correct it while the reorganisation is not yet in force.

    Raises: IllegalTransition, NotFound, Conflict, Invalid, a text's length.
    """
    is_committee = command.body is ElectedBody.COMMITTEE
    missing = set(reorganisation.list_communities_without(ElectedBody.COMMITTEE)) - (
        {command.community} if is_committee else set()
    )
    row = transition(
        reorganisation.state, Step.RECORD_ELECTION, replace(facts, committees_missing=len(missing))
    )
    key = (command.community, command.body)
    before = next((each for each in reorganisation.elections if (each.community, each.body) == key), None)
    if before is None:
        raise NotFound
    if before.elected_on is not None and reorganisation.done is not None:
        raise Conflict(field="body")
    if not (reorganisation.consulted_until or date.min) <= command.elected_on <= facts.today:
        raise Invalid("choose a day between the end of the consultation and today", field="elected_on")
    document = fit_text(command.document, "document", _MIN_TEXT_LENGTH, _MAX_TEXT_LENGTH)
    held = replace(before, elected_on=command.elected_on, document=document)
    elections = tuple(held if each is before else each for each in reorganisation.elections)
    return replace(
        reorganisation,
        state=row.target,
        elections=elections,
        members=_merge_elected_members(reorganisation, command),
    )


def _merge_elected_members(reorganisation: Reorganisation, command: asks.RecordElection) -> dict[UUID, str]:
    """Return all elected members, after replacing one community's members with those in the command."""
    if bool(command.members) != (command.body is ElectedBody.COMMITTEE):
        raise Invalid("name the members of a committee, and of no other body", field="members")
    if not command.members:
        return reorganisation.members
    others = {key: code for key, code in reorganisation.members.items() if code != command.community}
    if others.keys() & set(command.members):
        raise Invalid("one of them was elected in another community", field="members")
    return others | dict.fromkeys(command.members, command.community)


def put_in_force(reorganisation: Reorganisation, done: Enactment) -> Reorganisation:
    """生效: mark a reorganisation as in force, with a handover list for each unit that has ended."""
    handover = tuple(
        HandoverItem(place=each.community, heir=each.heir, kind=kind)
        for each in done.event.ended
        for kind in HandoverKind
    )
    return replace(
        reorganisation, state=State.IN_FORCE, in_force_on=done.event.on, done=done, handover=handover
    )


def sign_handover(
    reorganisation: Reorganisation,
    command: asks.SignHandover,
    facts: GuardInput,
    *,
    communities: Collection[str],
) -> Reorganisation:
    """登记交接: record that an item was handed over. The district or the heir's staff may take this step.

    Raises: IllegalTransition, NotFound, Invalid.
    """
    transition(reorganisation.state, Step.SIGN_HANDOVER, facts)
    item = next(
        (
            each
            for each in reorganisation.handover
            if (each.place, each.kind) == (command.place, command.kind)
        ),
        None,
    )
    if item is None or (facts.by is not Actor.DISPATCHER and item.heir not in communities):
        raise NotFound
    if not (reorganisation.consulted_until or date.min) <= command.day <= facts.today:
        raise Invalid("choose a day between the end of the consultation and today", field="day")
    signed = replace(
        item,
        giver=fit_text(command.giver, "giver", _MIN_TEXT_LENGTH, _MAX_NAME_LENGTH),
        taker=fit_text(command.taker, "taker", _MIN_TEXT_LENGTH, _MAX_NAME_LENGTH),
        day=command.day,
    )
    return replace(
        reorganisation, handover=tuple(signed if each is item else each for each in reorganisation.handover)
    )


def settle(reorganisation: Reorganisation, facts: GuardInput) -> Reorganisation:
    """办结: close a reorganisation after its handover. Raises: IllegalTransition, HandoverOpen."""
    row = transition(
        reorganisation.state, Step.SETTLE, replace(facts, handover_open=reorganisation.handover_open)
    )
    return replace(reorganisation, state=row.target)


def withdraw(reorganisation: Reorganisation, reason: str, facts: GuardInput) -> Reorganisation:
    """撤回: withdraw a reorganisation, giving a reason.

    Raises: IllegalTransition, TextTooShort, TextTooLong.
    """
    state = transition(reorganisation.state, Step.WITHDRAW, facts).target
    return replace(
        reorganisation, state=state, reason=fit_text(reason, "reason", _MIN_TEXT_LENGTH, _MAX_TEXT_LENGTH)
    )


def _require_not_past(day: date, field: str, facts: GuardInput) -> date:
    if day < facts.today:
        raise Invalid("what exists can only change from today on", field=field)
    return day
