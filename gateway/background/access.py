"""Keeps the access record up to date, which restores need; see `chassis.crypto.access_record`."""

from datetime import UTC, datetime

from contracts.intake.erasure_queries import ListLaterMarks
from contracts.registry.queries.privacy import RecordAccess
from gateway.app_services import Rpc
from gateway.auth.repository import SqlSessions
from gateway.background.eraser import ask_as_system


def record_access(sessions: SqlSessions, rpc: Rpc) -> None:
    """Have registry update the access record, by which a restore withdraws access that has ended.

    This sends the valid tokens and the cases that were marked confidential later; registry adds the accounts.
    """
    at = datetime.now(UTC)
    marks = ask_as_system(rpc, ListLaterMarks())
    ask_as_system(rpc, RecordAccess(at=at, tokens=tuple(sessions.list_grants()), marks=marks))
