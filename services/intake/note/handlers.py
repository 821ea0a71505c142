"""The command handler for internal notes."""

from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.commands import command
from contracts.intake.commands.notes import AddNote
from contracts.intake.views.notes import NoteReceipt
from services.intake.case.store.repository import OF_CASE, CaseStore
from services.intake.case.store.saving import load_for_command, refresh_pages
from services.intake.note import note
from services.intake.note.repository import NoteJournal


def add_note(command: AddNote, uow: UnitOfWork) -> NoteReceipt:
    """内部备注, 交接: add a note to a case, and hand the case over if a colleague is named."""
    case = load_for_command(uow, command.case_id)
    written = note.write(case, command, uow.principal, now=uow.now)
    uow.store(NoteJournal).append(written)
    if written.to is not None:
        updated, event = note.hand_over(case, written.to, now=uow.now)
        uow.store(CaseStore).put(case.case_id, updated)
        subject = str(case.case_id)
        uow.outbox.event(event, subject=subject, sequence=updated.emitted, ordering_key=subject)
    else:
        refresh_pages(case, uow, of_reporter=False)
    return NoteReceipt(note_id=written.note_id, case_id=case.case_id)


COMMANDS = (command(AddNote, add_note, loads=(OF_CASE,)),)
