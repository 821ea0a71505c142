"""Direct access to a service's database, for operator commands that run the service's own code."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Protocol

from sqlalchemy.exc import OperationalError

from chassis.context import Context
from chassis.data.engine import Database
from chassis.principal import SYSTEM, Principal
from chassis.refusal import Refusal
from contracts.details import format_detail
from contracts.envelope import uuid7
from contracts.errors import CODES
from contracts.vocabulary import Role
from ops.errors import OperatorError
from ops.failures import describe

# Whoever can run a command has all data of the cell; histories name them as `system`.
AT_THE_MACHINE = Principal(subject=SYSTEM, roles=frozenset({SYSTEM, Role.OPERATOR}))


class DatabaseUrls(Protocol):
    """Provides the URLs of a cell's databases."""

    def url(self, service: str) -> str:
        """Return the address of a service's database."""


@contextmanager
def open_service_database(databases: DatabaseUrls, service: str) -> Iterator[Database]:
    """Yield a service's database, converting refusals and connection errors to OperatorError."""
    database = Database(databases.url(service), source=service, pool_size=1)
    try:
        yield database
    except Refusal as refusal:
        raise OperatorError(_describe_refusal(refusal)) from refusal
    except OperationalError as error:
        raise OperatorError(describe(error)) from error
    finally:
        database.close()


def make_operator_context() -> Context:
    """Return the request context for an operator's command on the command line."""
    return Context(principal=AT_THE_MACHINE, correlation_id=str(uuid7()))


def _describe_refusal(refusal: Refusal) -> str:
    """Describe a refusal, including the field or the place that it concerns."""
    about = ", ".join(str(each) for each in refusal.fields.values() if each is not None)
    detail = refusal.detail or format_detail(refusal.code, "", refusal.fields, chinese=False) or about
    return f"{CODES[refusal.code].title}{f' ({detail})' if detail else ''}."
