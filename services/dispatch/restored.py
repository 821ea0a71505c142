"""Resends every department's open orders after a restore.

Usage: `python -m services.dispatch.restored CODE …`. A restore loses the messages on the departments' queues.
Each department is notified of it and then receives its open orders, as after reconciling 对账. Running this
again only sends duplicates.
"""

import argparse
import sys
from collections.abc import Sequence
from datetime import datetime

import structlog

from chassis import log as logs
from chassis.config import Settings
from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from contracts.department import CellRestored
from services.dispatch.work_order.decision import offer_message
from services.dispatch.work_order.persistence import to_department
from services.dispatch.work_order.repository import Orders

SOURCE = "dispatch"


def notify_departments(
    database: Database, departments: Sequence[str], *, known_until: datetime | None
) -> int:
    """Notify each department of the restore and resend its open orders; return how many orders."""
    context = Context.for_system()
    orders = 0
    for department in departments:
        with database.writing(context) as uow:
            _send_restore_notice(department, known_until, uow)
            orders += _resend_open_orders(department, uow)
    return orders


def _send_restore_notice(department: str, known_until: datetime | None, uow: UnitOfWork) -> None:
    restored = CellRestored(epoch=uow.epoch, restored_at=uow.now, known_until=known_until)
    uow.outbox.to_department(
        restored, department=department, subject=department, sequence=1, ordering_key=department
    )


def _resend_open_orders(department: str, uow: UnitOfWork) -> int:
    orders = uow.store(Orders).open_to(department)
    for order in orders:
        to_department(offer_message(order, department), order, uow)
    return len(orders)


def main(arguments: Sequence[str]) -> int:
    """Notify the departments named on the command line; return the exit code."""
    parser = argparse.ArgumentParser(prog="python -m services.dispatch.restored")
    parser.add_argument("--known-until", type=datetime.fromisoformat)
    parser.add_argument("departments", nargs="*")
    options = parser.parse_args(arguments)
    settings = Settings.from_env()
    logs.configure(settings.log_level, service=SOURCE)
    database = Database(settings.database_url, source=SOURCE)
    try:
        orders = notify_departments(database, options.departments, known_until=options.known_until)
    finally:
        database.close()
    structlog.get_logger().info("dispatch.restored", departments=len(options.departments), orders=orders)
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
