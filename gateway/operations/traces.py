"""The way of one case through services and queues, from what each service has sent and received."""

from collections import defaultdict
from collections.abc import Iterator, Mapping
from datetime import datetime
from enum import StrEnum
from typing import TypeVar
from uuid import UUID

import msgspec

from chassis.context import Context
from chassis.refusal import NotFound
from chassis.rpc_client import NoAnswer, RemoteRefusal, ServiceUnavailable
from contracts.intake.queries import ListCases
from contracts.naming import department_queue
from contracts.parked import to
from contracts.rpc import Query
from contracts.streams import STREAMS, follows
from contracts.traces import ListReceived, ListSent, ReceivedMessage, Reception, SentMessage
from contracts.vocabulary import Name
from gateway.app_services import Rpc
from gateway.operations.words import reason_of
from gateway.thread_pool import ThreadPool

A = TypeVar("A")
_TIMEOUT_S = 5.0
_DEPARTMENT = department_queue("")
_MOST_ALIKE = 20


class Progress(StrEnum):
    """How far a message has come: see `Reception`; `underway` before it has arrived."""

    UNDERWAY = "underway"
    APPLIED = Reception.APPLIED
    WAITING = Reception.WAITING
    PARKED = Reception.PARKED
    SKIPPED = Reception.SKIPPED


class Handling(msgspec.Struct, frozen=True, kw_only=True):
    """What a service has done with a message, since when, and how often it has tried."""

    service: str
    state: Progress
    at: datetime | None
    tries: int
    reason: Name | None


class TracedMessage(msgspec.Struct, frozen=True, kw_only=True):
    """A message about a case: who has sent it when, and who has received it.

    `sent_at` is null until the message bus has taken it. `department` is the code of the department that it
    is for, if it is for one.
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
        """Return the way of the case with this number. Raises: NotFound, and whatever intake refuses."""
        page = self._rpc.query(ListCases(q=number, limit=_MOST_ALIKE), context=self._context)
        case = next((each for each in page.items if each.number == number), None)
        if case is None:
            raise NotFound
        sent = self._sent(case.case_id)
        received = self._received(sent)
        found = [
            _traced(service, message, received) for service, messages in sent.items() for message in messages
        ]
        return CaseMessages(
            case_id=case.case_id,
            number=case.number,
            items=tuple(sorted(found, key=lambda each: each.created_at)),
            silent=tuple(sorted(self._silent)),
        )

    def _sent(self, case_id: UUID) -> dict[str, tuple[SentMessage, ...]]:
        answers = self._pool.map(
            lambda service: self._ask(to(service, ListSent)(case_id=case_id)), list(STREAMS)
        )
        return {service: answer.items for service, answer in zip(STREAMS, answers, strict=True) if answer}

    def _received(
        self, sent: Mapping[str, tuple[SentMessage, ...]]
    ) -> dict[tuple[str, UUID], ReceivedMessage]:
        """Return what each service has done with each message."""
        subjects: dict[tuple[str, str], set[str]] = defaultdict(set)
        for source, messages in sent.items():
            for message in messages:
                for service in _receivers(message):
                    subjects[service, source].add(message.subject)
        asked = [
            to(service, ListReceived)(source=source, subjects=tuple(sorted(about)))
            for (service, source), about in subjects.items()
        ]
        answers = self._pool.map(self._ask, asked)
        return {
            (query.service, each.id): each
            for query, answer in zip(asked, answers, strict=True)
            if answer
            for each in answer.items
        }

    def _ask(self, query: Query[A]) -> A | None:
        """Return an answer, or None from a service that gives none."""
        try:
            return self._rpc.query(query, context=self._context, timeout_s=_TIMEOUT_S)
        except (RemoteRefusal, ServiceUnavailable, NoAnswer):
            self._silent.add(query.service)
            return None


def _receivers(message: SentMessage) -> Iterator[str]:
    if not message.destination.startswith(_DEPARTMENT):
        yield from (service for service in STREAMS if follows(service, message.type))


def _traced(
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
        received=tuple(_handling(each, received.get((each, message.id))) for each in _receivers(message)),
    )


def _handling(service: str, found: ReceivedMessage | None) -> Handling:
    if found is None:
        return Handling(service=service, state=Progress.UNDERWAY, at=None, tries=0, reason=None)
    return Handling(
        service=service,
        state=Progress(found.state),
        at=found.at,
        tries=found.tries,
        reason=None if found.reason is None else reason_of(found.reason),
    )
