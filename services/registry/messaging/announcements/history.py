"""The announcements in the history of a person, a household or a building."""

import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data.sql import equals_any
from contracts.history import HistoryEntry, HistoryKind
from services.registry.history_scope import HistoryScope, is_since
from services.registry.messaging.announcements.repository import AnnouncementStore, announcements, recipients


def list_notices(connection: Connection, scope: HistoryScope) -> list[HistoryEntry]:
    """Return a page of what the district or the caller's community has announced to the residents.

    A household's page lists only those that its members got while they lived there.
    """
    if not scope.range.includes(HistoryKind.NOTICE):
        return []
    row, told = announcements.c, recipients.c
    is_told = (
        is_since(told.person_id, row.made_at, scope.arrivals)
        if scope.arrivals
        else equals_any(told.person_id, scope.persons)
    )
    query = AnnouncementStore.select().where(
        row.community.is_(None) | equals_any(row.community, scope.principal.communities),
        sa.exists().where(told.announcement_id == row.announcement_id, is_told),
    )
    return [
        HistoryEntry(
            kind=HistoryKind.NOTICE,
            id=each.announcement_id,
            title=each.text,
            is_open=False,
            at=each.made_at,
            detail=each.ending,
        )
        for each in AnnouncementStore.fetch(
            connection, scope.select_page(query, row.made_at, row.announcement_id)
        )
    ]
