"""Adds to a roll call what intake knows: the supply that has failed, and the reports of its homes."""

from collections.abc import Iterable
from uuid import UUID

from msgspec import UNSET
from msgspec.structs import replace

from chassis.rpc_client import NoAnswer, RemoteRefusal, ServiceUnavailable
from contracts.intake.incident_queries import GetPublicIncident, ListHelpRequests
from contracts.intake.views.needs import HelpRequestView
from contracts.registry.views.canvasses import (
    CanvassCaseDraft,
    CanvassTargetView,
    CanvassView,
    ReportedHome,
    RunningCanvasses,
)
from contracts.vocabulary import Name
from gateway.app_services import TIMEOUT_S, send_query

# The rest of the list must not wait long for intake.
_LIST_TIMEOUT_S = 2.0


def add_reports(canvass: CanvassView) -> CanvassView:
    """Give a roll call its supply and its homes' words and addresses, unless intake is unavailable."""
    if not canvass.is_roll_call:
        return canvass
    try:
        incident = send_query(GetPublicIncident(incident_id=canvass.canvass_id), timeout_s=_LIST_TIMEOUT_S)
        found = _fetch((each.report.case_id for each in canvass.targets if each.report), _LIST_TIMEOUT_S)
    except RemoteRefusal, ServiceUnavailable, NoAnswer:
        return canvass
    targets = (
        _add_report(each, found.get(each.report.case_id)) if each.report else each for each in canvass.targets
    )
    return replace(canvass, targets=tuple(targets), supply=incident.supply or UNSET)


def add_reports_to_all(running: RunningCanvasses) -> RunningCanvasses:
    """Apply `add_reports` to every canvass."""
    return RunningCanvasses(items=tuple(map(add_reports, running.items)))


def find_address(draft: CanvassCaseDraft) -> str:
    """Return the address of a home that the register does not have, and nothing for any other."""
    found = _fetch([draft.report_id] if draft.report_id else [])
    return "".join(each.address for each in found.values())


def _fetch(case_ids: Iterable[UUID], timeout_s: float = TIMEOUT_S) -> dict[UUID, HelpRequestView]:
    query = ListHelpRequests(case_ids=tuple(case_ids))
    return (
        {each.case_id: each for each in send_query(query, timeout_s=timeout_s).items}
        if query.case_ids
        else {}
    )


def _add_report(target: CanvassTargetView, request: HelpRequestView | None) -> CanvassTargetView:
    if request is None:
        return target
    report = ReportedHome(case_id=request.case_id, text=request.text, said_yes=request.said_yes)
    is_known = target.household or not request.address
    address = target.address if is_known else Name(zh=request.address, en=request.address)
    return replace(target, report=report, address=address)
