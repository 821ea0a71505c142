"""Recurring problems and hot places."""

from chassis.features import Every, Feature, NoOpenMatters, impersonal, kept
from chassis.jobs.child_process import ChildProcess
from services.intake.recurring import handlers, queries, todos
from services.intake.recurring.checking import GroupingCheck

GROUPING = ChildProcess("services.intake.recurring.grouping_program", GroupingCheck().is_due)

RECURRING = Feature(
    commands=handlers.COMMANDS,
    queries=queries.QUERIES,
    timers=(Every("group_cases", GROUPING.tick, seconds=60.0, exclusive=True),),
    tables=(kept("recurring_problem", "case_estate"), impersonal("recurring_grouping")),
    matters=NoOpenMatters("A recurring problem groups past cases by place, and is held by no person."),
    todos=todos.TODOS,
)
