"""`python -m demo.present FOLDER`: loads the sample data of today, while the demo is already in use."""

import sys
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from datetime import UTC, datetime
from functools import partial
from http import HTTPStatus
from pathlib import Path

from chassis.data.engine import Database
from demo.actors import Actors
from demo.http_client import RefusedError
from demo.life.schedule import TODAY
from demo.life.setting import Days
from demo.samples import messages
from demo.samples.journal import Journal
from demo.samples.sessions import PATIENCE_S, open_demo_users
from ops.cell import Cell
from ops.runtime import auto_replies
from ops.servers.servers import Servers
from services.intake.recurring.grouping_program import group_all
from services.registry.demo import OFFERED

# Few, so that a visitor's requests do not queue behind them.
_THREADS = 3


def main(folder: Path) -> None:
    """Load whatever the cell's journal lacks, and delete the journal. Raises: OperatorError, RefusedError."""
    cell = Cell(folder)
    with cell.locked("first-cases"):
        if not cell.present_journal.exists():
            return
        try:
            _load(cell, Journal(cell.present_journal))
        except RefusedError as error:
            # A visitor may have changed what it needs; it would be refused again.
            if error.status < HTTPStatus.INTERNAL_SERVER_ERROR:
                cell.present_journal.unlink()
            raise
        cell.present_journal.unlink()


def _load(cell: Cell, journal: Journal) -> None:
    opened_at = datetime.fromisoformat(auto_replies.get_marker(cell).read_text())
    with open_demo_users(cell) as users, ThreadPoolExecutor(_THREADS) as pool:
        work = [partial(_play_part, name, Actors(users), journal) for name in TODAY]
        work += [partial(messages.read_older, users, login, before=opened_at) for login in OFFERED]
        done = [pool.submit(each) for each in work]
        with closing(
            Database(Servers(cell).databases.url("intake"), pool_size=1, timeout_s=PATIENCE_S)
        ) as intake:
            # Intake would take a minute to find the recurring problems.
            group_all(intake)
        for each in done:
            each.result()


def _play_part(name: str, actors: Actors, journal: Journal) -> None:
    """Play a part of community life; if it was interrupted, with the same dates as before."""
    now = datetime.fromisoformat(journal.once(f"began:{name}", datetime.now(UTC).isoformat))
    journal.once(name, partial(TODAY[name], actors, Days(now)))


if __name__ == "__main__":
    main(Path(sys.argv[1]))
