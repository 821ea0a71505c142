"""Logs access to the data of many persons, with one log entry for all of them (ADR 0070)."""

from collections.abc import Iterable
from uuid import UUID

import sqlalchemy as sa

from chassis.data.unit_of_work import UnitOfWork
from services.registry import metrics

_LOG = sa.text("""
INSERT INTO list_reveal (revealed_to, fields, reason, person_ids)
SELECT :caller, CAST(:fields AS text[]), :reason, array_agg(person_id ORDER BY person_id) FROM (
    SELECT unnest(CAST(:ids AS uuid[])) AS person_id
    EXCEPT SELECT unnest(person_ids) FROM list_reveal
    WHERE revealed_to = :caller AND reason = :reason AND at > now() - interval '1 day'
) AS unlogged HAVING count(*) > 0
""")


def log_access(uow: UnitOfWork, person_ids: Iterable[UUID], *, fields: tuple[str, ...], reason: str) -> None:
    """Log that the caller saw these persons. Access is logged once per person, reason and day."""
    params = {"caller": uow.principal.subject, "fields": list(fields), "reason": reason, "ids": [*person_ids]}
    if uow.connection.execute(_LOG, params).rowcount:
        uow.after_commit(metrics.REVEALS.inc)
