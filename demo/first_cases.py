"""`python -m demo.first_cases FOLDER`: loads the sample data of a new demo cell, or what is left of it."""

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
from contracts.naming import department_queue
from contracts.topology import department_user
from demo.http_client import RefusedError
from demo.life.schedule import life_before, life_today
from demo.plans.last_days import last_days
from demo.samples import hotline, messages
from demo.samples.journal import Journal
from demo.samples.sessions import PATIENCE_S, demo_users
from demo.samples.steps import TurnTaker
from demo.users import Users
from ops.admin import clock as cell_clock
from ops.cell import Cell
from ops.department_list import DepartmentList
from ops.runtime import auto_replies
from ops.servers.servers import Servers
from services.registry.demo import OFFERED
from services.registry.places import reference_data

_THREADS = 8
# Every request has been answered before the clock moves, so a short look at the queues is enough.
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
            # An interrupted version 0.2 has left an empty file, and data that cannot be continued.
            if cell.samples_journal.stat().st_size:
                _load(cell, Journal(cell.samples_journal))
        except RefusedError as error:
            if error.status < HTTPStatus.INTERNAL_SERVER_ERROR:
                # It would be refused again, and the cell would never open.
                _open(cell)
            raise
        _open(cell)


def _open(cell: Cell) -> None:
    cell_clock.of(cell).reset(backwards=True, within_s=PATIENCE_S)
    auto_replies.enable(cell)
    cell.samples_journal.unlink()


def _load(cell: Cell, journal: Journal) -> None:
    now = datetime.fromisoformat(journal.once("now", datetime.now(UTC).isoformat))
    clock, between_cases = cell_clock.of(cell), cell_clock.of(cell)
    with (
        demo_users(cell) as users,
        clock.connected(pause_s=_PAUSE_S, ignored=_NOT_AWAITED),
        between_cases.connected(pause_s=_PAUSE_S, ignored=_NOT_AWAITED_BETWEEN_CASES),
        ThreadPoolExecutor(_THREADS) as pool,
    ):
        grouping = pool.submit(_import_grouping)
        life, before = life_before(now, users), None
        for at, work in sorted(_schedule(now, life, users, journal).items()):
            moved = clock if before is None or before in life or at in life else between_cases
            journal.once(at.isoformat(), partial(_play, moved, at, work, pool, journal))
            before = at
        clock.reset(backwards=True, within_s=PATIENCE_S)
        life_today(now, users)
        journal.once("hotline", partial(hotline.add, users, now))
        with closing(
            Database(Servers(cell).databases.url("intake"), pool_size=1, timeout_s=PATIENCE_S)
        ) as intake:
            # Intake would take a minute to find the recurring problems.
            grouping.result()(intake)
        list(pool.map(lambda login: messages.read_older(users.client, users.token(login)), OFFERED))
        list(pool.map(partial(_empty_queue, cell), DepartmentList(cell).codes()))


def _schedule(
    now: datetime, life: dict[datetime, Work], users: Users, journal: Journal
) -> dict[datetime, Work]:
    """Return the work for each time of the cell clock, `life` included; all of it is idempotent."""
    schedule: dict[datetime, Work] = defaultdict(list, {at: list(work) for at, work in life.items()})
    for turn in last_days(now, reference_data.read()):
        schedule[turn.at].append(TurnTaker(turn, users, journal).take)
    return schedule


def _play(clock: cell_clock.CellClock, at: datetime, work: Work, pool: Executor, journal: Journal) -> None:
    clock.set(at + journal.begin_attempt(at.isoformat()) * _ATTEMPT, backwards=True, within_s=PATIENCE_S)
    list(pool.map(lambda each: each(), work))


def _import_grouping() -> Callable[[Database], None]:
    from services.intake.recurring.grouping_program import group_all  # noqa: PLC0415 - takes seconds

    return group_all


def _empty_queue(cell: Cell, department: str) -> None:
    """Drop the messages about the sample orders, so that a department's program begins with new ones."""
    with connect(Servers(cell).broker.url(department_user(department))) as bus:
        bus.channel().queue_purge(department_queue(department))


if __name__ == "__main__":
    main(Path(sys.argv[1]))
