"""The query for the caller's own topics, opinions, objections and answers."""

import msgspec
import sqlalchemy as sa

from chassis.data.engine import Database
from chassis.data.sql import fetch_values
from chassis.principal import Principal
from chassis.processing.queries import answer
from contracts.governance.queries import ListOwnStatements
from contracts.governance.views.privacy import OwnStatement, OwnStatements
from services.governance.authority import require_account

_STATEMENTS = sa.text("""
SELECT 'topic' AS kind, id AS about, title, text, raised_at AS at FROM topic WHERE raised_by = :account
UNION ALL
SELECT 'opinion', h.id, h.title, each ->> 'text', CAST(each ->> 'recorded_at' AS timestamptz)
FROM hearing_registration r JOIN hearing h ON h.id = r.hearing_id, jsonb_array_elements(h.opinions) AS each
WHERE r.account_id = :account AND each ->> 'registration_id' = CAST(r.id AS text)
UNION ALL
SELECT 'objection', v.id, v.title, o.text, o.raised_at FROM objection o JOIN vote v ON v.id = o.vote_id
WHERE o.raised_by = :account AND NOT o.in_person
UNION ALL
SELECT 'objection', a.id, a.title, each ->> 'text', CAST(each ->> 'at' AS timestamptz)
FROM assembly a, jsonb_array_elements(a.objections) AS each WHERE each ->> 'by' = CAST(:account AS text)
UNION ALL
SELECT CASE WHEN at_door THEN 'door_answer' ELSE 'answer' END, c.id, c.title, c.options ->> a.option, a.at
FROM consultation_answer a JOIN consultation c ON c.id = a.consultation_id
WHERE a.option IS NOT NULL AND CASE WHEN at_door THEN EXISTS (
    SELECT FROM jsonb_to_recordset(CAST(:homes AS jsonb)) AS home (household text, since date, until date)
    WHERE home.household = a.household
    AND daterange(since, until) @> CAST(a.at AT TIME ZONE 'Asia/Shanghai' AS date)
) ELSE a.by = :account END
ORDER BY at DESC, about
""")


def list_own_statements(database: Database, principal: Principal, query: ListOwnStatements) -> OwnStatements:
    """Return the caller's topics, opinions, objections and answers to consultations. Raises: Forbidden."""
    params = {"account": require_account(principal), "homes": msgspec.json.encode(query.homes).decode()}
    with database.reading() as connection:
        return OwnStatements(items=tuple(fetch_values(connection, OwnStatement, _STATEMENTS, params)))


QUERIES = (answer(ListOwnStatements, list_own_statements),)
