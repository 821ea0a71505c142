"""Writes years of generated cases into a cell's databases, with their orders and messages.

No time limit of the generated cases expires during a measurement, so no reminder is sent and no order is
offered again.
"""

from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager
from datetime import datetime
from itertools import islice
from random import Random
from typing import Any

import sqlalchemy as sa

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.working_calendar import Calendar
from services.dispatch.deadline.repository import Ledger
from services.dispatch.work_order.repository import Cases, EventCounts, Orders, Results
from services.governance.meeting.repository import Items
from services.intake.case.store.repository import CaseStore, Seals, Timeline, WaitStore
from services.intake.triage.training_program import learn_all
from services.notify.message.repository import Outgoing
from services.registry.places import reference_data
from tools.bench.generated.messages import build_agenda_item, iter_messages
from tools.bench.generated.orders import OrderRecords, build_order_records
from tools.bench.generated.reports import Reports
from tools.bench.generated.residents import Residents
from tools.bench.generated.timelines import CaseRecords, build_case_records

CASES = 100_000
_BATCH = 1000
# Sorting out the tables of a hundred thousand cases takes minutes on a busy machine.
_TIMEOUT_S = 3600.0
_INTAKE = "cases, case_words, case_timeline, case_wait, case_seal, case_salt, archive_head, current_case"
_NOTIFY, _GOVERNANCE = "message, case_circle", "agenda_item"
_DISPATCH = "work_order, work_order_part, work_order_case, work_order_result, work_order_told, deadline"

# The figures have a benchmark of their own, and would be counted in the background for minutes.
_COUNTED = sa.text("UPDATE figure_cursor SET below = CAST(CAST(pg_current_xact_id() AS text) AS bigint)")


def fill(
    url_of: Callable[[str], str], number: int, *, until: datetime, residents: Residents | None = None
) -> int:
    """Write a district's cases up to a time, in batches; return how many of them have a work order.

    `url_of` returns the URL of a service's database. With `residents`, the cases name them and their homes.
    """
    data, random, orders = reference_data.read(), Random(number), 0
    limits = {each.code: str(each.limit) for each in data.categories}
    calendar = Calendar.of(data.years)
    reports = iter(Reports(number, data, until=until))
    if residents is not None:
        reports = (residents.link_to_resident(case, random) for case in reports)
    with (
        _open_empty_database(url_of("intake"), "intake", _INTAKE) as intake,
        _open_empty_database(url_of("dispatch"), "dispatch", _DISPATCH) as dispatch,
        _open_empty_database(url_of("notify"), "notify", _NOTIFY) as notify,
        _open_empty_database(url_of("governance"), "governance", _GOVERNANCE) as governance,
    ):
        while batch := list(islice(reports, _BATCH)):
            lives = [build_case_records(case, calendar, random, now=until) for case in batch]
            cases = [life.case for life in lives]
            tasks = [
                build_order_records(case, limits[case.classification.category], random)
                for case in cases
                if case.classification.category
            ]
            handled = [task for task in tasks if task is not None]
            _save_in_transaction(intake, lives, _save_case)
            _save_in_transaction(dispatch, handled, _save_order)
            _save_in_transaction(notify, lives, _save_messages)
            _save_in_transaction(governance, lives, _save_agenda_item)
            orders += len(handled)
        _save_in_transaction(intake, [_COUNTED], lambda statement, uow: uow.connection.execute(statement))
        learn_all(intake)
    return orders


@contextmanager
def _open_empty_database(url: str, service: str, tables: str) -> Iterator[Database]:
    """Empty these tables of a service, and yield its database; update PostgreSQL's statistics afterwards."""
    database = Database(url, source=service, timeout_s=_TIMEOUT_S)
    with closing(database), database.autocommitting() as connection:
        connection.execute(sa.text(f"TRUNCATE {tables} CASCADE"))
        yield database
        connection.execute(sa.text(f"VACUUM (ANALYZE) {tables}"))


def _save_in_transaction(
    database: Database, records: list[Any], save: Callable[[Any, UnitOfWork], object]
) -> None:
    with database.writing(Context.for_system()) as uow:
        for record in records:
            save(record, uow)


def _save_case(life: CaseRecords, uow: UnitOfWork) -> None:
    uow.store(CaseStore).put(life.case.case_id, life.case)
    for entry in life.entries:
        uow.store(Timeline).append(entry)
    if life.wait is not None:
        uow.store(WaitStore).put(life.case.case_id, life.wait)
    if life.seal is not None:
        uow.store(Seals).append(life.seal)


def _save_messages(life: CaseRecords, uow: UnitOfWork) -> None:
    for message in iter_messages(life):
        uow.store(Outgoing).append(message)


def _save_agenda_item(life: CaseRecords, uow: UnitOfWork) -> None:
    if item := build_agenda_item(life):
        uow.store(Items).put(item.id, item)


def _save_order(task: OrderRecords, uow: UnitOfWork) -> None:
    uow.store(Orders).put(task.order.id, task.order)
    uow.store(Cases).put(task.memory.case_id, task.memory)
    uow.store(EventCounts).put(task.memory.case_id, task.order.emitted)
    uow.store(Ledger).append(task.deadline)
    if task.result is not None:
        uow.store(Results).put(task.result.id, task.result)
