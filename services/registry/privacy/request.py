"""A request to correct or delete a person's data, and how it is answered. Pure."""

from datetime import datetime
from uuid import UUID

import msgspec

from chassis.refusal import IllegalTransition, Invalid
from contracts.registry.views.privacy import DataRequestState as State
from contracts.registry.views.privacy import DataWish
from services.registry.privacy.errors import AnotherClerk

PENDING = (State.OPEN, State.CHECKED)
MAX_TEXT_CHARS = 500
_MIN_TEXT_CHARS = 2


class DataRequest(msgspec.Struct, frozen=True, kw_only=True):
    """A request to correct or delete a person's data.

    `checked_by` is the member of staff who gave the first approval of a deletion. `answered_by` is the member
    of staff who gave the final answer.
    """

    request_id: UUID
    person_id: UUID
    community: str
    kind: DataWish
    state: State
    text: str | None
    asked_by: str
    asked_at: datetime
    checked_by: str | None = None
    answer: str | None = None
    answered_by: str | None = None
    answered_at: datetime | None = None


def validate_text(text: str, *, field: str, required: bool) -> str:
    """Return a text without surrounding spaces, after checking its length. Raises: Invalid."""
    found = text.strip()
    if len(found) > MAX_TEXT_CHARS or (required and len(found) < _MIN_TEXT_CHARS):
        raise Invalid(field=field, reason="length")
    return found


def apply_answer(request: DataRequest, *, agreed: bool, answer: str, by: str, now: datetime) -> DataRequest:
    """Return the request after an answer. A deletion is `done` once two members of staff approve it.

    Raises: IllegalTransition, AnotherClerk, Invalid for a refusal without a reason.
    """
    if request.state not in PENDING:
        raise IllegalTransition(request.state, "answer")
    answer = validate_text(answer, field="answer", required=not agreed)
    if agreed and request.kind is DataWish.DELETION:
        if request.state is State.OPEN:
            return msgspec.structs.replace(request, state=State.CHECKED, checked_by=by)
        if by == request.checked_by:
            raise AnotherClerk
    state = State.DONE if agreed else State.DECLINED
    return msgspec.structs.replace(request, state=state, answer=answer, answered_by=by, answered_at=now)
