"""The gateway asks the right services for to-dos, and every kind comes from one feature."""

import pytest

from contracts.todo_queries import TODO_QUERIES
from contracts.todos import TodoKind
from services.todos import list_declared


@pytest.mark.parametrize("query", TODO_QUERIES)
def test_a_service_is_asked_for_the_roles_that_its_features_have_todos_for(query):
    assert {role for each in list_declared(query.service) for role in each.roles} == set(query.roles)


def test_every_kind_is_declared():
    declared = [each for query in TODO_QUERIES for each in list_declared(query.service)]
    assert {kind for each in declared for kind in each.kinds} == set(TodoKind)
