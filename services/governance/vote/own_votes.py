"""The votes that somebody is on the roll of, for that person."""

from chassis.data import direct
from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.processing.queries import answer
from contracts.governance.queries import ListOwnVotes
from contracts.governance.views.privacy import OwnVote, OwnVotes
from services.governance.authority import account_of

# An open ballot is told once its vote is counted, as to the other owners. Nothing leads to a secret one.
_VOTES = """
SELECT v.id AS vote_id, v.title, v.community, v.mode, v.state, v.opens_at, v.closes_at, e.entitlement_id,
       p.vote_id IS NOT NULL AS used, CASE WHEN v.counted_at IS NOT NULL THEN b.choice END AS choice
FROM roll_entry e JOIN vote v ON v.roll_id = e.roll_id
LEFT JOIN participation p ON p.vote_id = v.id AND p.entitlement_id = e.entitlement_id
LEFT JOIN open_ballot b
    ON b.vote_id = v.id AND b.entitlement_id = e.entitlement_id AND b.cast_by = %(account)s
WHERE e.electors @> ARRAY[CAST(%(account)s AS uuid)]
ORDER BY v.drafted_at DESC, v.id, e.entitlement_id
"""


def own_votes(database: Database, principal: Principal, _query: ListOwnVotes) -> OwnVotes:
    """Return the votes that the caller is on the roll of. Raises: Forbidden."""
    given = {"account": account_of(principal)}
    with database.reading() as connection:
        return OwnVotes(items=tuple(direct.values(connection, OwnVote, _VOTES, given)))


QUERIES = (answer(ListOwnVotes, own_votes),)
