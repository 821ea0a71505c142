"""Who is approved for a service: an encrypted mirror of intake's decisions, by which lists filter."""

from collections.abc import Sequence
from uuid import UUID

import msgspec
import sqlalchemy as sa
from msgspec import UNSET
from msgspec.structs import replace
from sqlalchemy import Connection

from chassis.crypto.sealing import ColumnRef
from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.events import on
from chassis.refusal import Forbidden, Invalid
from chassis.yielding import iter_yielding
from contracts.intake.approval_events import ApprovalChanged
from contracts.registry.views.lists import PeopleFilter
from services.registry.residents.people.selection import SelectedPerson
from services.registry.residents.people.settings import get_person_settings
from services.sealed_approvals import Approval, encode_approval, open_event

_REMOVE = sa.text("DELETE FROM service_approval WHERE case_id = :case_id")
# The applicant may have been deleted, or never have been on the register. The lock makes a deletion wait.
_ADD = sa.text("""
INSERT INTO service_approval (case_id, person_id, approval)
SELECT :case_id, person_id, :approval FROM person WHERE person_id = :person_id FOR KEY SHARE
""")
_FIND = sa.text("SELECT case_id, approval FROM service_approval WHERE person_id = ANY(:ids)")


def mirror_approval(event: ApprovalChanged, uow: UnitOfWork) -> None:
    """Store, replace or remove the approval of one application."""
    uow.connection.execute(_REMOVE, {"case_id": event.case_id})
    if approval := open_event(event):
        sealed = get_person_settings().vault.seal(encode_approval(approval), _locate(event.case_id))
        row = {"case_id": event.case_id, "person_id": approval.person_id, "approval": sealed}
        uow.connection.execute(_ADD, row)


def _locate(case_id: UUID) -> ColumnRef:
    return ColumnRef("service_approval", case_id, "approval")


def _load_approvals(connection: Connection, people: Sequence[SelectedPerson]) -> list[Approval]:
    vault = get_person_settings().vault
    rows = connection.execute(_FIND, {"ids": [each.person_id for each in people]}).all()
    return [
        msgspec.json.decode(vault.open(sealed, _locate(case_id)), type=Approval)
        for case_id, sealed in iter_yielding(rows)
    ]


def drop_service(wanted: PeopleFilter) -> PeopleFilter:
    """Return a filter without its conditions on approvals."""
    return replace(wanted, service=UNSET, approved=UNSET)


def find_approved(
    connection: Connection,
    people: Sequence[SelectedPerson],
    wanted: PeopleFilter,
    *,
    department: str | None = None,
) -> set[UUID]:
    """Return those of `people` who are approved for the filter's service.

    A `department` that is to read the result may learn only of its own decisions. Raises: Forbidden, Invalid.
    """
    if not wanted.service:
        raise Invalid("choose the service whose approvals the list is about", field="service")
    found = [each for each in _load_approvals(connection, people) if each.code == wanted.service]
    if department is not None and any(each.department != department for each in found):
        raise Forbidden("another department has decided these applications; only the counts can be given")
    return {each.person_id for each in found}


def filter_by_approval(
    connection: Connection,
    people: list[SelectedPerson],
    wanted: PeopleFilter,
    *,
    department: str | None = None,
) -> list[SelectedPerson]:
    """Return the people who meet a filter's condition on approvals. Raises: Forbidden, Invalid."""
    if wanted.approved is UNSET:
        return people
    approved = find_approved(connection, people, wanted, department=department)
    return [each for each in people if (each.person_id in approved) == wanted.approved]


EVENTS = (on(ApprovalChanged, mirror_approval),)
