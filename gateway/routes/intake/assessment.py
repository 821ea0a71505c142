"""The facts of the bulletin, a unit's own row, weights and frozen months."""

from collections.abc import Mapping
from datetime import date
from typing import Any

from msgspec.structs import replace

from chassis.local_time import add_months
from contracts.intake import bulletin as messages
from contracts.intake.views.bulletin import Bulletin
from contracts.vocabulary import Role
from gateway.app_services import YEAR_TIMEOUT_S
from gateway.auth.access import DISTRICT, only
from gateway.bulletin_facts import fetch_bulletin, fetch_place_names
from gateway.routes.intake.notes import fetch_display_names
from gateway.routing.routes import Routes

routes = Routes("assessment", "The facts of the bulletin, a unit's own row, weights and frozen months.")
_INSPECTOR = only(Role.INSPECTOR)
_FREEZING = ("invalid", "conflict", "key_reused")
_MONTH = {"month": "2026-12-01"}


def _add_place_names(_query: Mapping[str, Any]) -> dict[str, Any]:
    return {"place_names": fetch_place_names()}


def _add_bulletin(command: Mapping[str, Any]) -> dict[str, Any]:
    month: date = command["month"]
    return {"bulletin": fetch_bulletin(month, add_months(month, 1))}


def _add_freeze_names(found: Bulletin) -> Bulletin:
    """Add the name of whoever froze or unfroze the month to each step of that history."""
    names = fetch_display_names({each.by for each in found.freezes})
    return replace(found, freezes=tuple(replace(each, by_name=names.get(each.by)) for each in found.freezes))


routes.query(
    "/figures/bulletin",
    messages.GetBulletin,
    DISTRICT,
    without=("place_names",),
    work_out=_add_place_names,
    finish=_add_freeze_names,
    problems=("invalid",),
    timeout_s=YEAR_TIMEOUT_S,
)
routes.query(
    "/figures/own",
    messages.GetOwnResults,
    only(Role.DEPARTMENT, Role.CLERK, Role.COMMITTEE),
    without=("place_names",),
    work_out=_add_place_names,
    problems=("invalid",),
    timeout_s=YEAR_TIMEOUT_S,
)
routes.query("/figures/assessment", messages.GetAssessment, DISTRICT)
routes.command(
    "/figures/weights",
    messages.SetWeights,
    _INSPECTOR,
    problems=("invalid", "key_reused"),
    example={"weights": {"response": 10, "on_time": 20, "resolution": 35, "overall_satisfaction": 35}},
)
routes.command(
    "/figures/freezing",
    messages.FreezeMonth,
    _INSPECTOR,
    work_out=_add_bulletin,
    problems=_FREEZING,
    example=_MONTH,
)
routes.command("/figures/unfreezing", messages.UnfreezeMonth, _INSPECTOR, problems=_FREEZING, example=_MONTH)
