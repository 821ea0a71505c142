"""Dangers to life: the dispatcher's decision on one, and the rules that detect them."""

from typing import Any

from flask import Response

from contracts.intake.commands.danger import ConfirmDanger, DismissDanger, SaveDangerRules
from contracts.intake.queries import GetDangerRules, ListDangers, TryDangerRules
from contracts.intake.views.danger import DangerTrial
from contracts.vocabulary import Role
from gateway.app_services import send_query
from gateway.auth.access import DISPATCHER, only
from gateway.http.responses import answer
from gateway.routes import lists
from gateway.routes.common import CASE, STEP
from gateway.routing.routes import Routes
from gateway.schemas.derived import body_of

routes = Routes("danger", "Dangers to life, and the rules by which they are recognised.")

_EDITORS = only(Role.DISPATCHER, Role.OPERATOR)
_READERS = only(Role.DISPATCHER, Role.OPERATOR, Role.INSPECTOR)
_RULES = {
    "rules": [{"name": "燃气泄漏", "category": "0402", "lines": ["{燃气}*泄漏、{燃气}味"]}],
    "lists": [{"name": "燃气", "words": "燃气、煤气、天然气"}],
    "misspellings": [{"name": "泄漏", "words": "泄露"}],
    "context": {
        "denial": "没有",
        "possibility": "万一",
        "topic": "演练",
        "past": "去年",
        "recent": "昨天",
        "over": "已修好",
        "present": "现在",
        "urgency": "快来",
        "harmless": "燃气费",
    },
    "examples": True,
    "category": "0490",
}

routes.query("/desks/dangers", ListDangers, DISPATCHER, name="dangers", finish=lists.dangers)
routes.command(f"{CASE}/danger/confirmation", ConfirmDanger, DISPATCHER, problems=STEP)
routes.command(f"{CASE}/danger/dismissal", DismissDanger, DISPATCHER, problems=STEP)
routes.query("/danger-rules", GetDangerRules, _READERS, problems=("not_found",))
routes.command(
    "/danger-rules",
    SaveDangerRules,
    _EDITORS,
    problems=("key_reused", "stale_version", "unreadable_rule", "unknown_category"),
    example={"rules": _RULES},
)


@routes.view(
    "POST",
    "/danger-rules/trial",
    _READERS,
    body=body_of(TryDangerRules),
    answer=DangerTrial,
    keyed=False,
    problems=("unreadable_rule",),
    example={"text": "楼道里有很浓的煤气味"},
)
def try_danger_rules(body: dict[str, Any]) -> Response:
    """Return whether a text counts as a danger, by the rules in force or by unsaved draft rules."""
    return answer(send_query(TryDangerRules(**body)))
