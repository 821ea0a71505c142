"""Writes the new address into the applications that have followed their applicants."""

from uuid import UUID

import sqlalchemy as sa

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.sql import equals_any, text_at
from chassis.processing.queries import answer_system
from contracts.intake.application_queries import ListMovedApplicants, NoteApplicantHomes
from services.intake.case.lifecycle.advancing import Outcome
from services.intake.case.model.absence import is_secret
from services.intake.case.model.tables import cases
from services.intake.case.steps.placing import compute_place
from services.intake.case.store.repository import CaseStore
from services.intake.case.store.saving import save

c = cases.c
_LACKS_DOOR = sa.and_(
    c.closed_at.is_(None),
    c.proceeding.is_not(None),
    sa.func.jsonb_array_length(c.absent) == 0,
    c.watch_building.is_not(None),
    c.reporter_id.is_not(None),
    c.address == "",
    text_at(c.proceeding, "application").is_not(None),
)


def list_moved(database: Database, _context: Context, _query: ListMovedApplicants) -> tuple[UUID, ...]:
    """Return the applicants who have moved, and whose open applications have a building but no address."""
    with database.reading() as connection:
        return tuple(connection.scalars(sa.select(c.reporter_id).where(_LACKS_DOOR).distinct()))


def note_homes(database: Database, context: Context, query: NoteApplicantHomes) -> None:
    """Fill in the address of each application that has only a building, from its applicant's home.

    An applicant who has moved on to another building is skipped; the event about that move handles it.
    """
    lacking = CaseStore.select().where(_LACKS_DOOR, equals_any(c.reporter_id, query.homes))
    with database.writing(context) as uow:
        for case in uow.store(CaseStore).lock_selected(lacking.order_by(c.case_id).with_for_update()):
            home = query.homes.get(case.report.reporter_id) if case.report.reporter_id else None
            if home and home.building.code == case.place.watch_building and not is_secret(case):
                placed = case.with_changes(**compute_place(home, "", None), watch_building=None)
                save(Outcome(placed, (), ()), uow)


QUERIES = (answer_system(ListMovedApplicants, list_moved), answer_system(NoteApplicantHomes, note_homes))
