"""Access to personal data: by the person, or through a clerk who hands it out."""

from typing import Annotated, Any
from uuid import UUID

import msgspec
from flask import Response

from contracts.limits import described
from contracts.registry.commands.privacy import AnswerDataRequest, AskAboutOwnData, NoteDataRequest
from contracts.registry.queries.people import GetOwnHome
from contracts.registry.queries.privacy import ListDataRequests
from contracts.registry.views.privacy import DataRequestReceipt, DataRequestState, DataWish
from contracts.vocabulary import Role
from gateway.app_services import app_services, principal, send_command
from gateway.auth.access import RESIDENT, only
from gateway.http.headers import command_id
from gateway.http.responses import answer
from gateway.own_data.file import HTML, TEMPLATES, as_file
from gateway.own_data.views import OwnData
from gateway.routes import evidence
from gateway.routes.personal_data import collect_data_for_handout, collect_own_data, count_open_cases
from gateway.routing.routes import Routes
from gateway.schemas.bodies import HandOut
from gateway.schemas.derived import body_of, query_of

routes = Routes("own data", "The data that the system holds about a person.")
routes.blueprint.template_folder = str(TEMPLATES)
_KEEPERS = only(Role.COMMITTEE, Role.CLERK)
_ASKING = ("data_asked_before", "key_reused")

routes.command(
    "/me/data/requests",
    AskAboutOwnData,
    RESIDENT,
    makes="request",
    status=201,
    problems=(*_ASKING, "not_found", "proof_needed"),
    example={"kind": "correction", "text": "我的名字是王小花，不是王晓花"},
)
routes.command(
    "/people/<uuid:person_id>/data-requests",
    NoteDataRequest,
    _KEEPERS,
    makes="request",
    status=201,
    problems=(*_ASKING, "not_found"),
    example={"kind": "deletion", "text": "本人到窗口申请，已搬离本区"},
)
routes.query("/me/home", GetOwnHome, RESIDENT, public_api=True)
routes.query("/data-requests", ListDataRequests, _KEEPERS)


class OwnDataFilter(msgspec.Struct, frozen=True, kw_only=True):
    """How much of a person's data to return."""

    with_cases: Annotated[
        bool, described("If false, `reports` and `joined` are left empty, which is faster.")
    ] = True


@routes.view(
    "GET",
    "/me/data",
    RESIDENT,
    public_api=True,
    query=query_of(OwnDataFilter),
    answer=OwnData,
    problems=("proof_needed",),
)
def get_own_data(query: dict[str, Any]) -> Response:
    """Return all data that the system holds on you, and who has seen it unmasked, when and why."""
    response = answer(collect_own_data(**query))
    response.headers["Cache-Control"] = "private, no-store"
    return response


@routes.view("GET", "/me/data/file", RESIDENT, binary=(HTML,), problems=("proof_needed",))
def get_own_data_file() -> Response:
    """Return your personal data as a printable HTML file, which contains the files of your cases.

    Programs find the answer of `/me/data` in it, as JSON in the element with the id `data`.
    """
    return as_file(collect_own_data(), evidence.find_upload)


@routes.view(
    "POST",
    "/people/<uuid:person_id>/data",
    _KEEPERS,
    body=HandOut,
    binary=(HTML,),
    keyed=False,
    problems=("not_found",),
    example={"reason": "本人到窗口申请，已核对身份证"},
)
def hand_out_data(body: dict[str, Any], person_id: UUID) -> Response:
    """Return the file of `/me/data/file` for a person of your community, to be handed to them.

    The request and its reason are recorded. The file includes notes of visits and care only if you may also
    read those notes in the diary, and only while the person is alive.
    """
    return as_file(collect_data_for_handout(person_id, body["reason"]), evidence.find_upload)


@routes.view(
    "POST",
    "/people/<uuid:person_id>/data-requests/<uuid:request_id>/answer",
    _KEEPERS,
    body=body_of(AnswerDataRequest, without=("command_id", "person_id", "request_id", "open_cases")),
    answer=DataRequestReceipt,
    problems=("not_found", "illegal_transition", "another_clerk", "data_still_needed", "key_reused"),
    example={"agreed": False, "answer": "您名下还有房屋，请在过户后再申请"},
)
def answer_data_request(body: dict[str, Any], person_id: UUID, request_id: UUID) -> Response:
    """Answer a request that a person of your community has made about their data.

    Correct the data first, by `POST /people/{person_id}/corrections`. A deletion is carried out when a second
    member of staff agrees, and cannot be undone. A deletion is refused while the person owns property, is on
    the roll of a vote that can still be contested, or has a report that is not settled. Confidential reports
    do not count. The person's name and numbers are then blacked out in reports.
    """
    receipt = send_command(
        AnswerDataRequest(
            command_id=command_id(principal().subject),
            person_id=person_id,
            request_id=request_id,
            open_cases=count_open_cases(person_id) if body["agreed"] else 0,
            **body,
        )
    )
    if (receipt.kind, receipt.state) == (DataWish.DELETION, DataRequestState.DONE):
        app_services().sessions.close_account(str(person_id))
        app_services().erasure_signal.send()
    return answer(receipt)
