"""Internal notes on cases, handovers to colleagues, and ready-made replies."""

from typing import Any
from uuid import UUID

import msgspec
from flask import Response

from chassis.refusal import Invalid
from contracts import procedures
from contracts.intake.commands import notes
from contracts.intake.queries import GetCase, ListEarlierCases, ListNotes, ListReplies
from contracts.intake.views.notes import Colleagues, NoteReceipt, Notes
from contracts.registry.queries.accounts import ListColleagues, NameColleagues
from contracts.vocabulary import Role
from gateway.app_services import principal, send_command, send_query
from gateway.auth.access import only
from gateway.http.headers import command_id
from gateway.http.responses import answer
from gateway.routes.common import CASE
from gateway.routing.routes import Routes
from gateway.schemas.derived import body_of

routes = Routes("notes", "Notes among the staff of a case, and ready-made replies.")

STAFF = only(*(role for role in Role if role is not Role.RESIDENT))
# Who can see a case as staff of the district or of its place.
_AT_THE_CASE = only(
    *(Role.DISPATCHER, Role.ARCHIVIST, Role.INSPECTOR, Role.OPERATOR),
    *(Role.CLERK, Role.COMMITTEE, Role.GRID_WORKER),
)
_NAMES_BATCH_SIZE = 100


@routes.view("GET", f"{CASE}/notes", _AT_THE_CASE, answer=Notes, problems=("not_found",))
def notes_on_case(case_id: UUID) -> Response:
    """Return the internal notes on a case with the names of their writers, latest first."""
    found = send_query(ListNotes(case_id=case_id))
    names = fetch_display_names(
        {account for each in found.items for account in (each.by, each.to) if account}
    )
    items = tuple(
        msgspec.structs.replace(
            each, by_name=names.get(each.by), to_name=names.get(each.to) if each.to else None
        )
        for each in found.items
    )
    return answer(msgspec.structs.replace(found, items=items))


@routes.view(
    "POST",
    f"{CASE}/notes",
    _AT_THE_CASE,
    body=body_of(notes.AddNote, without=("command_id", "case_id")),
    answer=NoteReceipt,
    status=201,
    problems=("not_found", "key_reused"),
    example={"text": "上报人上午不在家, 请下午六点后联系。"},
)
def add_note(body: dict[str, Any], case_id: UUID) -> Response:
    """Write an internal note that only the staff of the district and of the case's place can see.

    The case itself does not change. With `to`, the case is handed over 交接 to a colleague, who gets a
    message.
    """
    to = body.get("to")
    if to is not None and all(each.account_id != to for each in list_colleagues(case_id).items):
        raise Invalid("choose a colleague who can read this case", field="to")
    return answer(
        send_command(notes.AddNote(command_id=command_id(principal().subject), case_id=case_id, **body)),
        status=201,
    )


@routes.view("GET", f"{CASE}/colleagues", _AT_THE_CASE, answer=Colleagues, problems=("not_found",))
def colleagues(case_id: UUID) -> Response:
    """Return the colleagues who can open a case, to whom it can be handed over."""
    return answer(list_colleagues(case_id))


routes.query(f"{CASE}/earlier", ListEarlierCases, _AT_THE_CASE, problems=("not_found",))
routes.query("/replies", ListReplies, STAFF)
routes.command(
    "/replies",
    notes.WriteReply,
    STAFF,
    makes="reply",
    status=201,
    problems=("key_reused", "conflict"),
    example={"text": "您好, 您反映的问题已转交责任部门, 请您耐心等待。"},
)
routes.command(
    "/replies/<uuid:reply_id>/removal", notes.DropReply, STAFF, problems=("not_found", "key_reused")
)


def list_colleagues(case_id: UUID) -> Colleagues:
    """Return the staff who can open a case."""
    case = send_query(GetCase(case_id=case_id))
    found = send_query(ListColleagues(community=case.community, grid=case.grid)).items
    return Colleagues(
        items=tuple(each for each in found if case.restriction.roles_of(set(each.roles)) & procedures.STAFF)
    )


def fetch_display_names(accounts: set[UUID]) -> dict[UUID, str]:
    """Return the display names of accounts, up to registry's limit for one query."""
    if not accounts:
        return {}
    found = send_query(NameColleagues(account_ids=tuple(sorted(accounts)[:_NAMES_BATCH_SIZE])))
    return {each.account_id: each.name for each in found.items}
