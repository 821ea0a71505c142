"""Finds who shares a household among the people of an election (居委会组织法 2026, articles 8 and 15)."""

from collections.abc import Collection
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.context import Context
from chassis.data.engine import Database
from chassis.processing.queries import answer_in_context
from contracts.registry.queries.electors import FindHousemates
from contracts.registry.views.electors import Housemates
from contracts.registry.views.people import Relation
from services.registry.committees.reads import load_names
from services.registry.committees.repository import Committees
from services.registry.residents.electors.committee import require_organiser
from services.registry.residents.electors.looks import log_access
from services.registry.residents.electors.repository import list_open_committees

_REASON = "选举中核对近亲属回避 checking for close relatives in an election"
# Earlier homes count too: a move ends no kinship, and entering one must not hide it.
_SHARED = sa.text("""
WITH stay AS (
    SELECT person_id, household, relation, daterange(valid_from, valid_to) AS days
    FROM residence WHERE person_id = ANY(:others)
)
SELECT a.person_id, b.person_id, a.relation, b.relation
FROM stay a JOIN stay b ON b.household = a.household AND b.person_id <> a.person_id AND b.days && a.days
WHERE a.person_id = ANY(:persons) ORDER BY 1, 2
""")
# The relations to the head that make two people spouses, parent and child, siblings, or grandparent and
# grandchild (民法典, article 1045).
_CLOSE = frozenset(
    frozenset(each)
    for each in (
        *((Relation.HEAD, other) for other in Relation if other not in {Relation.HEAD, Relation.OTHER}),
        (Relation.SPOUSE, Relation.CHILD),
        (Relation.SPOUSE, Relation.GRANDCHILD),
        (Relation.CHILD, Relation.CHILD),
        (Relation.CHILD, Relation.PARENT),
        (Relation.PARENT, Relation.PARENT),
        (Relation.PARENT, Relation.SIBLING),
        (Relation.SIBLING, Relation.SIBLING),
        (Relation.SIBLING, Relation.GRANDPARENT),
    )
)


def find_housemates(database: Database, context: Context, query: FindHousemates) -> tuple[Housemates, ...]:
    """Return the living housemates of each person asked about, as pairs. Raises: Forbidden."""
    with database.writing(context) as uow:
        connection, community = uow.connection, query.community
        require_organiser(uow.principal, community, list_open_committees(connection, community))
        sitting = _list_sitting(connection, community) if query.with_committee else set()
        pairs = _find_pairs(connection, query.person_ids, {*query.person_ids, *query.others, *sitting})
        names = load_names(connection, {each for pair in pairs for each in pair})
        log_access(uow, names, fields=("household", "name"), reason=_REASON)
    return tuple(
        Housemates(
            person_id=one,
            name=names[one],
            housemate_id=other,
            housemate_name=names[other],
            are_relatives=are_relatives,
            is_on_committee=other in sitting,
        )
        for (one, other), are_relatives in pairs.items()
        if one in names and other in names
    )


def _list_sitting(connection: Connection, community: str) -> set[UUID]:
    found = Committees.find(connection, [community]).values()
    return {holder.person_id for each in found for _, holder in each.iter_posts()}


def _find_pairs(
    connection: Connection, persons: Collection[UUID], others: Collection[UUID]
) -> dict[tuple[UUID, UUID], bool]:
    """Return the pairs that have lived together, and whether any of their homes shows them as relatives.

    The `others` include the `persons`.
    """
    pairs: dict[tuple[UUID, UUID], bool] = {}
    for one, other, *relations in connection.execute(_SHARED, {"persons": [*persons], "others": [*others]}):
        pairs[one, other] = pairs.get((one, other), False) or frozenset(map(Relation, relations)) in _CLOSE
    return pairs


QUERIES = (answer_in_context(FindHousemates, find_housemates),)
