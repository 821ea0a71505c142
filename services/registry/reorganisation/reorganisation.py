"""A reorganisation as a value, and how each step changes it. Pure."""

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
from services.registry.reorganisation.lifecycle import By, Facts, Step, roles_of, transition
from services.wording import fit_text

COMMENTS = timedelta(days=30)
# 居委会组织法, article 25.
HANDOVER, OVERDUE = timedelta(days=10), timedelta(days=30)
_SHORTEST, _LONGEST, _LONGEST_NAME, _LONGEST_OPINIONS = 2, 200, 64, 5_000


class Done(msgspec.Struct, frozen=True, kw_only=True):
    """What a reorganisation did when it came into force."""

    event: ReorganisationInForce
    effects: Effects
    staff: tuple[StaffChange, ...]
    way_back: ReorganisationPlan


class Reorganisation(msgspec.Struct, frozen=True, kw_only=True):
    """One decision. `members` has the community of each elected member; `emitted` counts its events."""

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
    done: Done | None = None
    handover: tuple[HandoverItem, ...] = ()
    version: int = 0
    emitted: int = 0

    def without(self, body: ElectedBody) -> list[str]:
        """Return the new communities that have not elected a body yet."""
        return [each.community for each in self.elections if each.body is body and each.elected_on is None]

    def day(self, today: date) -> date:
        """Return the day from which it holds, or can hold at the earliest."""
        return self.in_force_on or max(self.effective_on, today)

    @property
    def handover_open(self) -> int:
        """How much has not been handed over yet."""
        return sum(each.day is None for each in self.handover)

    def is_overdue(self, today: date) -> bool:
        """Return whether what is open now has been so for more than 30 days."""
        return self.in_force_on is not None and today > self.in_force_on + OVERDUE


def role_in(found: Reorganisation | None, step: Step, principal: Principal) -> By | None:
    """Return the role in which somebody may take a step; a community acts only as an heir."""
    heirs = {each.heir for each in found.handover} if found else set()
    is_heir = not heirs.isdisjoint(principal.communities)
    roles = sorted(roles_of(step, found.state if found else None), key=list(By).index)
    return next((each for each in roles if principal.has(each) and (is_heir or each is By.DISPATCHER)), None)


def acting(found: Reorganisation | None, step: Step, principal: Principal, *, today: date) -> Facts:
    """Return who takes a step. Raises: Forbidden."""
    by = role_in(found, step, principal)
    if by is None:
        raise Forbidden
    return Facts(by=by, today=today)


def draft(command: asks.DraftReorganisation, plan: ReorganisationPlan, facts: Facts) -> Reorganisation:
    """起草. Raises: Invalid, a text's length."""
    return Reorganisation(
        reorganisation_id=command.reorganisation_id,
        state=transition(None, Step.DRAFT, facts).target,
        title=fit_text(command.title, "title", _SHORTEST, _LONGEST),
        effective_on=_coming(command.effective_on, "effective_on", facts),
        plan=plan,
        undoes=command.undoes,
    )


def edit(found: Reorganisation, command: asks.EditReorganisation, facts: Facts) -> Reorganisation:
    """修改方案; with other places it undoes nothing. Raises: IllegalTransition, Invalid, a length."""
    return replace(
        found,
        undoes=found.undoes if _places_of(command.plan) == _places_of(found.plan) else None,
        state=transition(found.state, Step.EDIT, facts).target,
        title=fit_text(command.title, "title", _SHORTEST, _LONGEST),
        effective_on=_coming(command.effective_on, "effective_on", facts),
        plan=command.plan,
        consulted_until=None,
    )


def _places_of(plan: ReorganisationPlan) -> set[object]:
    return {*(each.code for each in plan.founded), *plan.moved, *plan.ended}


def consult(found: Reorganisation, until: date | None, facts: Facts) -> Reorganisation:
    """征求意见. Raises: IllegalTransition, Invalid."""
    state = transition(found.state, Step.CONSULT, facts).target
    until = _coming(until or facts.today + COMMENTS, "until", facts)
    if until > found.effective_on:
        raise Invalid("comments end by the effective day", field="until")
    return replace(found, state=state, consulted_until=until)


