"""Notes carry the names of colleagues, and a case is handed over to nobody else."""

from datetime import UTC, datetime
from uuid import UUID, uuid4

from contracts.intake.views.notes import Colleague, Colleagues, Note, NoteReceipt, Notes
from contracts.vocabulary import Role
from tests.component.gateway.cell import Cell, a_view

CASE, WRITER, COLLEAGUE, GONE = (uuid4() for _ in range(4))
TEXT = "上报人上午不在家，请下午联系。"


def people(*names: tuple[UUID, str]) -> Colleagues:
    return Colleagues(
        items=tuple(Colleague(account_id=who, name=name, roles=(Role.CLERK,)) for who, name in names)
    )


def test_a_note_names_its_writer_and_the_colleague_as_far_as_they_are_known(cell: Cell) -> None:
    at = datetime(2026, 3, 2, tzinfo=UTC)
    notes = (
        Note(note_id=uuid4(), at=at, by=WRITER, to=COLLEAGUE, text=TEXT),
        Note(note_id=uuid4(), at=at, by=GONE, text=TEXT),
    )
    cell.rpc.tell("intake", "notes_on_case", Notes(case_id=CASE, items=notes))
    cell.rpc.tell("registry", "name_colleagues", people((WRITER, "王建国"), (COLLEAGUE, "李秀英")))
    answer = cell.get(f"/cases/{CASE}/notes", token=cell.token("clerk", community="c01"))
    named = [(each["by_name"], each["to_name"]) for each in answer.get_json()["items"]]
    assert named == [("王建国", "李秀英"), (None, None)]


def test_a_case_is_handed_over_only_to_somebody_who_can_open_it(cell: Cell) -> None:
    cell.rpc.tell("intake", "get_case", a_view())
    cell.rpc.tell("registry", "colleagues", people((COLLEAGUE, "李秀英")))
    cell.rpc.tell("intake", "add_note", NoteReceipt(note_id=uuid4(), case_id=CASE))
    clerk = cell.token("clerk", community="c01")
    refused = cell.post(f"/cases/{CASE}/notes", {"text": TEXT, "to": str(GONE)}, token=clerk)
    assert (refused.status_code, refused.get_json()["fields"]["field"]) == (422, "to")
    written = cell.post(f"/cases/{CASE}/notes", {"text": TEXT, "to": str(COLLEAGUE)}, token=clerk)
    assert written.status_code == 201
