"""Who is approved for a service: a mirror of intake's decisions, by which lists filter."""

from collections.abc import Sequence
from uuid import UUID

import sqlalchemy as sa
from msgspec import UNSET
from msgspec.structs import asdict, replace
from sqlalchemy import Connection

from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.events import on
from chassis.refusal import Forbidden, Invalid
from contracts.intake.approval_events import ApprovalChanged
from contracts.registry.views.lists import PeopleFilter
from services.registry.residents.people.selection import SelectedPerson

_REMOVE = sa.text("DELETE FROM service_approval WHERE case_id = :case_id")
# The applicant may have been deleted, or never have been on the register. The lock makes a deletion wait.
_ADD = sa.text("""
INSERT INTO service_approval (case_id, person_id, service, department)
SELECT :case_id, person_id, :code, :department FROM person WHERE person_id = :person_id FOR KEY SHARE
""")
_FIND = sa.text(
    "SELECT person_id, department FROM service_approval WHERE service = :service AND person_id = ANY(:ids)"
)


def mirror_approval(event: ApprovalChanged, uow: UnitOfWork) -> None:
    """Store, replace or remove the approval of one application."""
    uow.connection.execute(_REMOVE, {"case_id": event.case_id})
    if event.approval is not None:
        uow.connection.execute(_ADD, {"case_id": event.case_id, **asdict(event.approval)})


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
    params = {"service": wanted.service, "ids": [each.person_id for each in people]}
    rows = connection.execute(_FIND, params).all()
    if department is not None and any(each.department != department for each in rows):
        raise Forbidden("another department has decided these applications; only the counts can be given")
    return {each.person_id for each in rows}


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
