"""Reorganisations 区划调整, the history of places, and the chart of the organisation."""

from uuid import UUID

import msgspec
from flask import Response

from contracts.dispatch.queries import CountDepartmentOrders, CountOpenOrders
from contracts.governance.queries import GetCivicEffects
from contracts.governance.views.funds import FundsChange, UnderWay
from contracts.intake.queries import CountOpenCases
from contracts.registry.commands import organisation as commands
from contracts.registry.queries import organisation as queries
from contracts.vocabulary import Role
from gateway.app_services import send_query
from gateway.auth.access import DISPATCHER, PUBLIC, only
from gateway.http.responses import answer
from gateway.routes.common import WORDS
from gateway.routing.routes import Routes

routes = Routes("organisation", "Reorganisations, the history of places, and the organisation chart.")

_ONE = "/reorganisations/<uuid:reorganisation_id>"
_STAFF = only(Role.DISPATCHER, Role.INSPECTOR, Role.CLERK, Role.COMMITTEE)
_HEIRS = only(Role.DISPATCHER, Role.CLERK, Role.COMMITTEE)
_STEP = ("not_found", "illegal_transition")
_PLANNED = (*_STEP, "stale_version", "unfit_plan")
_DRAFT = {
    "title": "第二社区并入第一社区",
    "effective_on": "2027-06-01",
    "plan": {"ended": [{"place": "c38", "heir": "c37"}]},
}


class ReorganisationPreview(msgspec.Struct, frozen=True, kw_only=True):
    """The effects of a reorganisation: open cases and orders, funds, and pending decisions.

    `office_orders` are the open orders of the street offices that end.
    """

    open_cases: int
    open_orders: int
    office_orders: int
    funds: tuple[FundsChange, ...]
    under_way: tuple[UnderWay, ...]


routes.query("/organisation", queries.GetChart, PUBLIC)
routes.query("/organisation/staff", queries.ListStaffOfUnits, DISPATCHER)
routes.query(
    "/reference/places/<string:code>/history", queries.GetPlaceHistory, PUBLIC, problems=("not_found",)
)
routes.query("/reorganisations", queries.ListReorganisations, PUBLIC)
routes.query("/reorganisations/files", queries.ListReorganisationFiles, _STAFF)
routes.query(_ONE, queries.GetReorganisation, PUBLIC, problems=("not_found",))
routes.query(f"{_ONE}/file", queries.GetReorganisationFile, _STAFF, problems=("not_found",))


@routes.view(
    "GET",
    f"{_ONE}/preview",
    only(Role.DISPATCHER, Role.INSPECTOR),
    answer=ReorganisationPreview,
    problems=("not_found", "unfit_plan"),
)
def reorganisation_preview(reorganisation_id: UUID) -> Response:
    """Preview a reorganisation's effects as of today. If it is in force, funds are as of its date."""
    planned = send_query(queries.GetPlannedEvent(reorganisation_id=reorganisation_id))
    event, offices = planned.event, planned.ending_offices
    of_departments = send_query(CountDepartmentOrders()).departments if offices else {}
    civic, cases, orders = (
        send_query(GetCivicEffects(event=event)),
        send_query(CountOpenCases()),
        send_query(CountOpenOrders()),
    )
    return answer(
        ReorganisationPreview(
            open_cases=sum(cases.grids.get(each.grid, 0) for each in event.grids),
            open_orders=sum(orders.grids.get(each.grid, 0) for each in event.grids),
            office_orders=sum(of_departments.get(each, 0) for each in offices),
            funds=civic.funds,
            under_way=civic.under_way,
        )
    )


routes.command(
    "/reorganisations",
    commands.DraftReorganisation,
    DISPATCHER,
    makes="reorganisation",
    status=201,
    problems=("unfit_plan", *WORDS),
    example=_DRAFT,
)
routes.command(
    f"{_ONE}/plan", commands.EditReorganisation, DISPATCHER, problems=(*_PLANNED, *WORDS), example=_DRAFT
)
routes.command(
    f"{_ONE}/consultation",
    commands.ConsultOnReorganisation,
    DISPATCHER,
    problems=_PLANNED,
    example={"until": "2027-05-01"},
)
routes.command(
    f"{_ONE}/approval",
    commands.ApproveReorganisation,
    DISPATCHER,
    problems=(*_PLANNED, "too_early", "another_reorganisation", *WORDS),
    example={"document": "关于调整社区区划的批复", "opinions": "居民希望保留原服务点，已采纳。"},
)
routes.command(
    f"{_ONE}/elections",
    commands.RecordElection,
    DISPATCHER,
    problems=(*_STEP, "unfit_plan", "conflict", *WORDS),
    example={
        "community": "c37",
        "body": "representatives",
        "elected_on": "2027-05-20",
        "document": "选举结果报告单",
    },
)
routes.command(
    f"{_ONE}/handover",
    commands.SignHandover,
    _HEIRS,
    problems=(*_STEP, *WORDS),
    example={
        "place": "c38",
        "kind": "seal",
        "giver": "原居委会主任",
        "taker": "新居委会主任",
        "day": "2027-06-04",
    },
)
routes.command(
    f"{_ONE}/settlement", commands.SettleReorganisation, _HEIRS, problems=(*_STEP, "handover_open")
)
routes.command(
    f"{_ONE}/withdrawal",
    commands.WithdrawReorganisation,
    DISPATCHER,
    problems=(*_STEP, *WORDS),
    example={"reason": "多数居民不赞成"},
)
