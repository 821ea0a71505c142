"""Creates messages from the events of votes."""

from collections.abc import Collection
from uuid import UUID

from msgspec import UNSET

from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.events import EventRoute, on
from contracts.governance.events import (
    OnlineBallotsDestroyed,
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
from services.notify.message.recording import save_messages
from services.notify.reference.repository import list_committee_members, list_electors
from services.notify.texts.votes import VoteTemplate

_ANSWERS = {
    (About.ROLL, True): VoteTemplate.ROLL_OBJECTION_UPHELD,
    (About.ROLL, False): VoteTemplate.ROLL_OBJECTION_DISMISSED,
    (About.RESULT, True): VoteTemplate.RESULT_OBJECTION_UPHELD,
    (About.RESULT, False): VoteTemplate.RESULT_OBJECTION_DISMISSED,
    (About.CONDUCT, True): VoteTemplate.COMPLAINT_UPHELD,
    (About.CONDUCT, False): VoteTemplate.COMPLAINT_DISMISSED,
}
_TO_VOTERS: dict[type[VoterEvent], VoteTemplate] = {
    VoteAnnounced: VoteTemplate.ANNOUNCED,
    VoteNoticeCorrected: VoteTemplate.NOTICE_CORRECTED,
    VoteNoticeVoided: VoteTemplate.NOTICE_VOIDED,
    VoteVoided: VoteTemplate.VOIDED,
    VoteResultPublished: VoteTemplate.RESULT_PUBLISHED,
}


def notify_objector(event: VoteObjectionAnswered, uow: UnitOfWork) -> None:
    """Notify the objector of the answer to their objection."""
    _notify([event.objector_id], _ANSWERS[event.about, event.upheld], event, uow)


def remind_to_count(event: VoteNotCounted, uow: UnitOfWork) -> None:
    """Remind the organisers of a closed vote to count it.

    They are the election committee if the vote has one, and otherwise the residents' committee.
    """
    leaders = (
        list_committee_members(uow.connection, event.community)
        if event.presiding is UNSET
        else event.presiding
    )
    _notify(leaders, VoteTemplate.NOT_COUNTED, event, uow)


def notify_of_destroyed_ballots(event: OnlineBallotsDestroyed, uow: UnitOfWork) -> None:
    """Tell those whose online ballots were destroyed to vote again."""
    _notify(event.persons, VoteTemplate.BALLOT_DESTROYED, event, uow)


def notify_voters(event: VoterEvent, uow: UnitOfWork) -> None:
    """Notify everybody on the roll of a vote."""
    _notify(list_electors(uow.connection, event.roll_id), _TO_VOTERS[type(event)], event, uow)


def _notify(
    people: Collection[UUID],
    template: VoteTemplate,
    event: VoteObjectionAnswered | VoteNotCounted | OnlineBallotsDestroyed | VoterEvent,
    uow: UnitOfWork,
) -> None:
    save_messages(
        [Note(each, template, event.vote_id, "", None, event.at, event.vote_id) for each in people], uow
    )


EVENTS: tuple[EventRoute, ...] = (
    on(VoteObjectionAnswered, notify_objector),
    on(VoteNotCounted, remind_to_count),
    on(OnlineBallotsDestroyed, notify_of_destroyed_ballots),
    *(on(kind, notify_voters) for kind in _TO_VOTERS),
)
