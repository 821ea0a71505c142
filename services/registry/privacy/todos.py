"""Residents' requests about their data, as to-dos."""

from collections.abc import Iterator

from chassis.data.sql import (
    Query,
    equals,
    is_one_of,
)
from chassis.features import SelectedTodos
from chassis.principal import Principal
from contracts.todos import TodoKind
from contracts.vocabulary import Role
from services.registry.privacy.repository import requests
from services.registry.privacy.request import PENDING
from services.todos import select_todos

_request = requests.c


def _select(principal: Principal) -> Iterator[Query]:
    """Select the community's pending requests, except deletions that need somebody else's second approval."""
    query = select_todos(
        TodoKind.DATA_REQUEST,
        subject_id=_request.request_id,
        state=_request.state,
        community=_request.community,
        since=_request.asked_at,
    )
    yield query.where(
        equals(_request.community, principal.scope.get("community")),
        is_one_of(_request.state, PENDING),
        _request.checked_by.is_distinct_from(principal.subject),
    )


TODOS = (SelectedTodos((TodoKind.DATA_REQUEST,), (Role.CLERK, Role.COMMITTEE), _select),)
