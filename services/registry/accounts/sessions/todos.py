"""The changed phone numbers that wait to be verified, as one to-do."""

from collections.abc import Iterator
from datetime import datetime

import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.features import ListedTodos
from chassis.local_time import to_local_day
from chassis.principal import Principal
from contracts.procedures import CENTRE
from contracts.todos import Todo, TodoKind
from contracts.vocabulary import Role
from services.registry.accounts.staff import list_staffed_communities
from services.registry.accounts.staff_reads import list_open_accounts
from services.registry.residents.people.models import phone_changes
from services.registry.residents.people.phone_changes import IS_PENDING
from services.todos import build_todo

_PENDING = sa.select(sa.func.count(), sa.func.min(phone_changes.c.changed_at)).where(
    IS_PENDING, phone_changes.c.changed_by.is_distinct_from(sa.bindparam("reader"))
)


def _find(connection: Connection, principal: Principal, now: datetime) -> Iterator[Todo]:
    """Yield one to-do for the changed numbers that the caller may verify.

    Inspectors get it, or dispatchers if there is no inspector.
    """
    count, since = connection.execute(_PENDING, {"reader": principal.account}).one()
    if count and (
        principal.has(Role.INSPECTOR)
        or not list_staffed_communities(list_open_accounts(connection), to_local_day(now), Role.INSPECTOR)
    ):
        yield build_todo(TodoKind.PHONE, "phones", since, count=count)


TODOS = (ListedTodos((TodoKind.PHONE,), tuple(sorted(CENTRE)), _find),)
