"""Commands on staff notes on cases, and standard replies."""

from typing import Annotated, ClassVar
from uuid import UUID

from contracts.intake.commands.cases import IntakeCommand
from contracts.intake.views.notes import NoteReceipt, ReplyReceipt
from contracts.limits import described, limited
from contracts.readers import Readers, read_by

_Text = Annotated[str, limited(minLength=1, maxLength=5_000)]


class AddNote(IntakeCommand[NoteReceipt]):
    """内部备注: write a note that only the staff of the district and of the case's place see.

    The case itself does not change. With `to`, it is handed over 交接 to a colleague, who gets a message.
    """

    method: ClassVar[str] = "add_note"
    command_id: UUID
    case_id: UUID
    text: Annotated[_Text, read_by(Readers.STAFF)]
    to: Annotated[UUID, described("A colleague of `GET /cases/{case_id}/colleagues`.")] | None = None


class WriteReply(IntakeCommand[ReplyReceipt]):
    """常用语: save a ready-made reply; operators can make it `shared` with the whole district."""

    method: ClassVar[str] = "write_reply"
    command_id: UUID
    reply_id: UUID
    text: _Text
    shared: bool = False


class DropReply(IntakeCommand[ReplyReceipt]):
    """Delete one of your ready-made replies or, as an operator, a shared one."""

    method: ClassVar[str] = "drop_reply"
    command_id: UUID
    reply_id: UUID
