"""Distinguishes infrastructure errors from errors caused by a message."""

import psycopg.errors
import sqlalchemy.exc

_INFRASTRUCTURE = (
    sqlalchemy.exc.OperationalError,
    sqlalchemy.exc.InterfaceError,
    sqlalchemy.exc.TimeoutError,
    psycopg.OperationalError,
    psycopg.InterfaceError,
    OSError,
)
# Subclasses of OperationalError in psycopg, but a retry cannot help: the message is too large.
_MESSAGE = (psycopg.errors.ProgramLimitExceeded, psycopg.errors.StatementTooComplex)
_CONTENTION = (psycopg.errors.DeadlockDetected, psycopg.errors.SerializationFailure)


def is_contention(error: BaseException) -> bool:
    """Return whether the same transaction may succeed if it is retried at once."""
    return isinstance(_unwrap(error), _CONTENTION)


def is_infrastructure_error(error: BaseException) -> bool:
    """Return whether the database or the machine failed, whatever the message contains."""
    if isinstance(error, sqlalchemy.exc.DBAPIError) and error.connection_invalidated:
        return True
    return isinstance(error, _INFRASTRUCTURE) and not isinstance(_unwrap(error), _MESSAGE)


def is_too_slow(error: BaseException) -> bool:
    """Return whether the server cancelled a statement at its time-out."""
    return isinstance(_unwrap(error), psycopg.errors.QueryCanceled)


def is_conflict(error: BaseException) -> bool:
    """Return whether another transaction has written the same row; a retry sees it."""
    return isinstance(_unwrap(error), psycopg.errors.IntegrityError)


def _unwrap(error: BaseException) -> object:
    """Return the driver's own error if SQLAlchemy has wrapped it."""
    return getattr(error, "orig", None) or error
