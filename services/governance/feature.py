"""What spans all kinds of decision: their record, titles, own statements and the nightly clean-up."""

from chassis.features import ONLY_IDS, Every, Feature, NoOpenMatters, kept
from contracts.todo_queries import ListGovernanceTodos
from services import parked, retention
from services.governance import own_statements, search, titles
from services.todos import answer_todos

GENERAL = Feature(
    queries=(*own_statements.QUERIES, *titles.QUERIES, answer_todos(ListGovernanceTodos), *search.QUERIES),
    timers=(Every("delete_old", retention.delete_nightly, seconds=3600.0),),
    tables=(kept("civic_record", why=ONLY_IDS),),
    matters=NoOpenMatters("The civic record lists steps that were taken."),
    todos=(parked.declare_todos("governance"),),
)