def approve(
    found: Reorganisation, command: asks.ApproveReorganisation, facts: Facts, *, new: Collection[str]
) -> Reorganisation:
    """批准; `new` communities have to elect. Raises: IllegalTransition, TooEarly, AnotherReorganisation."""
    facts = replace(facts, not_before=found.consulted_until or date.min, committees_missing=len(new))
    return replace(
        found,
        state=transition(found.state, Step.APPROVE, facts).target,
        document=fit_text(command.document, "document", _SHORTEST, _LONGEST),
        opinions=fit_text(command.opinions, "opinions", _SHORTEST, _LONGEST_OPINIONS),
        elections=tuple(ElectionRecord(community=each, body=body) for each in new for body in ElectedBody),
    )


def record_election(found: Reorganisation, command: asks.RecordElection, facts: Facts) -> Reorganisation:
    """登记选举, or correct it until the reorganisation is in force.

    Raises: IllegalTransition, NotFound, Conflict, Invalid, a text's length.
    """
    is_committee = command.body is ElectedBody.COMMITTEE
    missing = set(found.without(ElectedBody.COMMITTEE)) - ({command.community} if is_committee else set())
    row = transition(found.state, Step.RECORD_ELECTION, replace(facts, committees_missing=len(missing)))
    key = (command.community, command.body)
    before = next((each for each in found.elections if (each.community, each.body) == key), None)
    if before is None:
        raise NotFound
    if before.elected_on is not None and found.done is not None:
        raise Conflict(field="body")
    if not (found.consulted_until or date.min) <= command.elected_on <= facts.today:
        raise Invalid(field="elected_on")
    document = fit_text(command.document, "document", _SHORTEST, _LONGEST)
    held = replace(before, elected_on=command.elected_on, document=document)
    elections = tuple(held if each is before else each for each in found.elections)
    return replace(found, state=row.target, elections=elections, members=_members(found, command))


def _members(found: Reorganisation, command: asks.RecordElection) -> dict[UUID, str]:
    if bool(command.members) != (command.body is ElectedBody.COMMITTEE):
        raise Invalid(field="members")
    if not command.members:
        return found.members
    others = {key: code for key, code in found.members.items() if code != command.community}
    if others.keys() & set(command.members):
        raise Invalid(field="members")
    return others | dict.fromkeys(command.members, command.community)


def in_force(found: Reorganisation, done: Done) -> Reorganisation:
    """生效: each unit that has ended has a list of what it hands over."""
    handover = tuple(
        HandoverItem(place=each.community, heir=each.heir, kind=kind)
        for each in done.event.ended
        for kind in HandoverKind
    )
    return replace(found, state=State.IN_FORCE, in_force_on=done.event.on, done=done, handover=handover)


def sign_handover(
    found: Reorganisation, command: asks.SignHandover, facts: Facts, *, communities: Collection[str]
) -> Reorganisation:
    """登记交接, by the district or the staff of the heir. Raises: IllegalTransition, NotFound, Invalid."""
    transition(found.state, Step.SIGN_HANDOVER, facts)
    item = next(
        (each for each in found.handover if (each.place, each.kind) == (command.place, command.kind)), None
    )
    if item is None or (facts.by is not By.DISPATCHER and item.heir not in communities):
        raise NotFound
    if not (found.consulted_until or date.min) <= command.day <= facts.today:
        raise Invalid(field="day")
    signed = replace(
        item,
        giver=fit_text(command.giver, "giver", _SHORTEST, _LONGEST_NAME),
        taker=fit_text(command.taker, "taker", _SHORTEST, _LONGEST_NAME),
        day=command.day,
    )
    return replace(found, handover=tuple(signed if each is item else each for each in found.handover))


def settle(found: Reorganisation, facts: Facts) -> Reorganisation:
    """办结. Raises: IllegalTransition, HandoverOpen."""
    row = transition(found.state, Step.SETTLE, replace(facts, handover_open=found.handover_open))
    return replace(found, state=row.target)


def withdraw(found: Reorganisation, reason: str, facts: Facts) -> Reorganisation:
    """撤回. Raises: IllegalTransition, a text's length."""
    state = transition(found.state, Step.WITHDRAW, facts).target
    return replace(found, state=state, reason=fit_text(reason, "reason", _SHORTEST, _LONGEST))


def _coming(day: date, field: str, facts: Facts) -> date:
    if day < facts.today:
        raise Invalid("what exists can only change from today on", field=field)
    return day
