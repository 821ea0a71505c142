"""What concerns the whole of notify: its part of the list of to-dos."""

from chassis.features import Feature
from contracts.todo_queries import ListNotifyTodos
from services import parked
from services.todos import answer_todos

GENERAL = Feature(
    queries=(answer_todos(ListNotifyTodos),),
    todos=(parked.declare_todos("notify"),),
)
