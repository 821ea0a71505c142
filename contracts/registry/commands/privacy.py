"""Commands on a person's own data, and requests to correct or delete it.

The texts are personal. They travel by RPC alone, and are never stored with a command.
"""

from typing import Annotated, ClassVar
from uuid import UUID

from contracts.limits import described, limited
from contracts.registry.commands.base import RegistryCommand
from contracts.registry.views.privacy import DataRequestReceipt, DataWish

_Text = Annotated[str, limited(maxLength=500)]


class AskAboutOwnData(RegistryCommand[DataRequestReceipt]):
    """Request the deletion of your data, or its correction with a description of the mistake.

    `GET /me/data` shows the state of the request.
    """

    method: ClassVar[str] = "ask_about_own_data"
    secrets: ClassVar[tuple[str, ...]] = ("text",)
    command_id: UUID
    request_id: UUID
    kind: DataWish
    text: _Text = ""


class NoteDataRequest(RegistryCommand[DataRequestReceipt]):
    """Record a data request that a resident of your community makes at the service window."""

    method: ClassVar[str] = "note_data_request"
    secrets: ClassVar[tuple[str, ...]] = ("text",)
    command_id: UUID
    request_id: UUID
    person_id: UUID
    kind: DataWish
    text: _Text = ""


class AnswerDataRequest(RegistryCommand[DataRequestReceipt]):
    """Answer a request about the data of a person of your community.

    Correct the data first, by `POST /people/{person_id}/corrections`. A deletion is carried out when a second
    member of staff agrees, and cannot be undone.
    """

    method: ClassVar[str] = "answer_data_request"
    secrets: ClassVar[tuple[str, ...]] = ("answer",)
    worked_out: ClassVar[tuple[str, ...]] = ("open_cases",)
    command_id: UUID
    request_id: UUID
    person_id: UUID
    agreed: bool
    answer: Annotated[_Text, described("The answer to the person; required for a refusal.")] = ""
    open_cases: Annotated[int, described("How many reports of the person are not settled yet.")] = 0
