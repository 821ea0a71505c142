"""Passing an order down 转派, and the review 审核 of an answer before it leaves its unit."""

from typing import Any
from uuid import UUID

from flask import Response
from msgspec.structs import replace

from chassis.refusal import Invalid
from contracts.dispatch import drafts
from contracts.dispatch.views import OrderReceipt
from contracts.registry.events import Tier
from contracts.registry.queries.accounts import ListHandlers
from contracts.registry.queries.reference import ListPlaces
from gateway.app_services import principal, send_command, send_query
from gateway.auth.access import HANDLERS
from gateway.http.headers import command_id
from gateway.http.responses import answer
from gateway.routes.common import WORDS
from gateway.routes.dispatch.department import ORDER
from gateway.routing.routes import Routes
from gateway.schemas.derived import body_of

routes = Routes("drafts", "Passing an order down, and reviewing an answer.")

_STEP = ("unknown_order", "illegal_transition", "key_reused", "conflict", *WORDS)
_RESULT_ID = "0198a0c4-6d1e-7c55-9b0e-3f6f2f6c8a11"


def _add_communities(terms: drafts.PassingTerms) -> drafts.PassingTerms:
    """Fill in the street's current communities, and reduce `vacant` to those among them.

    The gateway does this because dispatch does not know which communities lie in a street.
    """
    places = send_query(ListPlaces(tier=Tier.COMMUNITY))
    own = tuple(each.code for each in places if each.parent in terms.streets)
    return replace(terms, communities=own, vacant=tuple(each for each in own if each in terms.vacant))


routes.query(
    f"{ORDER}/passing", drafts.GetPassingTerms, HANDLERS, finish=_add_communities, problems=("unknown_order",)
)


@routes.view(
    "POST",
    f"{ORDER}/passing",
    HANDLERS,
    body=body_of(drafts.PassDownOrder, without=("command_id", "order_id")),
    answer=OrderReceipt,
    problems=(*_STEP, "not_the_lead"),
    example={"community": "c12", "text": "请联系农户清运, 并电话告知上报人。"},
)
def pass_down_order(body: dict[str, Any], order_id: UUID) -> Response:
    """转派: pass the work on your street office's order down to one of the street's communities.

    An order that is not signed for yet is signed for in the same step. The street office stays responsible,
    and its time limit does not change. Leave out `community` to take the work back.
    """
    command = command_id(principal().subject)
    if (community := body.get("community")) is not None:
        terms = _add_communities(send_query(drafts.GetPassingTerms(order_id=order_id)))
        if community not in terms.communities:
            raise Invalid("choose one of your street's communities", field="community")
    return answer(send_command(drafts.PassDownOrder(command_id=command, order_id=order_id, **body)))


routes.command(
    f"{ORDER}/draft/approval",
    drafts.ApproveDraft,
    HANDLERS,
    problems=(*_STEP, "parts_open", "evidence_missing", "person_absent"),
    example={"result_id": _RESULT_ID},
)
routes.command(
    f"{ORDER}/draft/return",
    drafts.SendDraftBack,
    HANDLERS,
    problems=_STEP,
    example={"result_id": _RESULT_ID, "reason": "请补充清理后的照片。"},
)
routes.query("/department/approvers", drafts.GetApprovers, HANDLERS)


@routes.view(
    "POST",
    "/department/approvers",
    HANDLERS,
    body=body_of(drafts.SetApprovers, without=("command_id",)),
    answer=drafts.Approvers,
    problems=("key_reused",),
    example={"accounts": []},
)
def set_approvers(body: dict[str, Any]) -> Response:
    """Choose who approves your unit's answers. Once there are approvers, only they may change this."""
    command = command_id(principal().subject)
    accounts = tuple(body["accounts"])
    if not set(accounts) <= {each.account_id for each in send_query(ListHandlers()).items}:
        raise Invalid("choose somebody who works in your department today", field="accounts")
    return answer(send_command(drafts.SetApprovers(command_id=command, accounts=accounts)))
