"""What concerns the whole of dispatch: blacking out words in orders."""

from chassis.features import Feature
from contracts.todo_queries import ListDispatchTodos
from services import parked
from services.dispatch import erasure
from services.todos import answer_todos

GENERAL = Feature(
    queries=(*erasure.QUERIES, answer_todos(ListDispatchTodos)),
    todos=(parked.declare_todos("dispatch"),),
)
