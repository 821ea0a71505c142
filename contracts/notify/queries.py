"""Queries about a person's messages."""

from typing import Annotated, ClassVar
from uuid import UUID

import msgspec

from contracts.limits import Cursor, PageSize, described
from contracts.notify.views import MessagePage, NotificationSettings, TextPreviews
from contracts.rpc import Query


class NotifyQuery[A](Query[A]):
    """A query that notify answers."""

    service: ClassVar[str] = "notify"


class ListMessages(NotifyQuery[MessagePage]):
    """A page of the caller's messages, newest first."""

    method: ClassVar[str] = "list_messages"
    cursor: Cursor | None = None
    limit: PageSize = 20
    unread_only: bool = False
    votes: Annotated[bool, described("Also messages about votes, which have a `vote_id`.")] = False
    everything: Annotated[bool, described("Every message, also of kinds that later versions add.")] = False
    threads: Annotated[bool, described("Only the latest message of each matter, with its `thread`.")] = False
    case_id: Annotated[UUID, described("Only the messages about this case or other matter.")] | None = None
    withheld: Annotated[tuple[UUID, ...], described("The cases whose messages are left out.")] = ()


class PreviewTexts(NotifyQuery[TextPreviews]):
    """Every message text, filled with the latest message's data, and whether it is sent externally."""

    method: ClassVar[str] = "preview_texts"


class GetNotifications(NotifyQuery[NotificationSettings]):
    """Your notification settings."""

    method: ClassVar[str] = "get_notifications"


class ReferenceCounts(msgspec.Struct, frozen=True, kw_only=True):
    """The numbers of mirrored records. A new cell is ready once all are above zero."""

    accounts: int
    categories: int


class CountReferences(NotifyQuery[ReferenceCounts]):
    """Count the mirrored accounts and categories."""

    method: ClassVar[str] = "reference_counts"
