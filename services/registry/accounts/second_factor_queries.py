"""Handlers that set up a second factor.

These handlers need no session, since administrators cannot sign in until they have a second factor.
"""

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
from services.registry.accounts.qr import render_qr_code
from services.registry.accounts.sign_in import authenticate, verify_password
from services.registry.places.district.repository import load_district


def offer(database: Database, context: Context, query: OfferSecondFactor) -> SecondFactorOffered:
    """Return a new secret. The current secret stays valid until the new one is confirmed with a code.

    Raises: the errors of `authenticate`.
    """
    holder = authenticate(database, context, login=query.login, password=query.password, code=query.code)
    secret = second_factor.generate_secret()
    with database.writing(context) as uow:
        second_factor_repository.offer(uow.connection, holder.account.account_id, secret)
        district = load_district(uow.connection).name_zh
    uri = second_factor.build_provisioning_uri(secret, holder.login, district=district)
    return SecondFactorOffered(secret=secret, uri=uri, qr=render_qr_code(uri))


def accept(database: Database, context: Context, query: AcceptSecondFactor) -> RecoveryCodes:
    """Activate the offered secret and return new recovery codes.

    Raises: WrongCredentials, WrongSecondFactor, TooManyRequests.
    """
    login, codes = query.login.strip().lower(), second_factor.generate_recovery_codes()
    holder = verify_password(database, login, query.password)
    with database.writing(context) as uow:
        right = holder is not None and _activate(uow, holder.account.account_id, query.code, codes)
        attempts.record_attempt(uow.connection, login, right=right)
    if not right:
        raise WrongCredentials if holder is None else WrongSecondFactor
    return RecoveryCodes(codes=codes)


def _activate(uow: UnitOfWork, account_id: UUID, code: str, recovery_codes: Sequence[str]) -> bool:
    """Activate the offered secret if `code` matches it; return whether it did."""
    secret = second_factor_repository.find(uow.connection, account_id).offered
    if secret is None:
        return False
    step = second_factor.find_matching_step(
        secret, second_factor.normalise(code), now=datetime.now(UTC), after=0
    )
    if step is None:
        return False
    second_factor_repository.accept(uow.connection, account_id, secret, step=step, codes=recovery_codes)
    record(uow, account_id, AccountAction.SECOND_FACTOR_SET, by=str(account_id))
    return True


QUERIES = (answer_in_context(OfferSecondFactor, offer), answer_in_context(AcceptSecondFactor, accept))
