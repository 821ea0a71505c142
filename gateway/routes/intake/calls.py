"""The hotline and the window find earlier calls, and record the questions that they answer."""

import re
from typing import Any
from uuid import UUID

import msgspec
from flask import Response

from contracts.intake.commands.hotline import RecordQuestion, WithdrawQuestion
from contracts.intake.hotline_queries import (
    FindAnswers,
    FindProgress,
    FindQuestions,
    FindTickets,
    GetAsker,
    GetTicketCaller,
)
from contracts.intake.queries import FindCalls, GetCallerWithQuestion
from contracts.intake.views.cases import CasePage
from contracts.intake.views.hotline import AnsweredQuestions, FoundProgress, KnownAnswers
from contracts.registry.queries.people import ListCallers, RevealPhone
from contracts.registry.views.people import PhoneRevealed
from contracts.vocabulary import Role
from gateway.app_services import app_services, principal, send_query
from gateway.auth.access import only
from gateway.http.responses import answer
from gateway.routes import lists
from gateway.routes.common import CASE
from gateway.routes.locating import locate_question
from gateway.routing.routes import Routes
from gateway.schemas.bodies import CallSearch
from gateway.schemas.derived import body_of

routes = Routes("calls", "The calls that the hotline and the windows have taken.")

_TAKE_CALLS = only(Role.HOTLINE, Role.CLERK)
_MAY_BE_PHONE = re.compile(r"(\W*\d){7,15}\W*")


@routes.view(
    "POST",
    "/calls/search",
    _TAKE_CALLS,
    body=CallSearch,
    answer=CasePage,
    keyed=False,
    example={"q": "路灯"},
)
def find_calls(body: dict[str, Any]) -> Response:
    """Find up to fifty of the hotline's cases by number, words or the caller's phone, newest first.

    It is a POST so that no phone number is in a URL. A confidential case is not found by a phone. The
    hotline also finds a case by the city's ticket number; a clerk finds the cases of their community.
    """
    typed = body["q"]
    tickets = send_query(FindTickets(tickets=(typed.strip(),))).items if principal().has(Role.HOTLINE) else ()
    words = tickets[0].number if tickets else typed
    found = send_query(FindCalls(q=words, callers=_find_callers_by_phone(typed), related=body["related"]))
    return answer(lists.enrich_cases(found))


@routes.view(
    "POST",
    "/calls/progress",
    only(Role.HOTLINE),
    body=body_of(FindProgress),
    answer=FoundProgress,
    keyed=False,
    example={"number": "990101-20260302-000001"},
)
def find_progress(body: dict[str, Any]) -> Response:
    """Find the state, department and due time of any case that is not confidential, by its whole number."""
    found = send_query(FindProgress(**body))
    known = app_services().names.get() or {}
    lead = found.case.lead if found.case else None
    return answer(msgspec.structs.replace(found, names={lead: known[lead]} if lead and lead in known else {}))


@routes.view(
    "POST",
    f"{CASE}/question/contact",
    only(Role.DISPATCHER, Role.HOTLINE, Role.CLERK),
    answer=PhoneRevealed,
    keyed=False,
    problems=("not_found", "foreign_grid", "reporter_unknown", "phone_withheld", "no_phone"),
)
def phone_for_question(case_id: UUID) -> Response:
    """Return a caller's phone number while a question to them is open. The access is logged.

    The report must have been taken by the hotline or a clerk, or be a private matter from a shared phone.
    Only staff who may enter the answer may send this request.
    """
    caller = send_query(GetCallerWithQuestion(case_id=case_id))
    asked = RevealPhone(
        person_id=caller.account_id, number=caller.number, question=True, confidential=caller.confidential
    )
    return answer(send_query(asked))


@routes.view(
    "POST",
    f"{CASE}/ticket/contact",
    only(Role.HOTLINE),
    answer=PhoneRevealed,
    keyed=False,
    problems=("not_found", "reporter_unknown", "phone_withheld", "no_phone"),
)
def phone_for_ticket(case_id: UUID) -> Response:
    """Return the phone number of a city ticket's caller, so that the hotline can answer the caller.

    The request is refused if the ticket is confidential, or once a department has signed for it. The access
    is logged.
    """
    caller = send_query(GetTicketCaller(case_id=case_id))
    return answer(send_query(RevealPhone(person_id=caller.account_id, number=caller.number, ticket=True)))


routes.command(
    "/questions",
    RecordQuestion,
    _TAKE_CALLS,
    makes="question",
    work_out=locate_question,
    status=201,
    problems=("key_reused", "conflict"),
    example={"text": "高龄津贴在哪里申请?", "answer": "带身份证到社区服务中心申请。"},
)
routes.command(
    "/questions/<uuid:question_id>/withdrawal",
    WithdrawQuestion,
    _TAKE_CALLS,
    problems=("not_found", "key_reused"),
)


@routes.view(
    "POST",
    "/questions/<uuid:question_id>/contact",
    _TAKE_CALLS,
    answer=PhoneRevealed,
    keyed=False,
    problems=("not_found", "reporter_unknown", "phone_withheld", "no_phone"),
)
def phone_of_asker(question_id: UUID) -> Response:
    """Return the phone number of somebody whose answer is marked as wrong. The access is logged."""
    asker = send_query(GetAsker(question_id=question_id))
    return answer(send_query(RevealPhone(person_id=asker, number="", correction=True)))


@routes.view(
    "POST",
    "/questions/search",
    _TAKE_CALLS,
    body=body_of(FindQuestions, without=("callers",)),
    answer=AnsweredQuestions,
    keyed=False,
    example={"q": "高龄津贴"},
)
def find_questions(body: dict[str, Any]) -> Response:
    """Find up to fifty questions that your desk has answered, by words or phone, newest first."""
    typed = body.get("q")
    return answer(send_query(FindQuestions(q=typed, callers=_find_callers_by_phone(typed or ""))))


@routes.view(
    "POST",
    "/answers/search",
    _TAKE_CALLS,
    body=body_of(FindAnswers),
    answer=KnownAnswers,
    keyed=False,
    example={"text": "高龄津贴怎么申请"},
)
def find_answers(body: dict[str, Any]) -> Response:
    """Find up to five shared answers and ready-made texts that fit a question, the likeliest first."""
    return answer(send_query(FindAnswers(**body)))


def _find_callers_by_phone(typed: str) -> tuple[UUID, ...]:
    return send_query(ListCallers(phone=typed)) if _MAY_BE_PHONE.fullmatch(typed) else ()
