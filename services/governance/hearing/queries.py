"""What can be asked about hearings, and who sees what."""

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.processing.queries import answer, answer_anyone
from contracts.governance.queries import (
    GetDraw,
    GetHearing,
    ListHearingActions,
    ListHearingDrafts,
    ListHearings,
    ListRegistrations,
)
from contracts.governance.views.hearings import (
    Draw,
    HearingActions,
    HearingDraft,
    HearingPage,
    HearingView,
    Registrations,
    RegistrationView,
)
from contracts.vocabulary import Role
from services.governance import paging
from services.governance.authority import account_of, acting_in, community_of
from services.governance.hearing import reads
from services.governance.hearing.actions import Known, actions_of, next_of
from services.governance.hearing.errors import UnknownHearing
from services.governance.hearing.hearing import Hearing, Registration


def published(database: Database, query: ListHearings) -> HearingPage:
    """Return the hearings that were noticed, for everybody. Raises: Invalid, MalformedCursor."""
    behind, most = paging.decode(query.cursor), paging.checked(query.limit)
    with database.reading() as connection:
        return reads.page(connection, community=query.community, published=True, behind=behind, limit=most)


def drafts(database: Database, principal: Principal, query: ListHearingDrafts) -> HearingPage:
    """Return the drafts of one's own community. Raises: Forbidden, Invalid, MalformedCursor."""
    community = community_of(principal, Role.COMMITTEE)
    behind, most = paging.decode(query.cursor), paging.checked(query.limit)
    with database.reading() as connection:
        return reads.page(connection, community=community, published=False, behind=behind, limit=most)


def one(database: Database, query: GetHearing) -> HearingView:
    """Return a hearing that was noticed, for everybody. Raises: UnknownHearing."""
    with database.reading() as connection:
        return reads.view(connection, _noticed(reads.one(connection, query.hearing_id)))


def hearing_actions(database: Database, principal: Principal, query: ListHearingActions) -> HearingActions:
    """Return the steps that the committee may take, of a draft too. Raises: UnknownHearing."""
    with database.reading() as connection:
        hearing, now = reads.one(connection, query.hearing_id), cell_now(connection)
        if hearing is None or hearing.community != community_of(principal, Role.COMMITTEE):
            raise UnknownHearing
        known = Known(reads.registrations(connection, hearing.id), reads.work_open(connection, hearing))
        steps = reads.steps(connection, hearing.id)
    return HearingActions(
        hearing_id=hearing.id,
        title=hearing.title,
        state=hearing.state,
        next=next_of(hearing),
        actions=actions_of(hearing, known, principal, now=now),
        steps=steps,
        draft=_draft(hearing),
    )


def _draft(hearing: Hearing) -> HearingDraft | None:
    if hearing.noticed_at is not None:
        return None
    return HearingDraft(
        seats=hearing.seats, speech_minutes=hearing.speech_minutes, notice_days=hearing.notice_days
    )


def draw(database: Database, query: GetDraw) -> Draw:
    """Return everything by which a hearing's draw is repeated. Raises: UnknownHearing."""
    with database.reading() as connection:
        return reads.draw(connection, _noticed(reads.one(connection, query.hearing_id)))


def registrations(database: Database, principal: Principal, query: ListRegistrations) -> Registrations:
    """Return a resident's own registration with its code, or to who runs the hearing all with names.

    Raises: UnknownHearing, Forbidden.
    """
    hearing_id = query.hearing_id
    with database.reading() as connection:
        hearing = _noticed(reads.one(connection, hearing_id))
        people = reads.registrations(connection, hearing_id)
    role = acting_in(principal, hearing.community, Role.COMMITTEE, Role.CLERK, Role.RESIDENT)
    if role is not Role.RESIDENT:
        items = tuple(_view(each, name=each.name or None) for each in people)
    else:
        own = account_of(principal)
        items = tuple(_view(each, code=each.code) for each in people if each.account_id == own)
    return Registrations(hearing_id=hearing_id, items=items)


def _noticed(hearing: Hearing | None) -> Hearing:
    if hearing is None or hearing.noticed_at is None:
        raise UnknownHearing
    return hearing


def _view(each: Registration, *, name: str | None = None, code: str | None = None) -> RegistrationView:
    return RegistrationView(
        registration_id=each.id,
        capacity=each.capacity,
        side=each.side,
        seat=each.seat,
        present=each.present,
        signed=each.signed,
        refusal=each.refusal,
        name=name,
        code=code,
    )


QUERIES = (
    answer_anyone(ListHearings, published),
    answer(ListHearingDrafts, drafts),
    answer_anyone(GetHearing, one),
    answer(ListHearingActions, hearing_actions),
    answer_anyone(GetDraw, draw),
    answer(ListRegistrations, registrations),
)
