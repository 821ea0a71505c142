"""The public query for an election's mandates."""

from chassis.data.engine import Database
from chassis.processing.queries import answer_anyone
from contracts.governance.queries import ListMandates
from contracts.governance.views.elections import Mandates
from services.governance.vote import reads
from services.governance.vote.errors import UnknownVote
from services.governance.vote.mandate_repository import public_list


def mandates(database: Database, query: ListMandates) -> Mandates:
    """Return the public list of a vote's mandates 委托投票名单. Raises: UnknownVote."""
    vote_id = query.vote_id
    with database.reading() as connection:
        if reads.vote(connection, vote_id) is None:
            raise UnknownVote
        return Mandates(vote_id=vote_id, items=public_list(connection, vote_id))


QUERIES = (answer_anyone(ListMandates, mandates),)
