"""How a feature declares what waits for staff in their list of to-dos."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from datetime import datetime
from typing import NamedTuple

import msgspec
from sqlalchemy import Connection

from chassis.data.engine import Database
from chassis.data.sql import Query
from chassis.principal import Principal


class SelectedTodos(NamedTuple):
    """To-dos that the database counts and pages, for lists that can be long.

    `select` returns queries from `services.todos.select_todos`. They are cached for each caller, so they must
    depend on nothing else. `bind` is given the cell's time, and returns the values of their own parameters.
    """

    kinds: tuple[str, ...]
    roles: tuple[str, ...]
    select: Callable[[Principal], Iterable[Query]]
    bind: Callable[[Connection, datetime], Mapping[str, object]] | None = None


class ListedTodos(NamedTuple):
    """To-dos of which there are few, and whose rules are not in SQL.

    `find` is given the cell's time, and returns values from `services.todos.build_todo`. If they have
    personal data, `log_access` is called with the subjects of those that are on the page.
    """

    kinds: tuple[str, ...]
    roles: tuple[str, ...]
    find: Callable[[Connection, Principal, datetime], Iterable[msgspec.Struct]]
    log_access: Callable[[Database, Principal, list[str]], None] | None = None


Todos = Sequence[SelectedTodos | ListedTodos]
