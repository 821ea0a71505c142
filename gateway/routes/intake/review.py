"""What supervisors and auditors read."""

from uuid import UUID

from flask import Response
from msgspec.structs import replace

from contracts.intake.queries import GetProcedureCounts, ListStepActors
from contracts.intake.views.review import StepActors
from contracts.vocabulary import Role
from gateway.app_services import send_query
from gateway.auth.access import only
from gateway.http.responses import answer
from gateway.routes.common import CASE
from gateway.routes.intake.notes import fetch_display_names
from gateway.routing.routes import Routes

routes = Routes("review", "The counts of procedures, and who acted on a case.")

routes.query(
    "/figures/procedures",
    GetProcedureCounts,
    only(Role.DISPATCHER, Role.INSPECTOR, Role.ARCHIVIST, Role.OPERATOR, Role.CLERK, Role.COMMITTEE),
    problems=("invalid",),
)


@routes.view(
    "GET", f"{CASE}/actors", only(Role.ARCHIVIST, Role.INSPECTOR), answer=StepActors, problems=("not_found",)
)
def step_actors(case_id: UUID) -> Response:
    """Return the names of the staff who took the steps of a case, for an audit."""
    found = send_query(ListStepActors(case_id=case_id)).items
    names = fetch_display_names({each.account_id for each in found})
    named = (replace(each, name=names[each.account_id]) for each in found if each.account_id in names)
    return answer(StepActors(items=tuple(named)))
