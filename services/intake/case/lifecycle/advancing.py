"""Applies a step to a case: the new value, its timeline entry and its event. Pure."""

from collections.abc import Callable, Mapping
from datetime import datetime
from types import MappingProxyType
from typing import Any, NamedTuple, cast
from uuid import UUID

import msgspec
from msgspec import UNSET, UnsetType

from chassis.lifecycle import Row, Trigger
from contracts.envelope import Payload
from contracts.intake.events import (
    CaseCategoryCorrected,
    CaseClassified,
    CaseEvent,
    CaseReopened,
    CaseReworked,
)
from contracts.intake.views.cases import TimelineEntry
from contracts.intake.views.danger import DangerStatus
from contracts.vocabulary import Role
from services.intake.case.access.four_eyes import list_next_roles
from services.intake.case.model.case import Case, CaseId
from services.intake.case.model.seal import Seal
from services.intake.case.model.states import RECORDED_AS, By, State, Step
from services.offline import resolve_offline_time


class Entry(msgspec.Struct, frozen=True, kw_only=True):
    """One entry of a case's timeline; positions start at 1. `actor` is an account, for audits only."""

    case_id: CaseId
    position: int
    at: datetime
    kind: Trigger
    step: Step
    state: State
    cycle: int
    role: By
    actor: UUID | None
    late: bool
    detail: dict[str, str]

    def shown(self) -> TimelineEntry:
        """Return the entry without the acting account, which is the form that is displayed and sealed."""
        return TimelineEntry(
            position=self.position,
            at=self.at,
            kind=self.kind,
            step=self.step,
            state=self.state,
            cycle=self.cycle,
            role=self.role,
            late=self.late,
            detail=self.detail,
        )


class Outcome(NamedTuple):
    """The result of a step: the new case, its events and its timeline entries.

    `waited_s` is the time that the case spent in its previous state.
    """

    case: Case
    events: tuple[CaseEvent, ...]
    entries: tuple[Entry, ...]
    waited_s: float = 0.0
    seal: Seal | None = None


class Actor(NamedTuple):
    """The role, account and time of a step. An anonymous report has no `account`.

    For a step taken offline, `done_at` is when it was taken and `received_at` when it reached the server.
    `roles` are all the roles of the account.
    """

    by: By
    now: datetime
    account: UUID | None = None
    done_at: datetime | None = None
    received_at: datetime | None = None
    roles: frozenset[str] = frozenset()

    def after(self, case: Case) -> Actor:
        """Return a copy of the actor whose time is no earlier than the case's last timeline entry.

        A transaction that waited for the case's lock may have begun before that entry was written. Without
        this adjustment, the times in the timeline would be out of order.
        """
        return self._replace(now=max(self.now, case.updated_at))

    def since(self, done_at: datetime | UnsetType | None, case: Case) -> Actor:
        """Return a copy of the actor backdated to `done_at`, if the case had its present state at `done_at`.

        The time never precedes the last timeline entry, which may be a reminder sent in the meantime.
        """
        at = resolve_offline_time(done_at, after=case.state_since, now=self.now)
        if at is None:
            return self
        return self._replace(now=max(at, case.updated_at), done_at=at, received_at=self.now)


Values = Mapping[str, object]
_NOTHING: Mapping[str, Any] = MappingProxyType({})


def advance(
    case: Case,
    row: Row[State, Step, By, Any],
    actor: Actor,
    *,
    changes: Values = _NOTHING,
    detail: Mapping[str, str] = _NOTHING,
    event_fields: Values = _NOTHING,
) -> Outcome:
    """Apply a row of the life-cycle table, with `changes` to the case's fields.

    The timeline entry gets `detail`, and the event gets `event_fields` beside those common to all events.
    """
    actor = actor.after(case)
    left = case.state is not row.target
    updated = case.with_changes(
        **changes,
        state=row.target,
        state_since=actor.now if left else case.state_since,
        updated_at=actor.now,
        version=case.version + 1,
        emitted=case.emitted + (row.emits is not None),
    )
    for effect in row.effects:
        updated = effect(case, updated)
    step = RECORDED_AS.get(row.step, row.step)
    entry = _build_entry(updated, actor, kind=row.kind, step=step, detail=dict(detail))
    # Other services learn of a step taken offline when it arrives, and their time limits start then.
    event_time = actor.received_at or actor.now
    events = () if row.emits is None else (build_event(row.emits, updated, event_time, event_fields),)
    return Outcome(updated, events, (entry,), (actor.now - case.state_since).total_seconds())


