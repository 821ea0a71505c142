"""Queries about recurring problems and hot places."""

from datetime import date
from typing import Annotated, ClassVar
from uuid import UUID

from contracts.intake.queries import IntakeQuery
from contracts.intake.views.recurring import HotPlaceCases, HotPlaces, RecurringProblem, RecurringProblems
from contracts.limits import Code, described, limited, one_of


class ListRecurringProblems(IntakeQuery[RecurringProblems]):
    """Groups of cases about one matter at one place.

    The view `referred` lists the groups that wait for the joint conference.
    """

    method: ClassVar[str] = "recurring_problems"
    view: Annotated[str, one_of("largest", "growing", "referred", "taken_up", "dismissed")] = "largest"
    limit: Annotated[int, limited(minimum=1, maximum=200)] = 20
    offset: Annotated[int, limited(minimum=0, maximum=1_000_000), described("How many to skip.")] = 0


class GetRecurringProblem(IntakeQuery[RecurringProblem]):
    """A recurring problem with its cases and decisions, and whether the reports have stopped."""

    method: ClassVar[str] = "recurring_problem"
    problem_id: UUID


class ListHotPlaces(IntakeQuery[HotPlaces]):
    """热点地点: the estates and villages with the most cases reported from `since` to before `until`."""

    method: ClassVar[str] = "hot_places"
    since: date
    until: date
    limit: Annotated[int, limited(minimum=1, maximum=200), described("Of each kind.")] = 10


class ListHotPlaceCases(IntakeQuery[HotPlaceCases]):
    """The cases that count for a hot place in a period, latest first."""

    method: ClassVar[str] = "hot_place_cases"
    place: Code
    since: date
    until: date
    limit: Annotated[int, limited(minimum=1, maximum=200)] = 50
    offset: Annotated[int, limited(minimum=0, maximum=1_000_000), described("How many to skip.")] = 0
