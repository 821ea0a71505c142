"""Reconstructs the state that cases had at an earlier moment, from their timelines."""

from collections.abc import Iterable
from datetime import datetime
from itertools import takewhile
from typing import NamedTuple
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data.sql import execute_unprepared
from services.intake.case.model.states import DUE_BY_DEPARTMENT, STILL_OPEN, State, Step
from services.intake.reference.regrouping import COUNTED_COMMUNITY, WITH_HOMES, load_regrouping

# Whatever was reported, closed or open in the period: it is open still, or has ended since the period began.
_CONCERNED = sa.text(f"""
SELECT case_id, number, {COUNTED_COMMUNITY}, category, reported_at, CAST(array_to_json(ARRAY(
    SELECT json_build_array(at, step, state, detail)
    FROM case_timeline AS entry WHERE entry.case_id = cases.case_id AND NOT late ORDER BY position
)) AS text) FROM cases {WITH_HOMES} WHERE case_id IN (
    SELECT case_id FROM cases WHERE closed_at IS NULL AND aside_at IS NULL AND reported_at < :until
    UNION SELECT case_id FROM cases WHERE closed_at >= :since AND reported_at < :until
    UNION SELECT case_id FROM cases WHERE aside_at >= :since AND reported_at < :until
)
""")  # noqa: S608
_ENDINGS = frozenset({Step.ORDER_RETURNED, Step.ORDER_RECALLED})
_RUNNING = frozenset(DUE_BY_DEPARTMENT)
_WITH_A_DEPARTMENT = _RUNNING | {State.SUSPENDED}


class Change(msgspec.Struct, frozen=True, array_like=True, gc=False):
    """The fields of a timeline entry that affect a case's standing."""

    at: datetime
    step: Step
    state: State
    detail: dict[str, str]


_CHANGES = msgspec.json.Decoder(list[Change])


class Standing(msgspec.Struct, frozen=True, gc=False):
    """A case's state, lead and running due time at some moment. `closed_at` is None unless it was closed."""

    state: State = State.REPORTED
    lead: str | None = None
    due_at: datetime | None = None
    closed_at: datetime | None = None

    def apply(self, entry: Change) -> Standing:
        """Return the standing after the next entry of the timeline."""
        named = "department" if entry.step is Step.ORDER_OFFERED else "lead"
        closed_at = None if entry.state in STILL_OPEN else self.closed_at
        return Standing(
            state=entry.state,
            lead=entry.detail.get(named) or self.lead,
            due_at=self._compute_due_at(entry),
            closed_at=closed_at or (entry.at if entry.state is State.CLOSED else None),
        )

    def is_late(self, at: datetime) -> bool:
        """Return whether the case is open and past its due time."""
        return self.state in STILL_OPEN and self.due_at is not None and self.due_at < at

    def _compute_due_at(self, entry: Change) -> datetime | None:
        """Return the due time that is running after an entry, if any."""
        # While a case counts for a department, only the department's own due time makes it late.
        is_foreign = entry.step is Step.REMIND and entry.state in _WITH_A_DEPARTMENT
        if "due_at" in entry.detail and not is_foreign:
            return datetime.fromisoformat(entry.detail["due_at"])
        goes_on = entry.state is self.state or (entry.state in _RUNNING and self.state in _RUNNING)
        return self.due_at if goes_on and entry.step not in _ENDINGS else None


class PastCase(NamedTuple):
    """A case, and where it stood at the end of a period."""

    case_id: UUID
    number: str
    community: str
    category: str | None
    reported_at: datetime
    standing: Standing


def compute_standing(life: Iterable[Change], at: datetime) -> Standing:
    """Return where a case stood just before `at`. Pure.

    The due time of a waiting state is read from the state's reminders, even if they were sent after `at`.
    """
    standing = Standing()
    for entry in takewhile(lambda each: each.at < at or each.step is Step.REMIND, life):
        standing = standing.apply(entry)
    return standing


def load_cases_of_period(connection: Connection, *, since: datetime, until: datetime) -> list[PastCase]:
    """Return the cases that were open at some time of a period, as they stood at its end."""
    params = {"since": since, "until": until, **load_regrouping(connection).params}
    rows = execute_unprepared(connection, _CONCERNED, params)
    return [
        PastCase._make((*case, compute_standing(changes, until)))
        for *case, life in rows
        if (changes := _CHANGES.decode(life))
    ]
