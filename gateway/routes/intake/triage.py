"""The steps of the guidance centre with a report: question, classification, merge and refusal."""

from contracts.intake.commands import cases as commands
from contracts.intake.commands.automatic import SetAutomaticDispatch
from contracts.intake.queries import GetAutomaticDispatch, ListAutomaticCases
from gateway.auth.access import CENTRE, DISPATCHER
from gateway.routes import lists
from gateway.routes.common import CASE, STEP, WORDS
from gateway.routing.routes import Routes

routes = Routes("triage", "Triage of reports by the guidance centre.")

routes.command(
    f"{CASE}/question",
    commands.AskReporter,
    CENTRE,
    public_api=True,
    problems=(*STEP, *WORDS, "reporter_unknown"),
    example={"question": "请问路灯在公交站的哪一侧, 一共几盏不亮?"},
)
routes.command(
    f"{CASE}/classification",
    commands.ClassifyCase,
    CENTRE,
    public_api=True,
    problems=(
        *STEP,
        "unknown_category",
        "unknown_department",
        "unknown_grid",
        "department_accused",
        "conflict",
    ),
    example={"category": "0202", "lead": None, "co_handlers": []},
)
routes.command(
    f"{CASE}/merge",
    commands.MergeCase,
    CENTRE,
    public_api=True,
    problems=(*STEP, "master_not_open", "same_case", "danger_would_be_lost"),
    example={"master": "6a0f4c1e-1f57-5a3d-9a67-2f8e1b0c7d42"},
)
routes.command(
    f"{CASE}/split",
    commands.SplitCase,
    CENTRE,
    public_api=True,
    makes="second",
    status=201,
    location="/cases/{case_id}",
    problems=(*STEP, *WORDS, "conflict"),
    example={"text": "另外小区南门的井盖也坏了, 走路会踩空。"},
)
routes.command(
    f"{CASE}/refusal",
    commands.RefuseCase,
    CENTRE,
    public_api=True,
    problems=STEP,
    example={"reason": "in_court", "channel": "court"},
)
routes.query("/automatic-dispatch", GetAutomaticDispatch, DISPATCHER)
routes.command(
    "/automatic-dispatch",
    SetAutomaticDispatch,
    DISPATCHER,
    problems=("key_reused",),
    example={"enabled": True, "precision_percent": 97},
)
routes.query("/automatic-dispatch/cases", ListAutomaticCases, DISPATCHER, finish=lists.enrich_automatic)
