"""Command handlers for topics: each loads, calls a pure step, and saves."""

from operator import attrgetter
from uuid import UUID

from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.commands import CommandRoute, command
from chassis.refusal import Forbidden
from contracts.governance.commands.topics import (
    AdmitTopic,
    CorrectTopicTitle,
    DeclineTopic,
    RaiseTopic,
    RetractSupport,
    SupportTopic,
    WithdrawTopic,
)
from contracts.governance.events import TopicNews
from contracts.governance.views.topics import TopicReceipt
from contracts.vocabulary import Role
from services.governance import metrics
from services.governance.authority import Actor, authorize_actor
from services.governance.decided_work.repository import ReportedCases
from services.governance.live_notices import notify_pages
from services.governance.record import Record, RecordEntry
from services.governance.reference.reorganisations import refuse_if_ended
from services.governance.topic import topic as topic_steps
from services.governance.topic.errors import TopicExists, UnknownTopic
from services.governance.topic.lifecycle import Step, roles_of
from services.governance.topic.news import notify_followers
from services.governance.topic.repository import Supports, Topics
from services.governance.topic.topic import Topic


def raise_topic(message: RaiseTopic, uow: UnitOfWork) -> TopicReceipt:
    """提出: raise a topic.

    Raises: Forbidden, TopicExists, UnknownCase, UnknownSubject, TextTooShort, TextTooLong.
    """
    by = authorize_actor(uow.principal, *roles_of(Step.RAISE, None))
    refuse_if_ended(by.community, uow)
    if uow.store(Topics).get(message.topic_id) is not None:
        raise TopicExists
    promotable = message.case_id is None or _may_raise_from_case(message.case_id, by, uow)
    topic = topic_steps.raise_topic(message, by=by, promotable=promotable, now=uow.now)
    return save(topic, uow, step=Step.RAISE, by=by)


def support_topic(message: SupportTopic, uow: UnitOfWork) -> TopicReceipt:
    """附议签名: sign in support of a topic.

    Raises: Forbidden, UnknownTopic, IllegalTransition, SupportedBefore.
    """
    topic, by = _load_for_step(message.topic_id, Step.SUPPORT, uow)
    existing = uow.store(Supports).get((topic.id, by.account_id))
    return _save_signature(topic_steps.support(topic, existing, by=by, now=uow.now), uow)


def retract_support(message: RetractSupport, uow: UnitOfWork) -> TopicReceipt:
    """撤回签名: retract a signature. Raises: Forbidden, UnknownTopic, IllegalTransition, NotSupported."""
    topic, by = _load_for_step(message.topic_id, Step.RETRACT, uow)
    existing = uow.store(Supports).get((topic.id, by.account_id))
    return _save_signature(topic_steps.retract(topic, existing, by=by), uow)


def withdraw_topic(message: WithdrawTopic, uow: UnitOfWork) -> TopicReceipt:
    """撤回议题: withdraw a topic. Raises: Forbidden, UnknownTopic, IllegalTransition."""
    topic, by = _load_for_step(message.topic_id, Step.WITHDRAW, uow)
    if by.account_id != topic.raised_by:
        raise Forbidden("only the person who raised a topic may withdraw it")
    return save(topic_steps.withdraw(topic, by=by), uow, step=Step.WITHDRAW, by=by)


def admit_topic(message: AdmitTopic, uow: UnitOfWork) -> TopicReceipt:
    """受理: admit a topic.

    Raises: Forbidden, UnknownTopic, IllegalTransition, UnknownSubject, HearingRequired, TextTooShort,
    TextTooLong.
    """
    topic, by = _load_for_step(message.topic_id, Step.ADMIT, uow)
    notify_followers(topic.id, TopicNews.ADMITTED, uow, by=by.account_id)
    return save(topic_steps.admit(topic, message, by=by), uow, step=Step.ADMIT, by=by)


