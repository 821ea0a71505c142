"""A ready-made reply as a value, and who may keep or delete one. Pure."""

from datetime import datetime
from uuid import UUID

import msgspec

from chassis.principal import Principal, own_account
from chassis.refusal import Conflict, Forbidden, Invalid, NotFound
from contracts.intake.commands.notes import WriteReply
from contracts.limits import LONGEST_TEXT
from contracts.vocabulary import Role
from services.intake.case.validation import cleaned


class Reply(msgspec.Struct, frozen=True, kw_only=True):
    """A ready-made reply; without an `owner` it is the district's."""

    reply_id: UUID
    owner: UUID | None
    text: str
    written_at: datetime
    dropped: bool = False


def write(command: WriteReply, known: Reply | None, principal: Principal, *, now: datetime) -> Reply:
    """Return a new reply. Raises: Forbidden, Invalid, Conflict."""
    check_staff(principal)
    if known is not None:
        raise Conflict(reply_id=str(command.reply_id))
    text = cleaned(command.text, "text")
    if not 1 <= len(text) <= LONGEST_TEXT:
        raise Invalid(f"1 to {LONGEST_TEXT} characters", field="text")
    owner = None if command.shared else own_account(principal)
    if not is_editable(owner, principal):
        raise Forbidden("operators write the replies of the district")
    return Reply(reply_id=command.reply_id, owner=owner, text=text, written_at=now)


def drop(known: Reply | None, principal: Principal) -> Reply:
    """Return a reply that is no longer offered. Raises: NotFound, Forbidden."""
    if known is None or known.owner not in (None, principal.account):
        raise NotFound
    if not is_editable(known.owner, principal):
        raise Forbidden("operators delete the replies of the district")
    return msgspec.structs.replace(known, dropped=True)


def is_editable(owner: UUID | None, principal: Principal) -> bool:
    """Return whether somebody may write or delete a reply: their own, or as an operator the district's."""
    return principal.has(Role.OPERATOR) if owner is None else owner == principal.account


def check_staff(principal: Principal) -> None:
    """Check that somebody works for the district. Raises: Forbidden."""
    if not principal.has(*(role for role in Role if role is not Role.RESIDENT)):
        raise Forbidden("ready-made replies are for staff")
