"""Logs that a page was opened, and lists who has looked at a household."""

from collections.abc import Collection
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data.engine import Database
from chassis.local_time import to_local_day
from chassis.principal import Principal
from contracts.registry.views.people import Revealable, RevealView
from services.registry import metrics
from services.registry.residents.people import reads
from services.registry.residents.people.facts import FACTS
from services.registry.residents.people.reasons import BUILDING_OPENED, HOUSEHOLD_OPENED, WATCH_ALARM

_MAX_READ, _MAX_SHOWN = 100, 20
# A page sends its requests at the same time, and they must not both find the log empty.
_LOCK = sa.text("SELECT pg_advisory_xact_lock(hashtextextended('page opened by ' || :by, 0))")
_LOG = sa.text("""
INSERT INTO reveal (person_id, revealed_to, fields, reason)
SELECT person_id, :by, CAST(:fields AS text[]), :reason FROM person p
WHERE person_id = ANY(:persons) AND CAST(person_id AS text) <> :by AND NOT EXISTS (
    SELECT FROM reveal seen WHERE seen.person_id = p.person_id AND revealed_to = :by AND reason = :reason
    AND fields = CAST(:fields AS text[]) AND at >= date_trunc('day', clock_timestamp(), 'Asia/Shanghai')
)
""")


def log_look(
    database: Database, principal: Principal, persons: Collection[UUID], *, is_building: bool
) -> None:
    """Log the caller's access to each person's data, once a day for each kind of page.

    A building's page shows no names. It is logged for all residents, or the log would show who needs care.
    """
    fields = [FACTS, "home_notes"] if is_building else [Revealable.NAME, FACTS, "home_notes"]
    reason = BUILDING_OPENED if is_building else HOUSEHOLD_OPENED
    params = {"by": principal.subject, "persons": list(persons), "fields": fields, "reason": reason}
    with database.engine.begin() as connection:
        connection.execute(_LOCK, {"by": principal.subject})
        is_new = connection.execute(_LOG, params).rowcount > 0
    if is_new:
        metrics.REVEALS.inc()


def list_looks(connection: Connection, persons: Collection[UUID]) -> tuple[RevealView, ...]:
    """Return the latest accesses to these persons' data, one for each reader, day and reason.

    Only the product's own reasons are listed. Any other was typed or names a case, and may give away a
    private matter.
    """
    found = (
        each
        for person_id in persons
        for each in reads.list_reveals(connection, person_id, limit=_MAX_READ, confidential=False)
        if each.stock_reason and each.reason != WATCH_ALARM
    )
    latest: dict[object, RevealView] = {}
    for each in sorted(found, key=lambda each: each.at, reverse=True):
        latest.setdefault((each.revealed_to, to_local_day(each.at), each.reason), each)
    return tuple(latest.values())[:_MAX_SHOWN]
