"""The grid worker's round 进格入户: visits, promises and the diary."""

import csv
import io
from functools import partial
from typing import Any

from flask import Response

from chassis import spreadsheet
from chassis.refusal import Invalid
from contracts.registry.commands import rounds
from contracts.registry.queries.rounds import (
    GetErrand,
    GetGridLedger,
    GetHomeLedger,
    GetRound,
    GetServiceCard,
    ListDoorsteps,
    ListEntries,
    ListErrands,
    ListServiceCards,
)
from contracts.registry.views.rounds import Met
from contracts.vocabulary import Role
from gateway.app_services import send_query
from gateway.auth.access import PUBLIC, only
from gateway.http.responses import answer_with_table
from gateway.routes.common import WORDS
from gateway.routes.open_data import build_csv_query
from gateway.routing.routes import Routes

routes = Routes("round", "The grid worker's round: visits, promises and the diary.")

_CARERS = only(Role.GRID_WORKER, Role.CLERK)
_ENTRY = ("unknown_household", "nothing_written", *WORDS)
_MAX_PAGES, _PAGE = 100, 100
_HEADING = ("时间", "记录人", "户编码", "住址", "走访结果", "情况", "答应的事", "期限", "案件")
_MET = {
    Met.SPOKE: "见到了",
    Met.PHONED: "通了电话",
    Met.NOT_HOME: "不在家",
    Met.DECLINED: "不需要走访",
    None: "",
}
_HOUSEHOLD = "c02-g01-s01-d1-h101"

routes.query("/round", GetRound, _CARERS)
routes.query("/round/homes", ListDoorsteps, _CARERS)
routes.query("/round/homes/<string:household>", GetHomeLedger, _CARERS, problems=("not_found",))
routes.query("/round/people", GetGridLedger, only(Role.GRID_WORKER))
routes.query("/round/errands", ListErrands, _CARERS, problems=("malformed_cursor",))
routes.query("/round/errands/<uuid:commitment_id>", GetErrand, _CARERS, problems=("not_found",))
routes.query("/round/cards", ListServiceCards, _CARERS)
routes.query("/cards/<string:code>", GetServiceCard, PUBLIC, problems=("not_found",))
routes.query("/diary", ListEntries, _CARERS, problems=("malformed_cursor",))
routes.command(
    "/diary",
    rounds.WriteEntry,
    _CARERS,
    makes="entry",
    status=201,
    problems=(*_ENTRY, "not_found", "illegal_transition"),
    example={
        "household": _HOUSEHOLD,
        "met": "spoke",
        "heard": "膝盖不好，下楼买药不方便。",
        "promise": "周五带药上门",
        "promise_by": "2026-03-06",
    },
)
routes.command(
    "/cases/<uuid:case_id>/diary",
    rounds.WriteEntryOfCase,
    _CARERS,
    makes="entry",
    status=201,
    problems=(*_ENTRY, "not_found", "illegal_transition"),
    example={"household": _HOUSEHOLD, "heard": "楼道灯不亮，晚上不敢下楼。"},
)
routes.command(
    "/diary/<uuid:entry_id>/corrections",
    rounds.CorrectEntry,
    _CARERS,
    problems=("not_found", "entry_withdrawn", *_ENTRY),
    example={"heard": "膝盖不好，下楼买菜不方便。"},
)
routes.command(
    "/diary/<uuid:entry_id>/withdrawal",
    rounds.WithdrawEntry,
    _CARERS,
    problems=("not_found", "entry_withdrawn", *WORDS),
    example={"reason": "同一次走访记了两遍"},
)
routes.command(
    "/round/visits",
    rounds.PlanVisits,
    _CARERS,
    makes="commitment",
    status=201,
    problems=("unknown_household", "visited_already", *WORDS),
    example={"household": _HOUSEHOLD, "every_days": 30, "about": "独居，腿脚不便；本人同意每月走访"},
)
routes.command(
    "/round/errands",
    rounds.TakeErrand,
    _CARERS,
    makes="commitment",
    status=201,
    problems=("unknown_household", "evidence_missing", *WORDS),
    example={
        "household": _HOUSEHOLD,
        "about": "补办残疾人证",
        "scope": "代为提交申请，代领证件",
        "until": "2026-03-31",
        "deputy": "李晓明",
        "signed": True,
        "originals": ["身份证"],
        "copies": ["病历"],
    },
)
routes.command(
    "/round/errands/<uuid:commitment_id>/corrections",
    rounds.CorrectErrand,
    _CARERS,
    problems=("not_found", "unknown_household", "evidence_missing", *WORDS),
    example={"originals": ["身份证", "户口簿"], "signed": True},
)
routes.command(
    "/round/<uuid:commitment_id>/submission",
    rounds.HandInErrand,
    _CARERS,
    problems=("not_found", "illegal_transition", *WORDS),
    example={"office": "区残联窗口"},
)
routes.command(
    "/round/<uuid:commitment_id>/completion",
    rounds.FinishErrand,
    _CARERS,
    problems=("not_found", "illegal_transition", "evidence_missing"),
    example={"signed": True},
)
routes.command(
    "/round/<uuid:commitment_id>/end",
    rounds.EndCommitment,
    _CARERS,
    problems=("not_found", "illegal_transition", "evidence_missing", *WORDS),
    example={"reason": "已搬到女儿家"},
)


@routes.view(
    "GET",
    "/diary/file",
    _CARERS,
    query=build_csv_query(ListEntries, without=("case_id", "withdrawn")),
    binary=("text/csv",),
)
def diary_file(query: dict[str, Any]) -> Response:
    """Export the diary as CSV, without confidential and withdrawn entries.

    Above 10,000 entries, set a later `since`.
    """
    cell = partial(spreadsheet.format_cell, plain_codes=query.pop("plain_codes"))
    file = io.StringIO()
    cursor = None
    table = csv.writer(file)
    table.writerow(_HEADING)
    for _ in range(_MAX_PAGES):
        page = send_query(ListEntries(**query, cursor=cursor, limit=_PAGE))
        for each in (entry for entry in page.items if not entry.confidential and not entry.withdrawn_at):
            place = (each.household, each.address and each.address.zh)
            said = (_MET[each.met], each.heard, each.promise, each.promise_by, each.case_id)
            table.writerow(map(cell, (each.at, each.by, *place, *said)))
        if (cursor := page.next_cursor) is None:
            return answer_with_table(file.getvalue().encode("utf-8-sig"), "diary.csv")
    raise Invalid("too many entries for one file; choose a shorter period", field="since")
