"""A limit that a report missed before it was merged counts against its main case.

The figures count one matter once, and leave merged cases out. So the main case gets two timeline entries. The
first takes over the missed limit. The second records that this limit ended late, and restores the main case's
own limit. The verifier reads `lead`, `due_at` and `ended_at` from any step, and so comes to the same figures.
"""

from collections.abc import Iterable, Iterator
from datetime import datetime
from functools import partial, reduce
from typing import NamedTuple
from uuid import UUID

import sqlalchemy as sa

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from contracts.categories import Flag
from services.intake.case.lifecycle.advancing import Actor, Entry, Outcome, advance, chain_step
from services.intake.case.lifecycle.permissions import check_timer_step
from services.intake.case.model.case import Case
from services.intake.case.model.states import STILL_OPEN, By, State, Step
from services.intake.case.store import reads
from services.intake.case.store.repository import CaseStore, Timeline
from services.intake.case.store.saving import save
from services.intake.figures.tally import NO_PLACE, Tally

# No limit is missed during a suspension, so a suspended case takes one over once it is resumed.
_TAKING_OVER = STILL_OPEN - {State.SUSPENDED}
_COUNTED_APART = [Flag.COUNTED_AS_DISPUTE.value, Flag.COUNTED_AS_PETITION.value]
# The published times would tie a confidential report to the place of its main case. Disputes and petitions
# are not in the on-time rate.
_NOT_CARRIED = sa.text("""
WITH RECURSIVE members AS (
    SELECT c.case_id, c.master_id AS main_id FROM cases AS main JOIN cases AS c ON c.master_id = main.case_id
    WHERE main.closed_at IS NULL AND main.aside_at IS NULL AND main.state <> 'suspended'
    AND c.rescue_of IS NULL
    UNION ALL
    SELECT c.case_id, m.main_id FROM members AS m JOIN cases AS c ON c.master_id = m.case_id
)
SELECT DISTINCT ON (m.main_id) m.main_id, m.case_id
FROM members AS m JOIN figure_case AS f USING (case_id) JOIN figure_case AS main ON main.case_id = m.main_id
WHERE f.department IS NOT NULL AND :no_place NOT IN (f.grid, main.grid)
AND NOT (SELECT stated_traits -> 'flags' ?| :apart FROM cases WHERE case_id = m.case_id)
AND NOT coalesce(main.tally -> 'missed_by', '[]') @> (f.tally -> 'missed_by')
LIMIT 100
""")


class _Miss(NamedTuple):
    """A time limit that a department missed, and when its order ended."""

    department: str
    due_at: datetime
    ended_at: str


def carry_over_misses(database: Database) -> None:
    """Copy the limits that merged reports missed to their open main cases, once for each department."""
    with database.writing(Context.for_system()) as uow:
        found = uow.connection.execute(_NOT_CARRIED, {"no_place": NO_PLACE, "apart": _COUNTED_APART})
        late_report: dict[UUID, UUID] = {row.main_id: row.case_id for row in found}
        if not late_report:
            return
        for locked in uow.store(CaseStore).lock_unlocked(list(late_report)):
            main = locked
            entries = uow.store(Timeline).timeline_of(locked)
            own = reduce(Tally.with_entry, entries, _start_tally(entries[0]))
            for miss in _find_misses(reads.load_timeline(uow.connection, late_report[main.case_id])):
                if main.state in _TAKING_OVER and miss.department not in own.missed_by:
                    outcome = _record_miss(main, miss, own, now=uow.now)
                    save(outcome, uow)
                    main = outcome.case


def keep_late_answer(main: Case, uow: UnitOfWork) -> None:
    """Record that the previous cycle was answered late, so that a timely answer now does not hide it."""
    entries = uow.store(Timeline).timeline_of(main)
    earlier = [each for each in entries if each.cycle < main.work.cycle and not each.late]
    before, own = (reduce(Tally.with_entry, each, _start_tally(entries[0])) for each in (earlier, entries))
    is_late = before.answered and not before.answered_in_time and before.lead not in own.missed_by
    if is_late and before.lead and before.due_at and main.state in _TAKING_OVER:
        *_, answered_at = (each.detail["answered_at"] for each in earlier if "answered_at" in each.detail)
        save(_record_miss(main, _Miss(before.lead, before.due_at, answered_at), own, now=uow.now), uow)


def _start_tally(first: Entry) -> Tally:
    return Tally.start(first, community=NO_PLACE, grid=NO_PLACE)


def _find_misses(entries: Iterable[Entry]) -> Iterator[_Miss]:
    """Yield the first limit that each department missed."""
    tally: Tally | None = None
    for entry in entries:
        before = tally or _start_tally(entry)
        tally = before.with_entry(entry)
        if tally.missed_by != before.missed_by and before.due_at is not None:
            yield _Miss(tally.missed_by[-1], before.due_at, entry.detail["ended_at"])


def _record_miss(main: Case, miss: _Miss, own: Tally, *, now: datetime) -> Outcome:
    """Record a missed limit on a main case: one timeline entry takes the limit over, and one ends it late."""

    def record(case: Case, step: Step, detail: dict[str, str]) -> Outcome:
        return advance(case, check_timer_step(case, step, now), Actor(By.SYSTEM, now), detail=detail)

    ending = {"ended_at": miss.ended_at} | _build_limit_detail(own.lead, own.due_at)
    return chain_step(
        record(main, step=Step.TAKE_OVER_LIMIT, detail=_build_limit_detail(miss.department, miss.due_at)),
        partial(record, step=Step.KEEP_MISS, detail=ending),
    )


def _build_limit_detail(lead: str | None, due_at: datetime | None) -> dict[str, str]:
    return ({"counted_lead": lead} if lead else {}) | (
        {"counted_due_at": due_at.isoformat()} if due_at else {}
    )
