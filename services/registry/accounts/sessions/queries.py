"""Query handlers for the status of a resident's session and their past sign-outs."""

from msgspec.structs import replace

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.local_time import to_local_day
from chassis.principal import Principal
from chassis.processing.queries import answer, answer_anyone
from chassis.refusal import Forbidden
from contracts.registry.queries.sessions import GetAccountRevision, GetSessionStatus, ListSignOuts
from contracts.registry.views.sessions import SessionEnd, SessionStatus, SignOuts
from services.registry.accounts.repository import find_by_id
from services.registry.accounts.sessions import repository
from services.registry.residents.people import reads
from services.registry.residents.people.authority import may_view
from services.registry.residents.people.errors import UnknownPerson
from services.registry.residents.people.phone_changes import find_unconfirmed
from services.registry.residents.people.repository import PersonStore

MAX_SIGN_OUTS = 100


def get_account_revision(database: Database, _query: GetAccountRevision) -> int:
    """Return the revision of residents' accounts."""
    with database.reading() as connection:
        return repository.get_revision(connection)


def get_session_status(database: Database, principal: Principal, query: GetSessionStatus) -> SessionStatus:
    """Return whether the caller's session is still valid, and if so its current account.

    Raises: Forbidden.
    """
    if principal.account is None:
        raise Forbidden
    with database.reading() as connection:
        # Read first: the rest is then at least as new as the revision.
        revision = repository.get_revision(connection)
        # Before the sign-outs, so that the removal of a number cannot pass for its confirmation.
        since = find_unconfirmed(connection, [principal.account]).get(principal.account)
        is_signed_out = repository.get_last_sign_out(connection, principal.account) > query.last_sign_out
        found = find_by_id(connection, principal.account)
        # A guest has no account to close.
        is_closed = found.account.closed_at if found else reads.was_deleted(connection, principal.account)
        person = PersonStore.find(connection, [principal.account]).get(principal.account)
        today = to_local_day(cell_now(connection))
        is_shared = person is not None and reads.shares_number(connection, person, on=today)
    if is_closed:
        return SessionStatus(revision=revision, end=SessionEnd.CLOSED)
    if is_signed_out or (found is not None and not found.account.roles):
        return SessionStatus(revision=revision, end=SessionEnd.SIGNED_OUT)
    if found is None:
        return SessionStatus(revision=revision)
    account = replace(
        found.account.to_view(found.login), phone_unconfirmed_since=since, shares_number=is_shared
    )
    return SessionStatus(revision=revision, account=account)


def list_sign_outs(database: Database, principal: Principal, query: ListSignOuts) -> SignOuts:
    """Return when and why a person was signed out. Raises: Forbidden, UnknownPerson."""
    with database.reading() as connection:
        if not may_view(principal, reads.find_person_community(connection, query.person_id)):
            raise UnknownPerson
        return SignOuts(
            items=tuple(repository.list_sign_outs(connection, query.person_id, limit=MAX_SIGN_OUTS))
        )


QUERIES = (
    answer_anyone(GetAccountRevision, get_account_revision),
    answer(GetSessionStatus, get_session_status),
    answer(ListSignOuts, list_sign_outs),
)
