"""The catalogue of services, and the steps of an application 申请办事."""

from collections.abc import Mapping
from typing import Any

from chassis.refusal import Forbidden, Invalid
from contracts.intake.application_queries import GetCatalogue, ListApplications
from contracts.intake.commands.applications import (
    SaveCatalogueItem,
    SupplyPapers,
    TakeApplication,
    VoidCertificate,
)
from contracts.registry.queries.people import CheckCasePersons, GetOwnHome, KeepPersons
from contracts.registry.queries.reference import FindGrid
from contracts.vocabulary import Role
from gateway.app_services import principal, send_query
from gateway.auth.access import CLERK, OPERATOR, PUBLIC, only
from gateway.routes.common import STEP, WORDS
from gateway.routes.locating import locate_report
from gateway.routes.proceedings.persons import check_and_keep_persons
from gateway.routing.private_cases import record_report
from gateway.routing.routes import Routes

routes = Routes("applications", "The catalogue of services, and the steps of an application 申请办事.")

_APPLICATION = "/applications/<uuid:case_id>"
_WINDOW_OR_HOME = only(Role.CLERK, Role.RESIDENT)


def _locate_applicant(application: Mapping[str, Any]) -> dict[str, Any]:
    """Check that the caller may apply for the applicant, and look up the place. Raises: Refusal."""
    caller = principal()
    has_place = application.get("household") or application.get("grid")
    if not caller.has(Role.RESIDENT) or (caller.has(Role.CLERK) and has_place):
        check_and_keep_persons([application["applicant"]])
        return locate_report(application)
    if not caller.is_proven:
        raise Forbidden("to apply, sign in as a registered resident, or go to the service centre")
    members = send_query(GetOwnHome(members=True)).members or ()
    member = next((each for each in members if each.person_id == application["applicant"]), None)
    if member is None:
        raise Invalid(
            "apply for yourself or your household; others apply at the service centre", field="applicant"
        )
    send_query(KeepPersons(person_ids=(member.person_id,)))
    record_report(application)
    found = send_query(FindGrid(building=member.household))
    return {"found_grid": found.grid, "found_place": found.place}


def _check_applicant(query: Mapping[str, Any]) -> None:
    """Check that staff may ask about the applicant; intake picks out a caller's own. Raises: Refusal."""
    if query.get("applicant") and not query.get("mine"):
        send_query(CheckCasePersons(person_ids=(query["applicant"],)))


routes.query("/catalogue", GetCatalogue, PUBLIC)
routes.command(
    "/catalogue",
    SaveCatalogueItem,
    OPERATOR,
    problems=("not_found", "key_reused"),
    example={
        "name": "老年人助餐补贴",
        "eligibility": "年满70周岁的本区居民。",
        "papers": ["身份证"],
        "category": "0804",
        "department": "MZJ",
        "working_days": 5,
    },
)
routes.query(
    "/applications",
    ListApplications,
    only(Role.CLERK, Role.GRID_WORKER, Role.RESIDENT),
    check=_check_applicant,
    problems=("not_found",),
)
routes.command(
    "/applications",
    TakeApplication,
    _WINDOW_OR_HOME,
    makes="case",
    status=201,
    location="/cases/{case_id}",
    work_out=_locate_applicant,
    problems=(
        "not_found",
        "foreign_grid",
        "unknown_grid",
        "place_unclear",
        "unknown_media",
        "key_reused",
        "conflict",
    ),
    example={
        "item": "old-age",
        "applicant": "7c1d2f57-5b0e-5a7a-8f0f-1f0d3b6c9e22",
        "household": "c02-g02-s11-d1-h101",
        "received": ["身份证", "户口簿"],
    },
)
routes.command(
    f"{_APPLICATION}/papers",
    SupplyPapers,
    _WINDOW_OR_HOME,
    problems=(*STEP, "unknown_media"),
    example={"received": ["身份证", "户口簿", "本人银行卡或社保卡"]},
)
routes.command(
    f"{_APPLICATION}/voiding",
    VoidCertificate,
    CLERK,
    problems=(*STEP, *WORDS),
    example={"reason": "选错了申请人，原件已收回。"},
)
