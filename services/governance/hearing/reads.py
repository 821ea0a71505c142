"""Read-only queries about hearings. Public views contain no names."""

from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data.clock import cell_now
from chassis.data.sql import fetch_values
from contracts.governance.views import hearings as views
from contracts.governance.views.hearings import HearingState as State
from contracts.governance.views.topics import TopicState
from services.governance import paging
from services.governance.decided_work import reads as work_reads
from services.governance.hearing.actions import list_open_steps
from services.governance.hearing.hearing import Hearing, Minutes, Registration
from services.governance.hearing.repository import Hearings, Registrations
from services.governance.paging import CURSORS, Cursor
from services.governance.topic.repository import Topics

_AFTER_SIGNING = frozenset(
    {
        State.MINUTES_SIGNED,
        State.REPORT_PUBLISHED,
        State.DISPATCHED,
        State.TO_ASSEMBLY,
        State.NO_ACTION,
        State.FOLLOW_UP,
        State.ARCHIVED,
    }
)
# Fields that a view takes from the hearing.
_ALIKE = (
    "topic_id",
    "community",
    "title",
    "state",
    "sitting",
    "seats",
    "noticed_at",
    "held_at",
    "opened_at",
    "venue",
    "registration_until",
    "speech_minutes",
    "draw_source",
    "evidence",
    "report",
    "reason",
    "led_to",
    "automatic",
    "earlier_venues",
    "earlier_titles",
)
_hearing, _registration = Hearings.table.c, Registrations.table.c
_HEAD_COUNT = sa.select(sa.func.count()).where(_registration.hearing_id == _hearing.id)
_SUMMARIES = sa.select(
    _hearing.id.label("hearing_id"),
    *_hearing["topic_id", "community", "title", "state", "sitting", "seats", "noticed_at"],
    *_hearing["held_at", "opened_at", "venue", "registration_until", "drafted_at"],
    _HEAD_COUNT.where(_registration.withdrawn_at.is_(None)).label("registered"),
    _HEAD_COUNT.where(_registration.present).label("present"),
)
_STEPS = sa.text("SELECT at, step, state FROM civic_record WHERE about = :hearing_id ORDER BY position")


def read_page(
    connection: Connection, *, community: str | None, published: bool, behind: Cursor | None, limit: int
) -> views.HearingPage:
    """Return a page of published hearings, or of drafts, newest first."""
    condition = _hearing.noticed_at.is_not(None) if published else _hearing.noticed_at.is_(None)
    query = paging.select_page(
        _SUMMARIES.where(condition), _hearing.drafted_at, community=community, behind=behind, limit=limit
    )
    found = connection.execute(query).mappings().all()
    lines, next_cursor = CURSORS.page(
        found, limit, lambda last: Cursor(last["drafted_at"], last["hearing_id"])
    )
    items = tuple(msgspec.convert(line, views.HearingSummary) for line in lines)
    return views.HearingPage(items=items, next_cursor=next_cursor)


def find(connection: Connection, hearing_id: UUID) -> Hearing | None:
    """Return a hearing whether or not it is published, or None."""
    return Hearings.find(connection, [hearing_id]).get(hearing_id)


def list_registrations(connection: Connection, hearing_id: UUID) -> tuple[Registration, ...]:
    """Return a hearing's active registrations in seat order, then those without a seat."""
    clause = "WHERE hearing_id = %(id)s AND withdrawn_at IS NULL ORDER BY seat, id"
    return tuple(Registrations.read(connection, clause, {"id": hearing_id}))


def build_view(connection: Connection, hearing: Hearing) -> views.HearingView:
    """Return the public view of a hearing, which identifies speakers by seat."""
    people = list_registrations(connection, hearing.id)
    seats = {each.id: each.seat or 0 for each in people}
    final = hearing.state in _AFTER_SIGNING
    signing_began = min((each.signed_at for each in people if each.signed_at), default=None)
    return views.HearingView(
        hearing_id=hearing.id,
        registered=len(people),
        present=sum(each.present for each in people),
        panel=sum(each.seat is not None for each in people),
        signed=sum(each.signed is True for each in people),
        refused_to_sign=sum(each.signed is False for each in people),
        signed_at_window=sum(
            each.signed is True and (each.on_paper or each.account_id is None) for each in people
        ),
        absent_at_signing=sum(each.absent for each in people),
        without_draw=hearing.seed is None and any(seats.values()),
        speeches=tuple(
            views.SpeechView(
                seat=seats[each.registration_id],
                side=each.side,
                asked_at=each.asked_at,
                started_at=each.started_at,
                ended_at=each.ended_at,
                paused_at=each.paused_at,
                paused_s=each.paused_s,
            )
            for each in hearing.speeches
        ),
        opinions=tuple(
            views.OpinionView(
                opinion_id=each.id,
                seat=seats[each.registration_id],
                side=each.side,
                text=each.text,
                answer=each.answer,
                reason=each.reason,
                after_signing=signing_began is not None and each.recorded_at > signing_began,
                earlier=each.earlier,
            )
            for each in hearing.opinions
        ),
        minutes=hearing.minutes if final else None,
        minutes_sha256=hearing.minutes_sha256 if final else None,
        earlier_minutes=tuple(map(_build_earlier_minutes_view, hearing.earlier_minutes)) if final else (),
        follow_up=tuple(views.FollowUpNote(at=each.at, text=each.text) for each in hearing.notes),
        work=work_reads.list_for_decisions(connection, [hearing.id]),
        open_steps=list_open_steps(hearing, now=cell_now(connection)),
        **{name: getattr(hearing, name) for name in _ALIKE},
    )


def _build_earlier_minutes_view(minutes: Minutes) -> views.EarlierMinutes:
    return views.EarlierMinutes(
        text=minutes.text,
        sha256=minutes.sha256,
        signed=minutes.signed,
        refused_to_sign=len(minutes.refusals),
        replaced_at=minutes.replaced_at,
    )


def list_steps(connection: Connection, hearing_id: UUID) -> tuple[views.HearingStep, ...]:
    """Return a hearing's steps in order, without who took them."""
    return tuple(fetch_values(connection, views.HearingStep, _STEPS, {"hearing_id": hearing_id}))


def count_open_work(connection: Connection, hearing: Hearing) -> int:
    """Count the unfinished work that resulted from a hearing."""
    if hearing.led_to is State.TO_ASSEMBLY:
        topic = Topics.find(connection, [hearing.topic_id]).get(hearing.topic_id)
        return int(topic is None or topic.state is not TopicState.DECIDED)
    return sum(not each.done for each in work_reads.list_for_decisions(connection, [hearing.id]))


def read_draw(connection: Connection, hearing: Hearing) -> views.Draw:
    """Return everything that is needed to repeat the draw."""
    people = list_registrations(connection, hearing.id)
    assert hearing.registration_until is not None, "it was noticed"
    return views.Draw(
        hearing_id=hearing.id,
        sitting=hearing.sitting,
        seats=hearing.seats,
        registration_until=hearing.registration_until,
        draw_source=hearing.draw_source,
        registrations=tuple(
            views.DrawnRegistration(id=each.id, capacity=each.capacity)
            for each in sorted(people, key=lambda each: str(each.id))
        ),
        public_value=hearing.public_value,
        seed=hearing.seed,
        panel=tuple(each.id for each in people if each.seat is not None),
    )
