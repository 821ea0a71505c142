"""The catalogue of services, and the steps of an application 申请办事."""

from contracts.intake.application_queries import GetCatalogue, ListApplications
from contracts.intake.commands.applications import (
    SaveCatalogueItem,
    SupplyPapers,
    TakeApplication,
    VoidCertificate,
)
from contracts.vocabulary import Role
from gateway.auth.access import CLERK, OPERATOR, PUBLIC, only
from gateway.routes.common import STEP, WORDS
from gateway.routes.locating import locate_report
from gateway.routes.proceedings.persons import check_persons
from gateway.routing.routes import Routes

routes = Routes("applications", "The catalogue of services, and the steps of an application 申请办事.")

_APPLICATION = "/applications/<uuid:case_id>"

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
routes.query("/applications", ListApplications, only(Role.CLERK, Role.GRID_WORKER))
routes.command(
    "/applications",
    TakeApplication,
    CLERK,
    makes="case",
    status=201,
    location="/cases/{case_id}",
    check=lambda body: check_persons([body["applicant"]]),
    work_out=locate_report,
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
    CLERK,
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
