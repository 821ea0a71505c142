"""Asks each service what it knows of one person."""

from collections.abc import Callable, Iterator
from datetime import datetime
from typing import Any, TypeVar
from uuid import UUID

import msgspec

from chassis.principal import Principal
from contracts.governance.queries import ListOwnStatements, ListOwnVotes
from contracts.governance.views.privacy import OwnStatement, OwnVote
from contracts.intake.queries import ListOwnReports
from contracts.intake.views.cases import JoinedReport, OwnReport
from contracts.notify.queries import ListMessages
from contracts.notify.views import MessageView
from contracts.registry.queries.privacy import GetOwnRecord, HandOutRecord
from contracts.registry.views.privacy import PersonRecord
from contracts.rpc import Query
from contracts.vocabulary import Role
from gateway.app_services import TIMEOUT_S, app_services, ask, context, system_time

T = TypeVar("T")
_LARGEST_PAGE = 100
_SETTLED = frozenset({"closed", "archived", "merged", "refused", "cancelled"})
Ask = Callable[[Query[Any]], Any]


class OwnData(msgspec.Struct, frozen=True, kw_only=True):
    """What the system knows of a person at the moment `at`, from all services.

    `joined` are the reports of others that they have joined, `statements` what they wrote on decisions.
    """

    at: datetime
    record: PersonRecord
    reports: tuple[OwnReport, ...]
    joined: tuple[JoinedReport, ...]
    votes: tuple[OwnVote, ...]
    statements: tuple[OwnStatement, ...]
    messages: tuple[MessageView, ...]


def own_data() -> OwnData:
    """Return what the system knows of the caller. Raises: RemoteRefusal."""
    return _gathered(ask(GetOwnRecord()), ask)


def handed_out(person_id: UUID, reason: str) -> OwnData:
    """Return what the system knows of a person to a clerk, once registry has put that on record.

    The other services are asked in the person's name. Raises: RemoteRefusal.
    """
    record = ask(HandOutRecord(person_id=person_id, reason=reason))
    return _without_confidential(_gathered(record, _asking_for(person_id)))


def _without_confidential(data: OwnData) -> OwnData:
    """Leave out confidential reports and the messages about them: whoever prints the file can read it."""
    hidden = {each.case_id for each in data.reports if each.confidential}
    hidden |= {each.case_id for each in data.joined if each.confidential}
    return msgspec.structs.replace(
        data,
        reports=tuple(each for each in data.reports if each.case_id not in hidden),
        joined=tuple(each for each in data.joined if each.case_id not in hidden),
        messages=tuple(each for each in data.messages if each.case_id not in hidden),
    )


def open_cases_of(person_id: UUID) -> int:
    """Return how many reports of a person are not settled yet. Raises: RemoteRefusal."""
    ask_for = _asking_for(person_id)
    pages = _pages(lambda cursor: ask_for(ListOwnReports(cursor=cursor)))
    return sum(each.state not in _SETTLED for page in pages for each in page.items)


def _asking_for(person_id: UUID) -> Ask:
    """Return a function that asks services in the name of a person."""
    person = Principal(subject=str(person_id), roles=frozenset({str(Role.RESIDENT)}))

    def ask_for_them(query: Query[T]) -> T:
        theirs = msgspec.structs.replace(context(), principal=person)
        return app_services().rpc.query(query, context=theirs, timeout_s=TIMEOUT_S)

    return ask_for_them


def _gathered(record: PersonRecord, ask_for: Ask) -> OwnData:
    pages = list(_pages(lambda cursor: ask_for(ListOwnReports(cursor=cursor))))
    messages = _pages(
        lambda cursor: ask_for(ListMessages(cursor=cursor, limit=_LARGEST_PAGE, everything=True))
    )
    return OwnData(
        at=system_time(),
        record=record,
        reports=tuple(each for page in pages for each in page.items),
        joined=pages[0].joined,
        votes=ask_for(ListOwnVotes()).items,
        statements=ask_for(ListOwnStatements()).items,
        messages=tuple(each for page in messages for each in page.items),
    )


def _pages(ask_after: Callable[[str | None], Any]) -> Iterator[Any]:
    cursor = None
    while True:
        page = ask_after(cursor)
        yield page
        if (cursor := page.next_cursor) is None:
            return
