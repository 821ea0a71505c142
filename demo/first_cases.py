"""`python -m demo.first_cases FOLDER`: loads the past of a new demo cell, or what is left of it.

The cell clock is set back meanwhile, so browsers have to wait. What needs no past date is left to
`demo.present`.
"""

import sys
from collections import defaultdict
from collections.abc import Callable
from concurrent.futures import Executor, ThreadPoolExecutor
from contextlib import closing
from datetime import UTC, datetime, timedelta
from functools import partial
from http import HTTPStatus
from pathlib import Path

from chassis.bus.connection import connect
from chassis.data.engine import Database
from chassis.working_calendar import Calendar
from contracts.naming import name_department_queue
from contracts.topology import name_department_user
from demo.http_client import RefusedError
from demo.life.schedule import grant_this_year, plan_life
from demo.pictures import SIZE
from demo.plans.history import plan_history
from demo.plans.last_days import plan_last_days
from demo.plans.moments import Moments
from demo.samples import hotline
from demo.samples.journal import Journal
from demo.samples.sessions import PATIENCE_S, open_demo_users
from demo.samples.steps import TurnTaker
from demo.users import Users
from ops.admin import clock as cell_clock
from ops.cell import Cell
from ops.department_list import DepartmentList
from ops.files import replace_private
from ops.runtime import auto_replies
from ops.servers.servers import Servers
from services.registry.places import reference_data

_THREADS = 16
# Every request has been answered before the clock moves, so a short look at the databases is enough.
_PAUSE_S = 0.02
# It collects events before it handles them, and dates its messages by the events.
_NOT_AWAITED = ("notify",)
# Governance collects events too. Of a sample case it only notes that it exists, so it is awaited only before
# and after community life.
_NOT_AWAITED_BETWEEN_CASES = (*_NOT_AWAITED, "governance")
# Repeated work begins this much later, so that the clock is not behind what was stored before a kill.
_ATTEMPT = timedelta(minutes=2)
Work = list[Callable[[], None]]


def main(folder: Path) -> None:
    """Load whatever the cell's journal lacks, and delete the journal. Raises: OperatorError, RefusedError."""
    cell = Cell(folder)
    # The loader of a killed `up` may still be running.
    with cell.locked("first-cases"):
        if not cell.samples_journal.exists():
            return
        try:
            _load(cell, Journal(cell.samples_journal))
        except RefusedError as error:
            if error.status < HTTPStatus.INTERNAL_SERVER_ERROR:
                # It would be refused again, and the cell would never open.
                _open_for_visitors(cell)
            raise
        _open_for_visitors(cell)


def _open_for_visitors(cell: Cell) -> None:
    """Return to real time, turn on the automatic replies, and let the waiting browsers in."""
    cell_clock.open_clock(cell).reset(backwards=True, within_s=PATIENCE_S)
    auto_replies.enable(cell)
    cell.samples_journal.unlink()


def _load(cell: Cell, journal: Journal) -> None:
    now = datetime.fromisoformat(journal.once("began", datetime.now(UTC).isoformat))
    servers = Servers(cell)
    clock, between_cases = cell_clock.open_clock(cell), cell_clock.open_clock(cell)
    with (
        open_demo_users(cell) as users,
        # Few of the drawn cases are ever opened, and small photos cost a quarter.
        open_demo_users(cell, SIZE) as others,
        clock.connected(pause_s=_PAUSE_S, ignored=_NOT_AWAITED, events_only=True),
        between_cases.connected(pause_s=_PAUSE_S, ignored=_NOT_AWAITED_BETWEEN_CASES, events_only=True),
        closing(Database(servers.databases.url("dispatch"), pool_size=2, timeout_s=PATIENCE_S)) as dispatch,
        ThreadPoolExecutor(_THREADS) as pool,
    ):
        life, cases, before = plan_life(now, users), _plan_cases(now, users, others, journal, dispatch), None
        for at in sorted(life.keys() | cases.keys()):
            moved = clock if before is None or before in life or at in life else between_cases
            work = [*life.get(at, ()), *cases.get(at, ())]
            journal.once(at.isoformat(), partial(_play, moved, at, work, pool, journal))
            before = at
        clock.reset(backwards=True, within_s=PATIENCE_S)
        grant_this_year(now, users)
        journal.once("hotline", partial(hotline.add, users, now))
        list(pool.map(partial(_empty_queue, servers), DepartmentList(cell).codes()))
    replace_private(cell.present_journal, "{}")


def _plan_cases(
    now: datetime, users: Users, others: Users, journal: Journal, dispatch: Database
) -> dict[datetime, Work]:
    """Return the steps of the cases for each time of the cell clock; all of them are idempotent."""
    data, schedule = reference_data.read(), defaultdict[datetime, Work](list)
    moments = Moments.before(now, Calendar.of(data.years))
    for plan, actors in ((plan_last_days, users), (plan_history, others)):
        for turn in plan(moments, data):
            schedule[turn.at].append(TurnTaker(turn, actors, journal, dispatch).take)
    return schedule


def _play(clock: cell_clock.CellClock, at: datetime, work: Work, pool: Executor, journal: Journal) -> None:
    clock.set(at + journal.begin_attempt(at.isoformat()) * _ATTEMPT, backwards=True, within_s=PATIENCE_S)
    list(pool.map(lambda each: each(), work))


def _empty_queue(servers: Servers, department: str) -> None:
    """Drop the messages about the sample orders, so that a department's program begins with new ones."""
    with connect(servers.broker.url(name_department_user(department))) as bus:
        bus.channel().queue_purge(name_department_queue(department))


if __name__ == "__main__":
    main(Path(sys.argv[1]))
