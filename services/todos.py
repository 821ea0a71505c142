"""Answers a service's part of the list of to-dos 待办 from the declarations of its features."""

from datetime import date, datetime, timedelta
from functools import lru_cache
from importlib import import_module
from typing import Any, NamedTuple

import msgspec
import sqlalchemy as sa
from sqlalchemy.dialects.postgresql import ARRAY, JSONB, TIMESTAMP, distinct_on

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.data.sql import Expression, Query, equals_any, inline
from chassis.features import ListedTodos, SelectedTodos
from chassis.local_time import SHANGHAI, get_day_start
from chassis.principal import Principal
from chassis.processing.queries import QueryRoute, answer
from contracts.todo_queries import ListTodos, TodoGroup, TodoPart, TodoPosition
from contracts.todos import Todo, TodoKind
from services.danger_order import build_rank

_TIME = TIMESTAMP(timezone=True)
_FLAGS = ("danger", "certain", "danger_denied", "resembles_danger", "confidential", "urged", "rework")
_COLUMNS: dict[str, sa.types.TypeEngine[Any]] = {
    **dict.fromkeys(("key", "kind", "subject_id", "title", "number", "state", "category"), sa.Text()),
    **dict.fromkeys(("community", "grid", "department", "address", "change", "crew", "passed_to"), sa.Text()),
    **dict.fromkeys(("case_id", "order_id", "assignee"), sa.Uuid()),
    **dict.fromkeys(("since", "due_at", "city_due_at"), _TIME),
    **dict.fromkeys(_FLAGS, sa.Boolean()),
    **dict.fromkeys(("count", "not_home"), sa.Integer()),
}
_DEFAULTS: dict[str, Expression] = {"title": inline(""), **dict.fromkeys(_FLAGS, sa.false())}
# The cell's time, the same in every part of a query.
NOW = sa.bindparam("now", type_=_TIME)
_NEVER = inline("infinity")
# One for each member of staff who is at work.
_CACHED_CALLERS = 512


class _Statements(NamedTuple):
    """One caller's queries. Each returns the groups and the rows as JSON; `counts` has no rows."""

    counts: Query
    page: Query


def select_todos(kind: TodoKind | Expression, **columns: Expression) -> Query:
    """Select to-dos of a kind, with these fields of `Todo`; `subject_id` and `since` are required.

    `key` is the `case_id` if there is one, or else the `subject_id`. A flag that is NULL counts as false.
    A `city_due_at` takes the place of a later `due_at`.
    """
    if (city_due_at := columns.get("city_due_at")) is not None:
        columns["due_at"] = sa.func.least(columns.get("due_at", sa.null()), city_due_at)
    given = {
        "key": columns.get("case_id", columns["subject_id"]),
        "kind": inline(kind) if isinstance(kind, TodoKind) else kind,
        **_DEFAULTS,
        **{name: value.is_(sa.true()) if name in _FLAGS else value for name, value in columns.items()},
    }
    assert given.keys() <= _COLUMNS.keys(), "a to-do has no such field"
    return sa.select(
        *(sa.cast(given.get(name, sa.null()), type_).label(name) for name, type_ in _COLUMNS.items())
    )


def end_of_day(day: Expression) -> Expression:
    """Return the due time of something that is due on a local day."""
    return sa.func.timezone(inline(str(SHANGHAI)), sa.cast(day + inline(1), sa.DateTime))


def get_day_end(day: date) -> datetime:
    """Return the due time of something that is due on a local day, as `end_of_day` does in SQL."""
    return get_day_start(day + timedelta(days=1))


def build_todo(kind: TodoKind, subject_id: object, since: datetime, **fields: Any) -> Todo:
    """Return a to-do for `ListedTodos`, with the same defaults as `select_todos`."""
    key = str(fields.get("case_id") or subject_id)
    usual: dict[str, Any] = {"key": key, "title": "", "late": False, "danger": False, "confidential": False}
    return Todo(kind=kind, subject_id=str(subject_id), since=since, **usual | fields)


def answer_todos(message: type[ListTodos]) -> QueryRoute:
    """Declare the handler that lists the to-dos of all features of a service."""
    return answer(message, list_todos)


def list_todos(database: Database, principal: Principal, query: ListTodos) -> TodoPart:
    """Return the counts and a page of what waits for the caller in this service."""
    declared = [each for each in list_declared(query.service) if principal.has(*each.roles)]
    statements = _build_statements(
        query.service, principal.subject, principal.roles, tuple(principal.scope.items())
    )
    listed = [each for each in declared if isinstance(each, ListedTodos)]
    with database.reading() as connection:
        now = cell_now(connection)
        found = [todo for each in listed for todo in each.find(connection, principal, now)]
        params = {"now": now, "listed": msgspec.to_builtins(found), **_to_params(query)}
        for bind in {each.bind for each in declared if isinstance(each, SelectedTodos) and each.bind}:
            params.update(bind(connection, now))
        groups, rows = connection.execute(statements.page if query.limit else statements.counts, params).one()
    items = [_drop_own_kind(each) for each in msgspec.convert(rows or (), list[Todo])]
    shown = items[: query.limit]
    for each in listed:
        if each.log_access and (ids := [todo.subject_id for todo in shown if todo.kind in each.kinds]):
            each.log_access(database, principal, ids)
    counted = msgspec.convert(groups or (), tuple[TodoGroup, ...])
    return TodoPart(groups=counted, items=tuple(shown), more=len(items) > query.limit)


