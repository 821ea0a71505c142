"""The database of a service, for commands of the operator that act as the service does."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Protocol

from sqlalchemy.exc import OperationalError

from chassis.context import Context
from chassis.data.engine import Database
from chassis.principal import SYSTEM, Principal
from chassis.refusal import Refusal
from contracts.details import detail_of
from contracts.envelope import uuid7
from contracts.errors import CODES
from contracts.vocabulary import Role
from ops.errors import OperatorError

# Whoever can run a command has all data of the cell; histories name them as `system`.
AT_THE_MACHINE = Principal(subject=SYSTEM, roles=frozenset({SYSTEM, Role.OPERATOR}))


class Urls(Protocol):
    """Where the databases of a cell are."""

    def url(self, service: str) -> str:
        """Return the address of a service's database."""


@contextmanager
def service_database(databases: Urls, service: str) -> Iterator[Database]:
    """Give a database; a refusal and a cell that is not running become an OperatorError."""
    database = Database(databases.url(service), source=service, pool_size=1)
    try:
        yield database
    except Refusal as refusal:
        raise OperatorError(_sentence(refusal)) from refusal
    except OperationalError as error:
        raise OperatorError("The cell is not running; ./qiaotou up starts it.") from error
    finally:
        database.close()


def context_of_operator() -> Context:
    """Return the context of a command at the machine."""
    return Context(principal=AT_THE_MACHINE, correlation_id=str(uuid7()))


def _sentence(refusal: Refusal) -> str:
    """Return why something was refused, with the field or the place that it is about."""
    about = ", ".join(str(each) for each in refusal.fields.values() if each is not None)
    detail = refusal.detail or detail_of(refusal.code, "", refusal.fields, chinese=False) or about
    return f"{CODES[refusal.code].title}{f' ({detail})' if detail else ''}."
