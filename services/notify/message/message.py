"""Messages to users about events. Pure."""

from collections.abc import Callable, Iterator, Sequence
from datetime import datetime
from typing import NamedTuple
from uuid import UUID

import msgspec

from chassis.principal import Principal
from chassis.refusal import Forbidden, Invalid, NotFound
from contracts.dispatch.events import WorkOrderEvent
from contracts.intake.events import CaseEvent, CaseHandedOver
from services.notify.message.followers import NOBODY, Circle
from services.notify.message.rules import Rule, To, Told, meant, relations, rules_of
from services.notify.reference.relations import Relation
from services.notify.texts.keys import AnyTemplate

People = Callable[[Relation], Sequence[UUID]]


class NoSuchMessage(NotFound):
    """The message does not exist or belongs to someone else; the caller does not learn which."""


class NotAPerson(Forbidden):
    """Only users have messages, not parts of the system."""


class UnfitNumber(Invalid):
    """Too few or too many items at once."""


class Note(NamedTuple):
    """A message to one user; its text is made when it is read.

    If it is not about a case, `case_id` names what it is about: programs that only know cases expect one.
    """

    person: UUID
    template: AnyTemplate
    case_id: UUID
    number: str
    category: str | None
    at: datetime
    vote_id: UUID | None = None
    figures: dict[str, int] | None = None


class Received(msgspec.Struct, frozen=True):
    """A message as its recipient marks it; `read_at` is None while it is unread."""

    person: UUID
    read_at: datetime | None


def notes(event: Told, people: People, circle: Circle = NOBODY) -> Iterator[Note]:
    """Yield the messages that an event causes: one for each user, by the first rule that concerns them."""
    category = event.category if isinstance(event, WorkOrderEvent) else _category(event)
    told: set[UUID] = set()
    for rule in rules_of(event):
        concerned = _people(rule, event, people, circle) - told
        told |= concerned
        for person in sorted(concerned):
            yield Note(person, rule.template, event.case_id, event.number, category, event.at)


def read(message: Received | None, reader: UUID, *, now: datetime) -> Received:
    """Return a message marked as read, with the time of the first reading. Raises: NoSuchMessage."""
    if message is None or message.person != reader:
        raise NoSuchMessage
    return message if message.read_at is not None else msgspec.structs.replace(message, read_at=now)


def reader_of(principal: Principal) -> UUID:
    """Return the user who is asking. Raises: NotAPerson."""
    try:
        return UUID(principal.subject)
    except ValueError as error:
        raise NotAPerson from error


def _category(event: CaseEvent) -> str | None:
    found: str | None = getattr(event, "category", None)
    return found


def _people(rule: Rule, event: Told, people: People, circle: Circle) -> set[UUID]:
    to = meant(rule.to, event)
    if to is To.REPORTER:
        reporter = event.reporter_id if isinstance(event, CaseEvent) else circle.reporter
        return set() if reporter is None else {reporter}
    if to is To.COLLEAGUE:
        return {event.to} if isinstance(event, CaseHandedOver) else set()
    if to is To.SUPPORTERS:
        return set(circle.supporters)
    return {person for relation in relations(to, event) for person in people(relation)}