def list_declared(service: str) -> list[SelectedTodos | ListedTodos]:
    """Return the to-dos that a service's features declare."""
    features = import_module(f"services.{service}.service").FEATURES
    return [each for feature in features for each in feature.todos]


def _drop_own_kind(todo: Todo) -> Todo:
    others = (each for each in dict.fromkeys(todo.also) if each is not todo.kind)
    return msgspec.structs.replace(todo, also=tuple(others))


def _to_params(query: ListTodos) -> dict[str, Any]:
    after = dict.fromkeys(TodoPosition._fields) if query.after is None else query.after._asdict()
    return {
        "with_keys": query.with_keys,
        "kinds": list(query.kinds or TodoKind),
        "limit": query.limit + 1,
        **{f"after_{name}": value for name, value in after.items()},
    }


@lru_cache(_CACHED_CALLERS)
def _build_statements(
    service: str, subject: str, roles: frozenset[str], scope: tuple[tuple[str, str], ...]
) -> _Statements:
    """Build a caller's queries. They are cached, because building them takes longer than running them."""
    principal = Principal(subject=subject, roles=roles, scope=dict(scope))
    selected = (each for each in list_declared(service) if isinstance(each, SelectedTodos))
    queries = [query for each in selected if principal.has(*each.roles) for query in each.select(principal)]
    found = sa.union_all(_select_listed(), *queries).subquery("found")
    also = sa.func.array_agg(found.c.kind).over(
        partition_by=found.c.key.collate("C"), order_by=_get_precedence(found), rows=(None, None)
    )
    keys = _select_each_once(found, found.c.key, found.c.kind)
    whole = _select_each_once(found, *found.c, also.label("also"))
    return _Statements(
        counts=sa.select(_select_groups(keys), sa.null()),
        page=sa.select(_select_groups(whole), _select_page(whole)),
    )


def _select_listed() -> Query:
    """Select the to-dos that are passed as JSON."""
    rows = sa.func.jsonb_to_recordset(sa.bindparam("listed", type_=JSONB))
    columns = (sa.column(name, type_) for name, type_ in _COLUMNS.items())
    listed = rows.table_valued(*columns).render_derived(name="listed", with_types=True)
    return select_todos(listed.c.kind, **{name: listed.c[name] for name in _COLUMNS if name != "kind"})


def _get_precedence(found: sa.Subquery) -> Expression:
    kinds = sa.cast(inline(f"{{{','.join(TodoKind)}}}"), ARRAY(sa.Text))
    return sa.func.array_position(kinds, found.c.kind)


def _select_each_once(found: sa.Subquery, *columns: Expression) -> sa.CTE:
    """Select each matter under its first kind, with its earliest due time in that kind."""
    key = found.c.key.collate("C")
    late = (found.c.due_at < NOW).is_(sa.true())
    query = sa.select(*columns, late.label("late")).ext(distinct_on(key))
    return query.order_by(key, _get_precedence(found), found.c.due_at, found.c.since).cte("once")


def _select_groups(once: sa.CTE) -> Expression:
    keys = sa.func.array_agg(once.c.key).filter(sa.bindparam("with_keys", type_=sa.Boolean))
    columns = (sa.func.count().label("size"), sa.func.coalesce(keys, inline("{}")).label("keys"))
    groups = (
        sa.select(once.c.kind, once.c.late, *columns).group_by(once.c.kind, once.c.late).subquery("counted")
    )
    return sa.select(sa.func.json_agg(groups.table_valued())).scalar_subquery()


def _select_page(once: sa.CTE) -> Expression:
    after_key = sa.bindparam("after_key", type_=sa.Text)
    after = sa.tuple_(
        sa.bindparam("after_rank", type_=sa.Integer),
        sa.func.coalesce(sa.bindparam("after_due_at", type_=_TIME), _NEVER),
        sa.bindparam("after_since", type_=_TIME),
        after_key,
    )
    page = (
        sa.select(once)
        .where(equals_any(once.c.kind, "kinds"))
        .where(sa.or_(sa.cast(after_key, sa.Text).is_(None), sa.tuple_(*_list_sort_keys(once)) > after))
        .order_by(*_list_sort_keys(once))
        .limit(sa.bindparam("limit", type_=sa.Integer))
        .subquery("page")
    )
    return sa.select(
        sa.func.json_agg(page.table_valued()).aggregate_order_by(*_list_sort_keys(page))
    ).scalar_subquery()


def _list_sort_keys(todos: sa.FromClause) -> tuple[Expression, ...]:
    """Return the columns of `TodoPosition`."""
    rank = build_rank(
        danger=todos.c.danger,
        possible=~todos.c.certain,
        denied=todos.c.danger_denied,
        resembles=todos.c.resembles_danger,
    )
    return rank, sa.func.coalesce(todos.c.due_at, _NEVER), todos.c.since, todos.c.key.collate("C")