def decline_topic(message: DeclineTopic, uow: UnitOfWork) -> TopicReceipt:
    """不予受理: decline a topic.

    Raises: Forbidden, UnknownTopic, IllegalTransition, TopicUnderWay, TextTooShort, TextTooLong.
    """
    topic, by = _load_for_step(message.topic_id, Step.DECLINE, uow)
    declined = topic_steps.decline(topic, message, by=by, under_way=uow.store(Topics).is_under_way(topic.id))
    notify_followers(topic.id, TopicNews.DECLINED, uow, by=by.account_id)
    return save(declined, uow, step=Step.DECLINE, by=by)


def correct_title(message: CorrectTopicTitle, uow: UnitOfWork) -> TopicReceipt:
    """更正标题: correct the title.

    Raises: Forbidden, UnknownTopic, IllegalTransition, Invalid, TextTooShort, TextTooLong.
    """
    topic, by = _load_for_step(message.topic_id, Step.CORRECT_TITLE, uow)
    return save(topic_steps.correct_title(topic, message.title, by=by), uow, step=Step.CORRECT_TITLE, by=by)


def save(topic: Topic, uow: UnitOfWork, *, step: Step, by: Actor) -> TopicReceipt:
    """Save a topic and log the step in the civic record."""
    line = RecordEntry(
        about=topic.id, at=uow.now, step=step, state=topic.state, role=by.role, by=by.account_id
    )
    uow.store(Record).append(line)
    notify_pages(topic.id, uow, community=topic.community, version=topic.version)
    uow.after_commit(metrics.CIVIC.labels("topic", step.value).inc)
    return _save_without_logging(topic, uow)


def _save_signature(signed: topic_steps.SignatureOutcome, uow: UnitOfWork) -> TopicReceipt:
    """Save a signature and its topic, without logging the signer in the civic record."""
    uow.store(Supports).put((signed.topic.id, signed.support.account_id), signed.support)
    return _save_without_logging(signed.topic, uow)


def _save_without_logging(topic: Topic, uow: UnitOfWork) -> TopicReceipt:
    """Save a topic without adding an entry to the civic record."""
    uow.store(Topics).put(topic.id, topic)
    return TopicReceipt(
        topic_id=topic.id,
        state=topic.state,
        supporters=topic.supporters,
        hearing_required=topic.hearing_required,
        version=topic.version,
    )


def _load_for_step(topic_id: UUID, step: Step, uow: UnitOfWork) -> tuple[Topic, Actor]:
    """Lock a topic and authorize the caller for a step. Raises: UnknownTopic, Forbidden."""
    topic = uow.store(Topics).get(topic_id)
    if topic is None:
        raise UnknownTopic
    return topic, authorize_actor(uow.principal, *roles_of(step, topic.state), community=topic.community)


def _may_raise_from_case(case_id: UUID, by: Actor, uow: UnitOfWork) -> bool:
    """Return whether a case is in the actor's community; a resident must also be its reporter.

    Raises: Forbidden if the caller's phone number is unconfirmed, because the answer could reveal who made a
    confidential report.
    """
    if uow.principal.unconfirmed_since is not None:
        raise Forbidden("your number is not confirmed yet; raise the topic without naming a case")
    case = uow.store(ReportedCases).get(case_id)
    if case is None or case.community != by.community:
        return False
    return by.role is not Role.RESIDENT or case.reporter_id == by.account_id


_TOPIC = (Topics, attrgetter("topic_id"))

COMMANDS: tuple[CommandRoute, ...] = (
    command(RaiseTopic, raise_topic, loads=(_TOPIC,)),
    command(SupportTopic, support_topic, loads=(_TOPIC,)),
    command(RetractSupport, retract_support, loads=(_TOPIC,)),
    command(WithdrawTopic, withdraw_topic, loads=(_TOPIC,)),
    command(AdmitTopic, admit_topic, loads=(_TOPIC,)),
    command(CorrectTopicTitle, correct_title, loads=(_TOPIC,)),
    command(DeclineTopic, decline_topic, loads=(_TOPIC,)),
)
