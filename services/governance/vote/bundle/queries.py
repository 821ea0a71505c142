"""Queries for a vote's bundle, which is public once the result is; access to open ballots is restricted."""

from sqlalchemy import Connection

from chassis.context import Context
from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.processing.queries import answer_in_context
from chassis.refusal import Forbidden, NotFound
from contracts.governance.queries import GetBundle, GetBundlePart
from contracts.governance.views.votes import Audience, BundlePart, BundleView
from contracts.vocabulary import Role
from services.governance.authority import require_account
from services.governance.vote import reads
from services.governance.vote.bundle import repository
from services.governance.vote.errors import UnknownVote
from services.governance.vote.vote import Vote

_EVERYWHERE = (Role.DISPATCHER, Role.INSPECTOR)


def get_bundle(database: Database, context: Context, query: GetBundle) -> BundleView:
    """Return a bundle's metadata. Raises: UnknownVote, Forbidden, NotFound until it is published."""
    with database.reading() as connection:
        return _read_authorized_view(connection, context, query)


def get_bundle_part(database: Database, context: Context, query: GetBundlePart) -> BundlePart:
    """Return a part of a bundle's file. Raises: UnknownVote, Forbidden, NotFound."""
    with database.reading() as connection:
        _read_authorized_view(connection, context, query)
        content = repository.read_part(connection, query.vote_id, query.audience, query.number)
    if content is None:
        raise NotFound
    return BundlePart(content=content)


def _read_authorized_view(
    connection: Connection, context: Context, query: GetBundle | GetBundlePart
) -> BundleView:
    vote = reads.find_vote(connection, query.vote_id)
    if vote is None:
        raise UnknownVote
    if query.audience is Audience.ELECTORS and not _may_see_open_ballots(
        connection, context.require_principal(), vote
    ):
        raise Forbidden("only its electors can see the ballots of an open vote")
    found = repository.find_view(connection, vote.id, query.audience) if vote.result_is_public else None
    if found is None:
        raise NotFound("there is no bundle yet")
    return found


def _may_see_open_ballots(connection: Connection, principal: Principal, vote: Vote) -> bool:
    account = require_account(principal)
    at_home = principal.scope.get("community") == vote.community and principal.has(Role.COMMITTEE)
    if at_home or principal.has(*_EVERYWHERE):
        return True
    return bool(reads.list_entitlements(connection, vote.id, of=account))


QUERIES = (answer_in_context(GetBundle, get_bundle), answer_in_context(GetBundlePart, get_bundle_part))
