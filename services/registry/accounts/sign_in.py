"""Authentication by login, password and, if the account has one, a second factor."""

import os
from datetime import UTC, datetime

from sqlalchemy import Connection

from chassis.config import Settings
from chassis.context import Context
from chassis.data.engine import Database
from chassis.refusal import Refusal
from contracts.vocabulary import Role
from services.registry.accounts import attempts, repository, second_factor, second_factor_repository
from services.registry.accounts.account import Account, is_login
from services.registry.accounts.errors import (
    CodeNeeded,
    SecondFactorNeeded,
    WrongCredentials,
    WrongSecondFactor,
)
from services.registry.accounts.passwords import get_password_hasher
from services.registry.accounts.repository import LoginAccount


def authenticate(
    database: Database, context: Context, *, login: str, password: str, code: str | None
) -> LoginAccount:
    """Verify a user's credentials and return their account.

    A wrong password and a wrong code both count towards the rate limit, across all processes. Surrounding
    spaces and capitals in the login are ignored.

    Raises: WrongCredentials, CodeNeeded, WrongSecondFactor, TooManyRequests.
    """
    login = login.strip().lower()
    found = verify_password(database, login, password)
    with database.writing(context) as uow:
        # Read again: the account may have been closed while the password was checked.
        present = None if found is None else repository.find_by_login(uow.connection, login)
        refusal: Refusal | None = WrongCredentials()
        if present is not None and found is not None and present.password_hash == found.password_hash:
            refusal = use_code(uow.connection, present, code)
        right = None if isinstance(refusal, CodeNeeded) else refusal is None
        attempts.record_attempt(uow.connection, login, right=right)
        if right:
            repository.record_sign_in(uow.connection, login)
    if refusal is not None or present is None:
        raise refusal or WrongCredentials
    return present


def verify_password(database: Database, login: str, password: str) -> LoginAccount | None:
    """Return the account with this login and this password, None if there is none.

    Its second factor is not checked, and the attempt is not recorded. Raises: TooManyRequests.
    """
    with database.reading() as connection:
        attempts.refuse_when_exhausted(connection, login)
        found = repository.find_by_login(connection, login) if is_login(login) else None
    # No connection is held meanwhile: this is the slow part.
    right = get_password_hasher().matches(None if found is None else found.password_hash, password)
    return found if right else None


def check_second_factor_set(connection: Connection, account: Account) -> None:
    """Check that an administrator has set up a second factor, if this cell requires it.

    Raises: SecondFactorNeeded.
    """
    if Role.OPERATOR not in account.roles or not _is_second_factor_required():
        return
    if second_factor_repository.find(connection, account.account_id).secret is None:
        raise SecondFactorNeeded


def use_code(connection: Connection, holder: LoginAccount, code: str | None) -> Refusal | None:
    """Verify and consume a second-factor code, if the account needs one; return the refusal, if any."""
    account_id = holder.account.account_id
    known = second_factor_repository.find(connection, account_id)
    if known.secret is None:
        return None
    if not code:
        return CodeNeeded()
    step = second_factor.find_matching_step(
        known.secret, second_factor.normalise(code), now=datetime.now(UTC), after=known.last_step
    )
    if step is not None:
        second_factor_repository.mark_step_used(connection, account_id, step=step)
        return None
    return (
        None
        if second_factor_repository.use_recovery_code(connection, account_id, code)
        else WrongSecondFactor()
    )


def _is_second_factor_required() -> bool:
    """Return whether administrators need a second factor.

    `QIAOTOU_SECOND_FACTOR` can be `required` or `optional`; by default only production cells require it.
    """
    setting = os.environ.get("QIAOTOU_SECOND_FACTOR")
    return setting == "required" or (setting != "optional" and Settings.from_env().mode == "production")
