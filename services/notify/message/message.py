"""The messages that an event causes, and marking them as read. Pure."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from datetime import datetime
from typing import NamedTuple
from uuid import UUID

import msgspec

from chassis.principal import Principal
from chassis.refusal import Forbidden, Invalid, NotFound
from contracts.dispatch.events import (
    SupervisionChanged,
    WorkOrderAssigned,
    WorkOrderDrafted,
    WorkOrderDraftSentBack,
    WorkOrderEvent,
)
from contracts.intake.events import CaseClosed, CaseDangerEscalated, CaseEvent, CaseHandedOver
from contracts.vocabulary import Role
from services.notify.message.followers import NOBODY, CaseFollowers
from services.notify.message.rules import (
    NotifiedEvent,
    Rule,
    To,
    list_accused_relations,
    list_relations,
    list_rules,
    resolve_recipient,
)
from services.notify.reference.relations import Relation
from services.notify.texts.keys import AnyTemplate
from services.notify.texts.variants import extract_figures

People = Callable[[Relation], Sequence[UUID]]


class NoSuchMessage(NotFound):
    """The message does not exist or belongs to someone else; the caller does not learn which."""


class NotAPerson(Forbidden):
    """Only users have messages, not parts of the system."""


class InvalidCount(Invalid):
    """The request has too few or too many items."""


class Note(NamedTuple):
    """A message to one user; the text is rendered when the message is read.

    A message that is not about a case has no `number`, and its `case_id` names the matter that it is about.
    """

    person: UUID
    template: AnyTemplate
    case_id: UUID
    number: str
    category: str | None
    at: datetime
    vote_id: UUID | None = None
    figures: Mapping[str, int | str] | None = None


class Received(msgspec.Struct, frozen=True):
    """The recipient and read status of a message; `read_at` is None while it is unread."""

    person: UUID
    read_at: datetime | None


def build_notes(event: NotifiedEvent, people: People, followers: CaseFollowers = NOBODY) -> Iterator[Note]:
    """Yield the messages that an event causes: one per user, from the first rule that applies to them."""
    category = event.category if isinstance(event, WorkOrderEvent) else _get_category(event)
    figures = extract_figures(event)
    notified: set[UUID] = set()
    accused = {person for relation in list_accused_relations(event) for person in people(relation)}
    for rule in list_rules(event):
        concerned = _list_recipients(rule, event, people, followers) - notified
        if rule.to is not To.REPORTER:
            concerned -= accused
        notified |= concerned
        for person in sorted(concerned):
            yield Note(
                person, rule.template, event.case_id, event.number, category, event.at, figures=figures
            )


def read(message: Received | None, reader: UUID, *, now: datetime) -> Received:
    """Return a message marked as read, keeping its first read time. Raises: NoSuchMessage."""
    if message is None or message.person != reader:
        raise NoSuchMessage
    return message if message.read_at is not None else msgspec.structs.replace(message, read_at=now)


def require_reader(principal: Principal) -> UUID:
    """Return the caller's user id. Raises: NotAPerson."""
    try:
        return UUID(principal.subject)
    except ValueError as error:
        raise NotAPerson from error


def _get_category(event: CaseEvent | SupervisionChanged) -> str | None:
    found: str | None = getattr(event, "category", None)
    return found


def _list_recipients(rule: Rule, event: NotifiedEvent, people: People, followers: CaseFollowers) -> set[UUID]:
    """Return the accounts to which a rule sends its message about an event."""
    to = resolve_recipient(rule.to, event)
    if to is To.REPORTER:
        reporter = event.reporter_id if isinstance(event, CaseEvent) else followers.reporter
        submitter = event.submitter_id if isinstance(event, CaseEvent) else followers.submitter
        return {each for each in (reporter, submitter) if each}
    if to is To.COLLEAGUE:
        return _list_colleagues(event)
    if to is To.SUPERVISOR:
        return _list_supervisors(event, people)
    if to is To.SUPPORTERS:
        return set(followers.supporters).difference(followers.asked if isinstance(event, CaseClosed) else ())
    found = {person for relation in list_relations(to, event) for person in people(relation)}
    if isinstance(event, CaseDangerEscalated):
        # Those on the list may have left their posts since.
        return found.intersection(event.to) or set(people(Relation(Role.INSPECTOR)))
    return found


def _list_colleagues(event: NotifiedEvent) -> set[UUID]:
    """Return the colleagues whom an event names."""
    if isinstance(event, WorkOrderDrafted):
        return set(event.approvers)
    if isinstance(event, CaseHandedOver | WorkOrderAssigned | WorkOrderDraftSentBack) and event.to:
        return {event.to}
    return set()


def _list_supervisors(event: NotifiedEvent, people: People) -> set[UUID]:
    """Return a case's supervisor, or the inspectors in place of one who has left the centre."""
    inspectors = set(people(Relation(Role.INSPECTOR)))
    centre = {*inspectors, *people(Relation(Role.DISPATCHER))}
    supervisor: UUID | None = getattr(event, "supervisor", None)
    if supervisor is None:
        return set()
    return inspectors if inspectors and supervisor not in centre else {supervisor}
