"""The query for the caller's own topics, opinions and objections."""

from chassis.data import direct
from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.processing.queries import answer
from contracts.governance.queries import ListOwnStatements
from contracts.governance.views.privacy import OwnStatement, OwnStatements
from services.governance.authority import account_of

_STATEMENTS = """
SELECT 'topic' AS kind, id AS about, title, text, raised_at AS at FROM topic WHERE raised_by = %(account)s
UNION ALL
SELECT 'opinion', h.id, h.title, each ->> 'text', CAST(each ->> 'recorded_at' AS timestamptz)
FROM hearing_registration r JOIN hearing h ON h.id = r.hearing_id, jsonb_array_elements(h.opinions) AS each
WHERE r.account_id = %(account)s AND each ->> 'registration_id' = CAST(r.id AS text)
UNION ALL
SELECT 'objection', v.id, v.title, o.text, o.raised_at FROM objection o JOIN vote v ON v.id = o.vote_id
WHERE o.raised_by = %(account)s
UNION ALL
SELECT 'objection', a.id, a.title, each ->> 'text', CAST(each ->> 'at' AS timestamptz)
FROM assembly a, jsonb_array_elements(a.objections) AS each WHERE each ->> 'by' = CAST(%(account)s AS text)
ORDER BY at DESC, about
"""


def own_statements(database: Database, principal: Principal, _query: ListOwnStatements) -> OwnStatements:
    """Return the caller's topics, opinions at hearings and objections. Raises: Forbidden."""
    given = {"account": account_of(principal)}
    with database.reading() as connection:
        return OwnStatements(items=tuple(direct.values(connection, OwnStatement, _STATEMENTS, given)))


QUERIES = (answer(ListOwnStatements, own_statements),)
