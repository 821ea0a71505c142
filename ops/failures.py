"""Describes a failure to the operator: its cause and the next step."""

import psycopg
import sqlalchemy.exc

from ops.errors import OperatorError

# The errors of a server that is away or busy.
UNAVAILABLE = (
    ConnectionRefusedError,
    psycopg.OperationalError,
    sqlalchemy.exc.OperationalError,
    sqlalchemy.exc.TimeoutError,
)
_NOT_RUNNING = "The cell is not running; ./qiaotou up starts it, and ./qiaotou status shows more."
_LOCKED = "The data are locked by other work, such as an import or an upgrade. Try again when it has ended."
_TOO_SLOW = "The database did not finish in time: it is busy, or other work has locked the data. Try again."
# libpq gives no code for a failed connection. These are its words for a port and a socket without a server.
_NO_SERVER = ("Connection refused", "No such file or directory")


def describe(error: BaseException) -> str:
    """Return the message for an error, also for one that nobody expected."""
    if isinstance(error, sqlalchemy.exc.DBAPIError) and error.orig is not None:
        error = error.orig
    # Later lines of a database's error may quote a row.
    reason = str(error).strip().partition("\n")[0].rstrip(".")
    match error:
        case OperatorError():
            return str(error).strip()
        case psycopg.errors.LockNotAvailable() | psycopg.errors.DeadlockDetected():
            return _LOCKED
        case psycopg.errors.QueryCanceled() | sqlalchemy.exc.TimeoutError():
            return _TOO_SLOW
        case _ if _is_server_absent(error):
            return _NOT_RUNNING
        case psycopg.OperationalError():
            return f"The database is not available: {reason}. ./qiaotou status shows more."
        case _:
            return f"Unexpected {type(error).__name__}: {reason or 'no reason given'}."


def _is_server_absent(error: BaseException) -> bool:
    if isinstance(error, psycopg.OperationalError):
        return error.sqlstate is None and any(text in str(error) for text in _NO_SERVER)
    return isinstance(error, ConnectionRefusedError)
