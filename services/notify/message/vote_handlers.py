"""Creates messages from the events of votes."""

from collections.abc import Collection
from uuid import UUID

from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.events import EventRoute, on
from contracts.governance.events import (
    VoteAnnounced,
    VoteNotCounted,
    VoteNoticeCorrected,
    VoteNoticeVoided,
    VoteObjectionAnswered,
    VoteResultPublished,
    VoterEvent,
    VoteVoided,
)
from contracts.governance.views.votes import About
from services.notify.message.message import Note
from services.notify.message.recording import tell_each
from services.notify.reference.repository import committee_of, electors_of
from services.notify.texts.votes import VoteTemplate

_ANSWERS = {
    (About.ROLL, True): VoteTemplate.ROLL_OBJECTION_UPHELD,
    (About.ROLL, False): VoteTemplate.ROLL_OBJECTION_DISMISSED,
    (About.RESULT, True): VoteTemplate.RESULT_OBJECTION_UPHELD,
    (About.RESULT, False): VoteTemplate.RESULT_OBJECTION_DISMISSED,
}
_TO_VOTERS: dict[type[VoterEvent], VoteTemplate] = {
    VoteAnnounced: VoteTemplate.ANNOUNCED,
    VoteNoticeCorrected: VoteTemplate.NOTICE_CORRECTED,
    VoteNoticeVoided: VoteTemplate.NOTICE_VOIDED,
    VoteVoided: VoteTemplate.VOIDED,
    VoteResultPublished: VoteTemplate.RESULT_PUBLISHED,
}


def objection_answered(event: VoteObjectionAnswered, uow: UnitOfWork) -> None:
    """Tell whoever objected what became of it."""
    _tell([event.objector_id], _ANSWERS[event.about, event.upheld], event, uow)


def not_counted(event: VoteNotCounted, uow: UnitOfWork) -> None:
    """Remind the committee of the vote's community."""
    _tell(committee_of(uow.connection, event.community), VoteTemplate.NOT_COUNTED, event, uow)


def tell_voters(event: VoterEvent, uow: UnitOfWork) -> None:
    """Tell everybody on the roll of a vote."""
    _tell(electors_of(uow.connection, event.roll_id), _TO_VOTERS[type(event)], event, uow)


def _tell(
    people: Collection[UUID],
    template: VoteTemplate,
    event: VoteObjectionAnswered | VoteNotCounted | VoterEvent,
    uow: UnitOfWork,
) -> None:
    tell_each(
        [Note(each, template, event.vote_id, "", None, event.at, event.vote_id) for each in people], uow
    )


EVENTS: tuple[EventRoute, ...] = (
    on(VoteObjectionAnswered, objection_answered),
    on(VoteNotCounted, not_counted),
    *(on(kind, tell_voters) for kind in _TO_VOTERS),
)
