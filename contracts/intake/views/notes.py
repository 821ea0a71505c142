"""Views of staff notes on cases, and standard replies."""

from datetime import datetime
from uuid import UUID

import msgspec
from msgspec import UNSET, UnsetType

from contracts.categories import Meaning
from contracts.vocabulary import Role


class NoteReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """The id of a stored note."""

    note_id: UUID
    case_id: UUID


class Note(msgspec.Struct, frozen=True, kw_only=True):
    """A note and its author; `to` is the colleague to whom the author handed the case over.

    The gateway adds the names, which are None for accounts that are not staff any more.
    """

    note_id: UUID
    at: datetime
    by: UUID
    text: str
    to: UUID | None = None
    by_name: str | None = None
    to_name: str | None = None


class Notes(msgspec.Struct, frozen=True, kw_only=True):
    """The notes on a case, latest first."""

    case_id: UUID
    items: tuple[Note, ...]


class Colleague(msgspec.Struct, frozen=True, kw_only=True):
    """A member of staff, with their current roles."""

    account_id: UUID
    name: str
    roles: tuple[Role, ...]


class Colleagues(msgspec.Struct, frozen=True, kw_only=True):
    """Colleagues in the order of their names."""

    items: tuple[Colleague, ...]


class ReplyReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """The id of a ready-made reply."""

    reply_id: UUID


class ReadyReply(msgspec.Struct, frozen=True, kw_only=True):
    """A ready-made reply.

    `shared` is true if the whole district can use the reply. `editable` says whether the caller can delete
    it.
    """

    reply_id: UUID
    text: str
    shared: bool
    editable: bool


class ReadyReplies(msgspec.Struct, frozen=True, kw_only=True):
    """The caller's own ready-made replies, and then those of the district."""

    items: tuple[ReadyReply, ...]


class EarlierCase(msgspec.Struct, frozen=True, kw_only=True):
    """A case that was reported before another one."""

    case_id: UUID
    number: str
    excerpt: str
    state: str
    category: str | None
    reported_at: datetime
    meaning: Meaning | UnsetType = UNSET


class EarlierCases(msgspec.Struct, frozen=True, kw_only=True):
    """Earlier cases of the same place and of the same reporter, latest first, at most five of each.

    `reporter` is None for those who may not know who reported the case.
    """

    place: tuple[EarlierCase, ...]
    reporter: tuple[EarlierCase, ...] | None