def record_late_fact(
    case: Case, actor: Actor, *, kind: Trigger, step: Step, detail: dict[str, str]
) -> Outcome:
    """Add a timeline entry for a fact that arrived too late to affect the case."""
    actor = actor.after(case)
    updated = case.with_changes(updated_at=actor.now, version=case.version + 1)
    return Outcome(
        updated, (), (_build_entry(updated, actor, kind=kind, step=step, detail=detail, late=True),)
    )


def chain_step(first: Outcome, then: Callable[[Case], Outcome]) -> Outcome:
    """Apply a second step to the outcome of the first, and combine both outcomes."""
    second = then(first.case)
    return second._replace(
        events=first.events + second.events,
        entries=first.entries + second.entries,
        waited_s=first.waited_s,
    )


def describe_limit_end(case: Case, now: datetime) -> dict[str, str]:
    """Return a timeline detail with the time at which a department's limit ends, if one is running."""
    return {} if case.work.due_at is None else {"ended_at": now.isoformat()}


def start_next_cycle(case: Case) -> dict[str, object]:
    """Return the field changes that start the case's next cycle."""
    return {
        "cycle": case.work.cycle + 1,
        "order_id": None,
        "handler_id": None,
        "attempts": (),
        "time_claim": None,
        "due_at": None,
        "due_provisional": False,
    }


def _build_entry(
    case: Case, actor: Actor, *, kind: Trigger, step: Step, detail: dict[str, str], late: bool = False
) -> Entry:
    """Build the timeline entry for a step; an offline step also records both of its times."""
    if actor.done_at is not None and actor.received_at is not None:
        times = {"done_at": actor.done_at, "received_at": actor.received_at}
        detail = detail | {name: at.isoformat() for name, at in times.items()}
    return Entry(
        case_id=case.case_id,
        position=case.version,
        at=actor.now,
        kind=kind,
        step=step,
        state=case.state,
        cycle=case.work.cycle,
        role=case.acting(actor.by),
        actor=actor.account,
        late=late,
        detail=detail,
    )


def build_event(emits: type[Payload], case: Case, at: datetime, event_fields: Values) -> CaseEvent:
    """Build an event from the fields common to all case events and its own `event_fields`."""
    make = cast("Callable[..., CaseEvent]", emits)
    if hasattr(emits, "danger_kind") and case.danger.is_active and not case.confidential:
        event_fields = {**event_fields, "danger_kind": case.current_alarm.kind or UNSET}
    if hasattr(emits, "next_roles"):
        event_fields = {**event_fields, "next_roles": tuple(map(Role, list_next_roles(case)))}
    if case.work.city_due_at and issubclass(emits, CaseClassified | CaseReworked | CaseReopened):
        event_fields = {**event_fields, "city_due_at": case.work.city_due_at}
    # A repair that goes out while its danger is only suspected is ordinary work for its department.
    is_routine = case.danger.status is DangerStatus.SUSPECTED and issubclass(
        emits, CaseClassified | CaseCategoryCorrected
    )
    is_danger = case.danger.is_active and not is_routine
    return make(
        case_id=case.case_id,
        number=case.number,
        community=case.place.community,
        grid=case.place.grid,
        category=case.classification.category,
        kind=case.classification.kind,
        urgency=case.classification.urgency,
        cycle=case.work.cycle,
        reporter_id=case.report.reporter_id,
        submitter_id=case.report.submitter_id or UNSET,
        at=at,
        danger=is_danger,
        possible=(is_danger and not case.certain) or UNSET,
        place_unconfirmed=case.is_place_unconfirmed or UNSET,
        watch_alarm=case.is_watch_alarm or UNSET,
        restriction=case.restriction,
        meaning=UNSET if case.traits.meaning == 1 else case.traits.meaning,
        building=UNSET if case.confidential else case.place.building or UNSET,
        written=case.is_written or UNSET,
        **event_fields,
    )
