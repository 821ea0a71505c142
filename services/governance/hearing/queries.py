"""Query handlers for hearings, with their permission checks."""

from uuid import UUID

from msgspec import UNSET, UnsetType

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.processing.queries import answer, answer_anyone
from contracts.changes import Departure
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
from services.governance.authority import authorize, require_account, require_community
from services.governance.hearing import reads
from services.governance.hearing.actions import HearingContext, find_next_step, list_actions
from services.governance.hearing.errors import UnknownHearing
from services.governance.hearing.hearing import Hearing, Registration
from services.governance.hearing.lifecycle import OVER
from services.governance.reference.departures import find_departures


def list_hearings(database: Database, query: ListHearings) -> HearingPage:
    """Return a public page of announced hearings. Raises: Invalid, MalformedCursor."""
    behind = paging.decode(query.cursor)
    limit = paging.validate_limit(query.limit)
    with database.reading() as connection:
        return reads.read_page(
            connection, community=query.community, published=True, behind=behind, limit=limit
        )


def list_drafts(database: Database, principal: Principal, query: ListHearingDrafts) -> HearingPage:
    """Return the draft hearings of the caller's community. Raises: Forbidden, Invalid, MalformedCursor."""
    community = require_community(principal, Role.COMMITTEE)
    behind = paging.decode(query.cursor)
    limit = paging.validate_limit(query.limit)
    with database.reading() as connection:
        return reads.read_page(connection, community=community, published=False, behind=behind, limit=limit)


def get_hearing(database: Database, query: GetHearing) -> HearingView:
    """Return the public view of an announced hearing. Raises: UnknownHearing."""
    with database.reading() as connection:
        return reads.build_view(connection, _require_announced(reads.find(connection, query.hearing_id)))


def list_hearing_actions(
    database: Database, principal: Principal, query: ListHearingActions
) -> HearingActions:
    """Return the steps that the committee may take on a hearing or draft. Raises: UnknownHearing."""
    with database.reading() as connection:
        hearing = reads.find(connection, query.hearing_id)
        now = cell_now(connection)
        if hearing is None or hearing.community != require_community(principal, Role.COMMITTEE):
            raise UnknownHearing
        context = HearingContext(
            reads.list_registrations(connection, hearing.id), reads.count_open_work(connection, hearing)
        )
        steps = reads.list_steps(connection, hearing.id)
    return HearingActions(
        hearing_id=hearing.id,
        title=hearing.title,
        state=hearing.state,
        next=find_next_step(hearing),
        actions=list_actions(hearing, context, principal, now=now),
        steps=steps,
        draft=_build_draft_view(hearing),
    )


def _build_draft_view(hearing: Hearing) -> HearingDraft | None:
    """Return the settings of a draft hearing, or None if the hearing has been announced."""
    if hearing.noticed_at is not None:
        return None
    return HearingDraft(
        seats=hearing.seats, speech_minutes=hearing.speech_minutes, notice_days=hearing.notice_days
    )


def get_draw(database: Database, query: GetDraw) -> Draw:
    """Return the data needed to reproduce a hearing's draw. Raises: UnknownHearing."""
    with database.reading() as connection:
        return reads.read_draw(connection, _require_announced(reads.find(connection, query.hearing_id)))


def list_registrations(database: Database, principal: Principal, query: ListRegistrations) -> Registrations:
    """Return the registrations for a hearing.

    Staff get all registrations, with names. A resident gets only their own registration, with its check-in
    code, and the minutes if they were present. Raises: UnknownHearing, Forbidden.
    """
    hearing_id = query.hearing_id
    with database.reading() as connection:
        hearing = _require_announced(reads.find(connection, hearing_id))
        people = reads.list_registrations(connection, hearing_id)
        since = {each.account_id: each.registered_at for each in people if each.account_id}
        departures = {} if hearing.state in OVER else find_departures(connection, hearing.community, since)
    role = authorize(principal, hearing.community, Role.COMMITTEE, Role.CLERK, Role.RESIDENT)
    if role is not Role.RESIDENT:
        items = tuple(
            _build_registration_view(
                each,
                name=each.name or None,
                person_id=each.account_id,
                departure=departures.get(each.account_id, UNSET) if each.account_id else UNSET,
            )
            for each in people
        )
    else:
        own = require_account(principal)
        items = tuple(
            _build_registration_view(each, code=each.code) for each in people if each.account_id == own
        )
        if not any(each.present for each in items):
            return Registrations(hearing_id=hearing_id, items=items)
    return Registrations(
        hearing_id=hearing_id, items=items, minutes=hearing.minutes, minutes_sha256=hearing.minutes_sha256
    )


def _require_announced(hearing: Hearing | None) -> Hearing:
    if hearing is None or hearing.noticed_at is None:
        raise UnknownHearing
    return hearing


def _build_registration_view(
    each: Registration,
    *,
    name: str | None = None,
    code: str | None = None,
    person_id: UUID | None = None,
    departure: Departure | UnsetType = UNSET,
) -> RegistrationView:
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
        person_id=person_id,
        on_paper=each.on_paper,
        absent=each.absent,
        departure=departure,
    )


QUERIES = (
    answer_anyone(ListHearings, list_hearings),
    answer(ListHearingDrafts, list_drafts),
    answer_anyone(GetHearing, get_hearing),
    answer(ListHearingActions, list_hearing_actions),
    answer_anyone(GetDraw, get_draw),
    answer(ListRegistrations, list_registrations),
)
