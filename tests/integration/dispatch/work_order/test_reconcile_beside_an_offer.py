"""A department may drop the offers before the answer to its reconcile, so each must come again after it."""

from collections.abc import Callable
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import closing
from typing import Any

import pytest

from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from contracts.department import Reconcile
from services.dispatch.work_order.repository import Orders
from tests.integration.dispatch.district import ORDER, hear, reply
from tests.support.messages import data_of, rows, sent
from tests.support.waiting import looks
from tests.unit.dispatch.builders import LEAD, classified, said

WAITING = "SELECT 1 FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'"


def interleave(
    database: Database,
    monkeypatch: pytest.MonkeyPatch,
    first: Callable[[], None],
    second: Callable[[], None],
    *,
    after: tuple[type, str],
) -> None:
    """Pause `first` after a method, until `second` has ended or waits for it."""
    method = getattr(*after)
    started: list[Future[None]] = []
    url = database.engine.url.render_as_string(hide_password=False)
    with ThreadPoolExecutor(1) as pool, closing(Database(url, pool_size=1)) as watching:

        def pausing(*arguments: Any) -> Any:
            result = method(*arguments)
            monkeypatch.undo()
            started.append(pool.submit(second))
            assert any(started[0].done() or rows(watching, WAITING) for _ in looks(5, every_s=0.01))
            return result

        monkeypatch.setattr(*after, pausing)
        first()
        started[0].result()


def offered_after_the_answer(database: Database) -> list[str]:
    queue = [data_of(event) for event in sent(database, to=LEAD)]
    (answer,) = (position for position, data in enumerate(queue) if data["state"] == "reconciled")
    return [data["order_id"] for data in queue[answer + 1 :]]


def test_an_order_made_once_the_open_ones_are_read_follows_the_answer(
    database: Database, monkeypatch: pytest.MonkeyPatch
) -> None:
    interleave(
        database,
        monkeypatch,
        lambda: reply(database, said(Reconcile())),
        lambda: hear(database, classified()),
        after=(Orders, "open_to"),
    )
    assert offered_after_the_answer(database) == [str(ORDER)]


def test_an_order_written_but_not_yet_committed_follows_the_answer(
    database: Database, monkeypatch: pytest.MonkeyPatch
) -> None:
    interleave(
        database,
        monkeypatch,
        lambda: hear(database, classified()),
        lambda: reply(database, said(Reconcile())),
        after=(UnitOfWork, "flush"),
    )
    assert offered_after_the_answer(database) == [str(ORDER)]
