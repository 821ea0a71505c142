"""Command handlers for consultations."""

from operator import attrgetter
from uuid import UUID

from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.commands import CommandRoute, command
from chassis.refusal import Conflict, Forbidden, NotFound
from contracts.governance.commands import courtyard as commands
from contracts.governance.events import CourtyardChanged, TopicNews
from contracts.governance.views.courtyard import ConsultationReceipt
from contracts.registry.events import Tier
from contracts.vocabulary import CourtyardNews, Role
from services.governance import metrics
from services.governance.authority import Actor, authorize_actor
from services.governance.concerned import list_current_codes
from services.governance.consultation import consultation as steps
from services.governance.consultation.consultation import Answer, Consultation
from services.governance.consultation.repository import Answers, Consultations
from services.governance.live_notices import notify_pages, publish_news
from services.governance.record import Record, RecordEntry
from services.governance.reference.reorganisations import refuse_if_ended
from services.governance.topic.news import notify_followers
from services.governance.topic.repository import Topics
from services.governance.topic.topic import require_in_community


def open_consultation(message: commands.OpenConsultation, uow: UnitOfWork) -> ConsultationReceipt:
    """发起: open a consultation.

    Raises: Forbidden, Conflict, UnknownTopic, Invalid, TextTooShort, TextTooLong.
    """
    by = authorize_actor(uow.principal, Role.COMMITTEE)
    refuse_if_ended(by.community, uow)
    if uow.store(Consultations).get(message.consultation_id) is not None:
        raise Conflict
    if message.topic_id is not None:
        require_in_community(uow.store(Topics).get(message.topic_id), by.community)
    opened = steps.open_consultation(message, community=by.community, now=uow.now)
    news = CourtyardChanged(
        matter_id=opened.id, news=CourtyardNews.ASKED, places=list_current_codes(opened.places), at=uow.now
    )
    publish_news(news, opened.id, uow)
    notify_followers(opened.topic_id, TopicNews.CONSULTED, uow, by=by.account_id)
    return _save_step(opened, uow, step="open", by=by)


def answer_consultation(message: commands.AnswerConsultation, uow: UnitOfWork) -> ConsultationReceipt:
    """答复: record the answer of the caller's household. Raises: NotFound, Forbidden, Conflict, Invalid."""
    return _save_answer(message, uow, Role.RESIDENT)


def enter_door_answer(message: commands.EnterDoorAnswer, uow: UnitOfWork) -> ConsultationReceipt:
    """上门代录: record an answer that staff collected at a household's door.

    Raises: NotFound, Forbidden, Conflict, Invalid.
    """
    return _save_answer(message, uow, Role.GRID_WORKER, Role.COMMITTEE, Role.CLERK)


def correct_consultation(message: commands.CorrectConsultation, uow: UnitOfWork) -> ConsultationReceipt:
    """更正: correct a consultation.

    Raises: NotFound, Forbidden, Conflict, Invalid, TextTooShort, TextTooLong.
    """
    found, by = _load(message.consultation_id, uow, Role.COMMITTEE)
    corrected = steps.correct(found, message, now=uow.now)
    if uow.store(Answers).has_any(found.id):
        steps.check_same_question(found, corrected)
    return _save_step(corrected, uow, step="correct", by=by)


def cancel_consultation(message: commands.CancelConsultation, uow: UnitOfWork) -> ConsultationReceipt:
    """取消: cancel a consultation. Raises: NotFound, Forbidden, Conflict, TextTooShort, TextTooLong."""
    found, by = _load(message.consultation_id, uow, Role.COMMITTEE)
    return _save_step(steps.cancel(found, message.reason), uow, step="cancel", by=by)


def _load(consultation_id: UUID, uow: UnitOfWork, *roles: Role) -> tuple[Consultation, Actor]:
    found = uow.store(Consultations).get(consultation_id)
    if found is None:
        raise NotFound
    return found, authorize_actor(uow.principal, *roles, community=found.community)


def _save_answer(
    message: commands.AnswerConsultation | commands.EnterDoorAnswer, uow: UnitOfWork, *roles: Role
) -> ConsultationReceipt:
    """Check that the caller may answer for the household, and save the household's answer."""
    # After a reorganisation, some of the households asked may belong to another community.
    found = uow.store(Consultations).get(message.consultation_id)
    by = authorize_actor(uow.principal, *roles)
    if found is None:
        raise NotFound
    home = next((each for each in message.found_places if each.tier == Tier.HOUSEHOLD), None)
    if home is None:
        raise NotFound("this home is not on record; ask the service centre to enter it")
    if set(uow.principal.communities).isdisjoint(home.within):
        raise Forbidden("you may not do this in this community")
    if by.role is Role.GRID_WORKER and home.grid not in uow.principal.grids:
        raise Forbidden("this household is in another grid; its own grid worker enters the answer")
    key = (found.id, home.code)
    new = Answer(
        consultation_id=found.id,
        household=home.code,
        grid=home.grid,
        option=message.option,
        at_door=by.role is not Role.RESIDENT,
        by=by.account_id,
        at=uow.now,
    )
    steps.check_answer(found, home, new, uow.store(Answers).get(key))
    uow.store(Answers).put(key, new)
    return _save(found, uow)


def _save_step(changed: Consultation, uow: UnitOfWork, *, step: str, by: Actor) -> ConsultationReceipt:
    state = changed.compute_state(uow.now)
    uow.store(Record).append(RecordEntry(changed.id, uow.now, step, state, by.role, by.account_id))
    uow.after_commit(metrics.CIVIC.labels("consultation", step).inc)
    return _save(changed, uow)


def _save(changed: Consultation, uow: UnitOfWork) -> ConsultationReceipt:
    uow.store(Consultations).put(changed.id, replace(changed, version=changed.version + 1))
    notify_pages(changed.id, uow, community=changed.community, version=changed.version)
    return ConsultationReceipt(consultation_id=changed.id)


_LOADS = ((Consultations, attrgetter("consultation_id")),)

COMMANDS: tuple[CommandRoute, ...] = (
    command(commands.OpenConsultation, open_consultation, loads=_LOADS),
    command(commands.AnswerConsultation, answer_consultation, loads=_LOADS),
    command(commands.EnterDoorAnswer, enter_door_answer, loads=_LOADS),
    command(commands.CorrectConsultation, correct_consultation, loads=_LOADS),
    command(commands.CancelConsultation, cancel_consultation, loads=_LOADS),
)
