"""Setting up a second factor. Nobody needs a session for it: administrators get none without one."""

from collections.abc import Sequence
from datetime import UTC, datetime
from uuid import UUID

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.queries import answer_in_context
from contracts.registry.queries.accounts import AcceptSecondFactor, OfferSecondFactor
from contracts.registry.views.accounts import AccountAction, RecoveryCodes, SecondFactorOffered
from services.registry.accounts import attempts, second_factor, second_factor_repository
from services.registry.accounts.errors import WrongCredentials, WrongSecondFactor
from services.registry.accounts.history import record
from services.registry.accounts.qr import picture_of
from services.registry.accounts.sign_in import authenticated, with_password


def offer(database: Database, context: Context, query: OfferSecondFactor) -> SecondFactorOffered:
    """Return a new secret; the present one counts until a code of the new one is entered.

    Raises: as `authenticated`.
    """
    holder = authenticated(database, context, login=query.login, password=query.password, code=query.code)
    secret = second_factor.new_secret()
    with database.writing(context) as uow:
        second_factor_repository.offer(uow.connection, holder.account.account_id, secret)
    uri = second_factor.address_of(secret, holder.login)
    return SecondFactorOffered(secret=secret, uri=uri, qr=picture_of(uri))


def accept(database: Database, context: Context, query: AcceptSecondFactor) -> RecoveryCodes:
    """Let the secret that was offered count from now on.

    Raises: WrongCredentials, WrongSecondFactor, TooManyRequests.
    """
    login, codes = query.login.strip().lower(), second_factor.new_recovery_codes()
    holder = with_password(database, login, query.password)
    with database.writing(context) as uow:
        right = holder is not None and _accepted(uow, holder.account.account_id, query.code, codes)
        attempts.note(uow.connection, login, right=right)
    if not right:
        raise WrongCredentials if holder is None else WrongSecondFactor
    return RecoveryCodes(codes=codes)


def _accepted(uow: UnitOfWork, account_id: UUID, code: str, recovery_codes: Sequence[str]) -> bool:
    """Let the secret that was offered count if this is a code of it; return whether it is."""
    secret = second_factor_repository.find(uow.connection, account_id).offered
    if secret is None:
        return False
    step = second_factor.step_of(secret, second_factor.plain(code), now=datetime.now(UTC), after=0)
    if step is None:
        return False
    second_factor_repository.accept(uow.connection, account_id, secret, step=step, codes=recovery_codes)
    record(uow, account_id, AccountAction.SECOND_FACTOR_SET, by=str(account_id))
    return True


QUERIES = (answer_in_context(OfferSecondFactor, offer), answer_in_context(AcceptSecondFactor, accept))
