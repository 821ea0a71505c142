"""Limits failed sign-ins per login, in real time and across all processes."""

from datetime import timedelta
from hashlib import sha256
from math import ceil

from sqlalchemy import Connection

from services.registry.accounts import repository
from services.registry.accounts.errors import TooManyRequests

LIMIT = 10
WINDOW = timedelta(minutes=15)


def hash_login(login: str) -> bytes:
    """Return the hash under which the failures of a login are stored."""
    return sha256(login.encode(errors="surrogatepass")).digest()


def refuse_when_exhausted(connection: Connection, login: str) -> None:
    """Refuse a login with too many recent failures. Raises: TooManyRequests."""
    failed = repository.count_failures(connection, hash_login(login), window=WINDOW)
    if failed.number >= LIMIT:
        raise TooManyRequests(retry_after_s=max(1, ceil(failed.oldest_counts_for_s)))


def record_attempt(connection: Connection, login: str, *, right: bool | None) -> None:
    """Record a sign-in attempt; a success clears earlier failures.

    `right` is True for a success and False for a failure. It is None if the password was correct but the
    required second factor was not given; then nothing is recorded.

    Even a correct password is refused if parallel attempts have used up the limit. Otherwise parallel guesses
    could exceed the limit.

    Raises: TooManyRequests.
    """
    login_hash = hash_login(login)
    repository.lock_failures(connection, login_hash)
    refuse_when_exhausted(connection, login)
    if right:
        repository.clear_failures(connection, login_hash)
    elif right is not None:
        repository.add_failure(connection, login_hash)
