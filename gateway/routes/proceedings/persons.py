"""The applicant, parties or petitioner of a case: intake knows their ids, and registry their names."""

from collections.abc import Collection
from uuid import UUID

from flask import Response
from msgspec.structs import asdict

from contracts.intake.queries import GetCasePersons
from contracts.registry.queries.people import CheckCasePersons, KeepPersons, RevealCasePersons
from contracts.registry.views.people import CasePersonNames
from gateway.app_services import app_services, principal, send_query
from gateway.auth.access import SIGNED_IN
from gateway.http.responses import answer
from gateway.routes.common import CASE
from gateway.routing.routes import Routes

routes = Routes("case_persons", "The persons of an application, a dispute or a petition.")


def check_and_keep_persons(person_ids: Collection[UUID]) -> None:
    """Check that staff may name these persons in a case, and ask registry not to remove them.

    Raises: `not_found`, `conflict`.
    """
    send_query(CheckCasePersons(person_ids=tuple(person_ids)))
    send_query(KeepPersons(person_ids=tuple(person_ids)))


@routes.view(
    "POST", f"{CASE}/persons", SIGNED_IN, answer=CasePersonNames, keyed=False, problems=("not_found",)
)
def reveal_case_persons(case_id: UUID) -> Response:
    """Return the applicant, parties or petitioner to those who handle the case. The access is logged.

    The result is empty for a department if the case is closed, confidential, or about that department.
    """
    name = (app_services().names.get() or {}).get(principal().department or "")
    allowed = send_query(GetCasePersons(case_id=case_id, department_name="" if name is None else name.zh))
    return answer(send_query(RevealCasePersons(**asdict(allowed))))
