"""Merges the services' parts of the list of to-dos into one page. Pure."""

from collections import Counter, defaultdict
from collections.abc import Sequence
from datetime import UTC, datetime
from typing import NamedTuple

from msgspec.structs import replace

from contracts.todo_queries import TodoGroup, TodoPart, TodoPosition
from contracts.todos import Todo, TodoCount, TodoKind

_PRECEDENCE = {kind: index for index, kind in enumerate(TodoKind)}
_NEVER = datetime.max.replace(tzinfo=UTC)


class Merged(NamedTuple):
    """A page of to-dos, the counts of all pages, and the position after which the next page starts."""

    items: tuple[Todo, ...]
    counts: tuple[TodoCount, ...]
    end: TodoPosition | None


def merge(parts: Sequence[TodoPart], limit: int) -> Merged:
    """Return the first `limit` to-dos. A matter that several services list stays under its first kind."""
    shared = _find_shared(parts)
    rows = sorted((each for part in parts for each in part.items), key=_get_sort_key)
    # Dropped duplicates count towards the limit, because the rows after them have not been fetched.
    page = rows[:limit]
    has_more = len(rows) > limit or any(part.more for part in parts)
    return Merged(
        items=tuple(filter(None, (_keep_if_first(each, shared.get(each.key, ())) for each in page))),
        counts=_count(parts, [group for groups in shared.values() for group in groups[1:]]),
        end=_get_position(page[-1]) if has_more else None,
    )


def _find_shared(parts: Sequence[TodoPart]) -> dict[str, list[TodoGroup]]:
    """Return the groups of each matter that is in more than one, in the order of their kinds."""
    groups = (group for part in parts for group in part.groups)
    found = defaultdict[str, list[TodoGroup]](list)
    for group in sorted(groups, key=lambda each: _PRECEDENCE[each.kind]):
        for key in group.keys:
            found[key].append(group)
    return {key: each for key, each in found.items() if len(each) > 1}


def _keep_if_first(todo: Todo, groups: Sequence[TodoGroup]) -> Todo | None:
    if not groups:
        return todo
    first, *others = (each.kind for each in groups)
    return replace(todo, also=(*todo.also, *others)) if todo.kind is first else None


def _count(parts: Sequence[TodoPart], dropped: Sequence[TodoGroup]) -> tuple[TodoCount, ...]:
    sizes = Counter[tuple[TodoKind, bool]]()
    for part in parts:
        sizes.update({(each.kind, each.late): each.size for each in part.groups})
    sizes.subtract((each.kind, each.late) for each in dropped)
    counts = (
        TodoCount(kind=kind, waiting=sizes[kind, True] + sizes[kind, False], late=sizes[kind, True])
        for kind in TodoKind
    )
    return tuple(each for each in counts if each.waiting)


def _get_position(todo: Todo) -> TodoPosition:
    # The numbers of `services.danger_order.DangerRank`, by which the services sort.
    if not todo.danger:
        rank = 3 if todo.resembles_danger else 4
    elif todo.certain:
        rank = 0
    else:
        rank = 2 if todo.danger_denied else 1
    return TodoPosition(rank, todo.due_at, todo.since, todo.key)


def _get_sort_key(todo: Todo) -> TodoPosition:
    return _get_position(todo)._replace(due_at=todo.due_at or _NEVER)
