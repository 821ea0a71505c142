"""Traces the messages of one case through the outboxes and inboxes of the services."""

from collections import defaultdict
from collections.abc import Iterator, Mapping
from datetime import datetime
from enum import StrEnum
from uuid import UUID

import msgspec

from chassis.context import Context
from chassis.refusal import NotFound
from chassis.rpc_client import NoAnswer, RemoteRefusal, ServiceUnavailable
from contracts.intake.queries import ListCases
from contracts.naming import name_department_queue
from contracts.parked import to
from contracts.rpc import Query
from contracts.streams import STREAMS, is_subscribed
from contracts.traces import ListReceived, ListSent, ReceivedMessage, Reception, SentMessage
from contracts.vocabulary import Name
from gateway.app_services import Rpc
from gateway.operations.words import explain_reason
from gateway.thread_pool import ThreadPool

_TIMEOUT_S = 5.0
_DEPARTMENT = name_department_queue("")
_MAX_ALIKE = 20


class Progress(StrEnum):
    """The delivery state of a message in one service; `underway` means that it has not arrived yet."""

    UNDERWAY = "underway"
    APPLIED = Reception.APPLIED
    WAITING = Reception.WAITING
    PARKED = Reception.PARKED
    SKIPPED = Reception.SKIPPED


class Handling(msgspec.Struct, frozen=True, kw_only=True):
    """The state of a message in one receiving service, with its time and the number of attempts."""

    service: str
    state: Progress
    at: datetime | None
    tries: int
    reason: Name | None


class TracedMessage(msgspec.Struct, frozen=True, kw_only=True):
    """A message about a case, with its sender, its time and its receivers.

    `sent_at` is null until the message bus has accepted it. `department` is the code of the receiving
    department, if there is one.
    """

    id: UUID
    type: str
    service: str
    created_at: datetime
    sent_at: datetime | None
    department: str | None
    received: tuple[Handling, ...]


class CaseMessages(msgspec.Struct, frozen=True, kw_only=True):
    """The messages about a case, the oldest first, and the services that did not answer.

    Messages are deleted a day after every service has handled them.
    """

    case_id: UUID
    number: str
    items: tuple[TracedMessage, ...]
    silent: tuple[str, ...]


class Tracer:
    """Asks every service about the messages of a case."""

    def __init__(self, rpc: Rpc, pool: ThreadPool, context: Context) -> None:
        self._rpc = rpc
        self._pool = pool
        self._context = context
        self._silent: set[str] = set()

    def trace(self, number: str) -> CaseMessages:
        """Return the messages of the case with this number. Raises: NotFound, or any refusal from intake."""
        page = self._rpc.query(ListCases(q=number, limit=_MAX_ALIKE), context=self._context)
        case = next((each for each in page.items if each.number == number), None)
        if case is None:
            raise NotFound
        sent = self._fetch_sent(case.case_id)
        received = self._fetch_received(sent)
        found = [
            _to_traced_message(service, message, received)
            for service, messages in sent.items()
            for message in messages
        ]
        return CaseMessages(
            case_id=case.case_id,
            number=case.number,
            items=tuple(sorted(found, key=lambda each: each.created_at)),
            silent=tuple(sorted(self._silent)),
        )

    def _fetch_sent(self, case_id: UUID) -> dict[str, tuple[SentMessage, ...]]:
        answers = self._pool.map(
            lambda service: self._query(to(service, ListSent)(case_id=case_id)), list(STREAMS)
        )
        return {service: answer.items for service, answer in zip(STREAMS, answers, strict=True) if answer}

    def _fetch_received(
        self, sent: Mapping[str, tuple[SentMessage, ...]]
    ) -> dict[tuple[str, UUID], ReceivedMessage]:
        """Return the state of each message in each receiving service."""
        subjects: dict[tuple[str, str], set[str]] = defaultdict(set)
        for source, messages in sent.items():
            for message in messages:
                for service in _list_receiving_services(message):
                    subjects[service, source].add(message.subject)
        queries = [
            to(service, ListReceived)(source=source, subjects=tuple(sorted(about)))
            for (service, source), about in subjects.items()
        ]
        answers = self._pool.map(self._query, queries)
        return {
            (query.service, each.id): each
            for query, answer in zip(queries, answers, strict=True)
            if answer
            for each in answer.items
        }

    def _query[A](self, query: Query[A]) -> A | None:
        """Send a query; return None if the service does not answer."""
        try:
            return self._rpc.query(query, context=self._context, timeout_s=_TIMEOUT_S)
        except RemoteRefusal, ServiceUnavailable, NoAnswer:
            self._silent.add(query.service)
            return None


def _list_receiving_services(message: SentMessage) -> Iterator[str]:
    if not message.destination.startswith(_DEPARTMENT):
        yield from (service for service in STREAMS if is_subscribed(service, message.type))


def _to_traced_message(
    service: str, message: SentMessage, received: Mapping[tuple[str, UUID], ReceivedMessage]
) -> TracedMessage:
    is_for_department = message.destination.startswith(_DEPARTMENT)
    return TracedMessage(
        id=message.id,
        type=message.type,
        service=service,
        created_at=message.created_at,
        sent_at=message.sent_at,
        department=message.destination.removeprefix(_DEPARTMENT) if is_for_department else None,
        received=tuple(
            _to_handling(each, received.get((each, message.id))) for each in _list_receiving_services(message)
        ),
    )


def _to_handling(service: str, found: ReceivedMessage | None) -> Handling:
    if found is None:
        return Handling(service=service, state=Progress.UNDERWAY, at=None, tries=0, reason=None)
    return Handling(
        service=service,
        state=Progress(found.state),
        at=found.at,
        tries=found.tries,
        reason=None if found.reason is None else explain_reason(found.reason),
    )
