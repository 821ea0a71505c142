"""The counts of visits and kept commitments in a community's report."""

from datetime import timedelta

import sqlalchemy as sa

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.local_time import get_day_start
from chassis.principal import Principal
from chassis.refusal import Forbidden
from contracts.registry.queries.rounds import GetCareCounts
from contracts.registry.views.community import CareCounts
from contracts.vocabulary import Role

# As `contracts/retention.py` keeps the records behind each count.
_KEPT_DAYS = {"visits": 730, "promises": 730, "errands": 365, "help": 730}
_COUNTS = sa.text("""
SELECT (
        SELECT count(*) FROM diary_entry WHERE community = ANY(:communities) AND met IN ('spoke', 'phoned')
        AND withdrawn_at IS NULL AND at >= :begin AND at < :end
    ) AS visits,
    count(*) FILTER (WHERE kind = 'promise') AS promises,
    count(*) FILTER (WHERE kind = 'errand') AS errands,
    count(*) FILTER (WHERE kind = 'help') AS help
FROM commitment
WHERE community = ANY(:communities) AND state = 'kept' AND ended_at >= :begin AND ended_at < :end
""")


def get_care_counts(database: Database, principal: Principal, query: GetCareCounts) -> CareCounts:
    """Return a period's numbers of visits and kept commitments, with those of the predecessors.

    A number is None if its records are not retained for the whole period.
    Raises: Forbidden.
    """
    if not principal.has(Role.CLERK, Role.COMMITTEE) or query.code not in principal.communities:
        raise Forbidden
    begin, end = get_day_start(query.since), get_day_start(query.until)
    with database.reading() as connection:
        age = cell_now(connection) - begin
        params = {"communities": principal.list_with_predecessors(query.code), "begin": begin, "end": end}
        found = connection.execute(_COUNTS, params).mappings().one()
    return CareCounts(
        **{name: found[name] if age <= timedelta(days=days) else None for name, days in _KEPT_DAYS.items()}
    )
