"""Recurring problems: cases about one matter at one place."""

from typing import Any
from uuid import UUID

from flask import Response
from msgspec.structs import replace

from contracts.governance.commands.topics import RaiseTopic
from contracts.intake.commands import recurring as commands
from contracts.intake.recurring_queries import (
    GetRecurringProblem,
    ListHotPlaceCases,
    ListHotPlaces,
    ListRecurringProblems,
)
from contracts.intake.views.recurring import ProblemReceipt, RecurringProblem
from contracts.vocabulary import Role
from gateway.app_services import principal, send_query
from gateway.auth.access import COMMITTEE, only
from gateway.http.headers import command_id, derived_id
from gateway.http.responses import answer
from gateway.routes.common import WORDS
from gateway.routes.intake.notes import fetch_display_names
from gateway.routing.pairs import send_pair
from gateway.routing.routes import Routes
from gateway.schemas.derived import body_of

routes = Routes("recurring", "Recurring problems: cases about one matter at one place.")

_PROBLEM = "/recurring-problems/<uuid:problem_id>"
_READERS = only(Role.DISPATCHER, Role.INSPECTOR, Role.ARCHIVIST, Role.OPERATOR, Role.COMMITTEE)
_DECIDERS = only(Role.DISPATCHER, Role.INSPECTOR)
_CHANGE = ("not_found", "conflict", "key_reused")

routes.query("/recurring-problems", ListRecurringProblems, _READERS)
routes.query("/hot-places", ListHotPlaces, _READERS)
routes.query("/hot-places/cases", ListHotPlaceCases, _READERS)
routes.command(
    f"{_PROBLEM}/decisions", commands.DecideProblem, _DECIDERS, problems=_CHANGE, example={"step": "referred"}
)
routes.command(
    f"{_PROBLEM}/parts",
    commands.SplitProblem,
    _DECIDERS,
    makes="part",
    status=201,
    problems=_CHANGE,
    example={"case_ids": ["7b0c1f0e-5a52-4c7d-9f43-2f6f1f6f8a11"]},
)
routes.command(f"{_PROBLEM}/rejoining", commands.RejoinProblem, _DECIDERS, problems=_CHANGE)


@routes.view("GET", _PROBLEM, _READERS, answer=RecurringProblem, problems=("not_found",))
def recurring_problem(problem_id: UUID) -> Response:
    """Return a recurring problem with its cases and decisions, and whether the reports have stopped."""
    found = send_query(GetRecurringProblem(problem_id=problem_id))
    names = fetch_display_names({each.by for each in found.decisions})
    decisions = tuple(replace(each, by_name=names.get(each.by)) for each in found.decisions)
    return answer(replace(found, decisions=decisions))


@routes.view(
    "POST",
    f"{_PROBLEM}/topics",
    COMMITTEE,
    body=body_of(RaiseTopic, without=("command_id", "topic_id", "case_id"), name="RaiseProblemTopic"),
    answer=ProblemReceipt,
    status=201,
    problems=(*WORDS, *_CHANGE, "unknown_subject"),
    example={"subject": "public_facility", "title": "向阳街反复积水", "text": "请大家商议如何根治。"},
)
def raise_problem_topic(body: dict[str, Any], problem_id: UUID) -> Response:
    """Raise a recurring problem as a topic of your community.

    If the request is interrupted, repeat it with the same key to complete it.
    """
    key = command_id(principal().subject)
    topic_id = derived_id(key, "topic")
    # No topic is raised for a problem that the caller cannot see.
    send_query(GetRecurringProblem(problem_id=problem_id))
    link = commands.LinkProblemTopic(command_id=key, problem_id=problem_id, topic_id=topic_id)
    _, receipt = send_pair(RaiseTopic(command_id=key, topic_id=topic_id, **body), link)
    return answer(receipt, status=201)
