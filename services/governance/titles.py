"""The query for the titles of matters, which messages to users begin with."""

import sqlalchemy as sa

from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.processing.queries import answer
from contracts.governance.queries import GetMatterTitles
from contracts.governance.views.topics import MatterTitles

_TITLES = sa.text("""
SELECT id, title FROM (
    SELECT id, title FROM topic
    UNION ALL SELECT id, title FROM consultation
    UNION ALL SELECT id, title FROM small_hearing
    UNION ALL SELECT id, title FROM meeting
    UNION ALL SELECT id, title FROM assembly
    UNION ALL SELECT id, title FROM hearing WHERE noticed_at IS NOT NULL
    UNION ALL SELECT id, title FROM vote
    UNION ALL SELECT id, CASE WHEN length(text) > 40 THEN left(text, 40) || '…' ELSE text END
    FROM committee_task
) AS matter WHERE id = ANY(:ids)
""")


def get_matter_titles(database: Database, _principal: Principal, query: GetMatterTitles) -> MatterTitles:
    """Return the titles of the matters that exist. A task's title is the beginning of its text."""
    with database.reading() as connection:
        return MatterTitles(titles=dict(connection.execute(_TITLES, {"ids": list(query.ids)}).all()))


QUERIES = (answer(GetMatterTitles, get_matter_titles),)
