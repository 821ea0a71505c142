"""The topic value, and the steps that change it. Pure."""

from datetime import datetime
from typing import Any, NamedTuple
from uuid import UUID

import msgspec

from chassis.refusal import Refusal
from contracts.governance.commands.topics import AdmitTopic, DeclineTopic, RaiseTopic
from contracts.governance.views.topics import TopicState as State
from contracts.vocabulary import Role
from services.governance.authority import Actor
from services.governance.corrected_titles import build_title_changes
from services.governance.topic.errors import UnknownTopic
from services.governance.topic.guards import GuardInput
from services.governance.topic.lifecycle import Row, Step, roles_of, transition
from services.governance.topic.subjects import get_subject
from services.wording import fit_text

MIN_TITLE_LENGTH, MAX_TITLE_LENGTH = 2, 200
MIN_TEXT_LENGTH, MAX_TEXT_LENGTH = 1, 5_000
MIN_REASON_LENGTH, MAX_REASON_LENGTH = 2, 5_000


class Topic(msgspec.Struct, frozen=True, kw_only=True):
    """A matter that residents want decided. Once `hearing_required` is true it stays true."""

    id: UUID
    community: str
    subject: str
    title: str
    text: str
    state: State
    raised_by: UUID
    raised_as: str
    raised_at: datetime
    hearing_required: bool
    case_id: UUID | None = None
    hearing_id: UUID | None = None
    reason: str | None = None
    supporters: int = 0
    completed_at: datetime | None = None
    earlier_titles: tuple[str, ...] = ()
    version: int = 1


class Support(msgspec.Struct, frozen=True, kw_only=True):
    """A signature in support of a topic; `stands` is false if the signature has been retracted."""

    topic_id: UUID
    account_id: UUID
    at: datetime
    stands: bool = True


class SignatureOutcome(NamedTuple):
    """A topic and a signature that was added or retracted."""

    topic: Topic
    support: Support


def raise_topic(command: RaiseTopic, *, by: Actor, promotable: bool = True, now: datetime) -> Topic:
    """提出: raise a topic, optionally from a case.

    `promotable` is true if the caller may raise a topic from that case. Raises: Forbidden, UnknownCase,
    TextTooShort, TextTooLong, UnknownSubject.
    """
    unknown_case = None if promotable else command.case_id
    row = transition(None, Step.RAISE, GuardInput(by=by.role, unknown_case=unknown_case))
    return Topic(
        id=command.topic_id,
        community=by.community,
        subject=command.subject,
        title=fit_text(command.title, "title", MIN_TITLE_LENGTH, MAX_TITLE_LENGTH),
        text=fit_text(command.text, "text", MIN_TEXT_LENGTH, MAX_TEXT_LENGTH),
        state=row.target,
        raised_by=by.account_id,
        raised_as=by.role,
        raised_at=now,
        hearing_required=get_subject(command.subject).hearing,
        case_id=command.case_id,
    )


def support(topic: Topic, existing: Support | None, *, by: Actor, now: datetime) -> SignatureOutcome:
    """附议签名: sign in support of a topic. Raises: Forbidden, IllegalTransition, SupportedBefore."""
    row = _check_step(topic, Step.SUPPORT, by.role, signed=existing is not None and existing.stands)
    signature = Support(topic_id=topic.id, account_id=by.account_id, at=now)
    return SignatureOutcome(_apply_row(topic, row, supporters=topic.supporters + 1), signature)


def retract(topic: Topic, existing: Support | None, *, by: Actor) -> SignatureOutcome:
    """撤回签名: retract a signature. Raises: Forbidden, IllegalTransition, NotSupported."""
    row = _check_step(topic, Step.RETRACT, by.role, signed=existing is not None and existing.stands)
    assert existing is not None, "only a signature that stands is retracted"
    retracted = msgspec.structs.replace(existing, stands=False)
    return SignatureOutcome(_apply_row(topic, row, supporters=topic.supporters - 1), retracted)


def withdraw(topic: Topic, *, by: Actor) -> Topic:
    """撤回议题: withdraw a topic. Raises: Forbidden, IllegalTransition."""
    return _apply_row(topic, _check_step(topic, Step.WITHDRAW, by.role))


def admit(topic: Topic, command: AdmitTopic, *, by: Actor) -> Topic:
    """受理: admit a topic.

    Raises: Forbidden, IllegalTransition, UnknownSubject, HearingRequired, TextTooShort, TextTooLong.
    """
    subject = command.subject or topic.subject
    row = _check_step(topic, Step.ADMIT, by.role, subject=subject)
    return _apply_row(
        topic,
        row,
        subject=subject,
        hearing_required=get_subject(subject).hearing,
        reason=fit_text(command.reason, "reason", MIN_REASON_LENGTH, MAX_REASON_LENGTH),
    )


def decline(topic: Topic, command: DeclineTopic, *, by: Actor, under_way: bool = False) -> Topic:
    """不予受理: decline a topic, also after its admission; `under_way` is true during a proceeding on it.

    Raises: Forbidden, IllegalTransition, TopicUnderWay, TextTooShort, TextTooLong.
    """
    row = _check_step(topic, Step.DECLINE, by.role, under_way=under_way)
    reason = fit_text(command.reason, "reason", MIN_REASON_LENGTH, MAX_REASON_LENGTH)
    return _apply_row(topic, row, reason=reason)


def correct_title(topic: Topic, title: str, *, by: Actor) -> Topic:
    """更正标题: correct the title, and keep the earlier one on record.

    Raises: Forbidden, IllegalTransition, Invalid, TextTooShort, TextTooLong.
    """
    row = _check_step(topic, Step.CORRECT_TITLE, by.role)
    return _apply_row(topic, row, **build_title_changes(topic.title, topic.earlier_titles, title))


def record_hearing(topic: Topic, *, hearing_id: UUID, by: Role) -> Topic:
    """听证完成: record that the hearing's report is published. Raises: Forbidden, IllegalTransition."""
    return _apply_row(topic, _check_step(topic, Step.HEAR, by), hearing_id=hearing_id)


def decide(topic: Topic, *, by: Role) -> Topic:
    """议决: mark a topic as decided, adopted or not.

    Raises: Forbidden, HearingRequired, IllegalTransition.
    """
    return _apply_row(topic, _check_step(topic, Step.DECIDE, by))


def require_in_community(topic: Topic | None, community: str) -> Topic:
    """Return the topic if it exists in this community. Raises: UnknownTopic."""
    if topic is None or topic.community != community:
        raise UnknownTopic
    return topic


def require_decidable(topic: Topic | None, community: str) -> Topic:
    """Return the topic if it can go to a vote or an assembly of this community.

    Raises: UnknownTopic, HearingRequired, IllegalTransition.
    """
    topic = require_in_community(topic, community)
    # Who will decide it is not known yet.
    decide(topic, by=min(roles_of(Step.DECIDE, topic.state)))
    return topic


def may_be_decided(topic: Topic) -> bool:
    """Return whether a topic can go to a vote or an assembly."""
    try:
        return require_decidable(topic, topic.community) is topic
    except Refusal:
        return False


def _check_step(topic: Topic, step: Step, by: Role, **more: Any) -> Row:
    """Run the guards of a step, and return its row of the life-cycle table."""
    facts = GuardInput(
        by=by,
        topic_id=topic.id,
        hearing_required=topic.hearing_required,
        hearing_id=topic.hearing_id,
        **more,
    )
    return transition(topic.state, step, facts)


def _apply_row(topic: Topic, row: Row, **changes: object) -> Topic:
    return msgspec.structs.replace(topic, state=row.target, version=topic.version + 1, **changes)
