"""The ready-made reply value, and the permissions to write or delete one. Pure."""

from datetime import datetime
from uuid import UUID

import msgspec

from chassis.principal import Principal, require_account_id
from chassis.refusal import Conflict, Forbidden, Invalid, NotFound
from contracts.intake.commands.notes import WriteReply
from contracts.limits import MAX_TEXT_LENGTH
from contracts.vocabulary import Role
from services.intake.case.model.validation import clean_text


class Reply(msgspec.Struct, frozen=True, kw_only=True):
    """A ready-made reply; `owner` is None if the reply is shared across the district."""

    reply_id: UUID
    owner: UUID | None
    text: str
    written_at: datetime
    dropped: bool = False


def write(command: WriteReply, existing: Reply | None, principal: Principal, *, now: datetime) -> Reply:
    """Return a new reply. Raises: Forbidden, Invalid, Conflict."""
    check_staff(principal)
    if existing is not None:
        raise Conflict(reply_id=str(command.reply_id))
    text = clean_text(command.text, "text")
    if not 1 <= len(text) <= MAX_TEXT_LENGTH:
        raise Invalid(f"1 to {MAX_TEXT_LENGTH} characters", field="text")
    owner = None if command.shared else require_account_id(principal)
    if not is_editable(owner, principal):
        raise Forbidden("operators write the replies of the district")
    return Reply(reply_id=command.reply_id, owner=owner, text=text, written_at=now)


def delete(existing: Reply | None, principal: Principal) -> Reply:
    """Return the reply marked as deleted. Raises: NotFound, Forbidden."""
    if existing is None or existing.owner not in (None, principal.account):
        raise NotFound
    if not is_editable(existing.owner, principal):
        raise Forbidden("operators delete the replies of the district")
    return msgspec.structs.replace(existing, dropped=True)


def is_editable(owner: UUID | None, principal: Principal) -> bool:
    """Return whether the caller may edit a reply. The owner may, and operators may edit shared replies."""
    return principal.has(Role.OPERATOR) if owner is None else owner == principal.account


def check_staff(principal: Principal) -> None:
    """Check that the caller is a member of staff. Raises: Forbidden."""
    if not principal.has(*(role for role in Role if role is not Role.RESIDENT)):
        raise Forbidden("ready-made replies are for staff")
