"""Writing a note: load the case, decide, save."""

from operator import attrgetter

from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.commands import command
from contracts.intake.commands.notes import AddNote
from contracts.intake.views.notes import NoteReceipt
from services.intake.case.persistence import case_of_command
from services.intake.case.repository import CaseStore
from services.intake.note import note
from services.intake.note.repository import Written


def add_note(command: AddNote, uow: UnitOfWork) -> NoteReceipt:
    """内部备注, 交接."""
    case = case_of_command(uow, command.case_id)
    written = note.write(case, command, uow.principal, now=uow.now)
    uow.store(Written).append(written)
    if written.to is not None:
        told, event = note.handed_over(case, written.to, now=uow.now)
        uow.store(CaseStore).put(case.case_id, told)
        subject = str(case.case_id)
        uow.outbox.event(event, subject=subject, sequence=told.emitted, ordering_key=subject)
    return NoteReceipt(note_id=written.note_id, case_id=case.case_id)


COMMANDS = (command(AddNote, add_note, loads=((CaseStore, attrgetter("case_id")),)),)
