"""A small hearing and its steps. Pure."""

from datetime import datetime
from typing import Any
from uuid import UUID

import msgspec
from msgspec.structs import replace

from chassis.local_time import get_day_start, to_local_day
from chassis.refusal import Conflict, Invalid
from contracts.governance.commands.courtyard import (
    AnnounceSmallHearing,
    CorrectSmallHearing,
    RecordSmallHearing,
)
from contracts.governance.views.courtyard import Amendment, ConcernedPlace
from contracts.governance.views.courtyard import SmallHearingState as State
from services.governance.amendments import add_amendment
from services.governance.concerned import resolve_places
from services.governance.errors import TooEarly
from services.wording import fit_text


class SmallHearing(msgspec.Struct, frozen=True, kw_only=True):
    """An informal meeting of neighbours. It never replaces the formal hearing that some subjects require."""

    id: UUID
    community: str
    topic_id: UUID | None
    title: str
    text: str
    places: tuple[ConcernedPlace, ...]
    announced_at: datetime
    held_at: datetime
    venue: str
    state: State = State.ANNOUNCED
    attended: int | None = None
    heard: str = ""
    agreement: str = ""
    reason: str | None = None
    amendments: tuple[Amendment, ...] = ()
    version: int = 1


def announce(command: AnnounceSmallHearing, *, community: str, now: datetime) -> SmallHearing:
    """通知: announce a small hearing. Raises: Invalid, TextTooShort, TextTooLong."""
    return SmallHearing(
        id=command.small_hearing_id,
        community=community,
        topic_id=command.topic_id,
        places=resolve_places(command.places, command.found_places, community),
        announced_at=now,
        **_validate_notice(command, announced_at=now),
    )


def correct(hearing: SmallHearing, command: CorrectSmallHearing, *, now: datetime) -> SmallHearing:
    """更正通知: correct the notice. Raises: Conflict, Invalid, TextTooShort, TextTooLong."""
    _refuse_if_cancelled(hearing)
    if hearing.state is State.RECORDED and to_local_day(command.held_at) > to_local_day(now):
        raise Invalid("this meeting was held already; choose today or an earlier day", field="held_at")
    places, earlier = hearing.places, [hearing.title, hearing.text, hearing.venue]
    if command.places is not None:
        places = resolve_places(command.places, command.found_places, hearing.community)
        earlier.append("、".join(each.name_zh for each in hearing.places))
    amended = _amend(hearing, command, tuple(earlier), now=now)
    return replace(amended, places=places, **_validate_notice(command, announced_at=hearing.announced_at))


def record(hearing: SmallHearing, command: RecordSmallHearing, *, now: datetime) -> SmallHearing:
    """记录: write or correct the record. Raises: Conflict, TooEarly, TextTooShort, TextTooLong."""
    _refuse_if_cancelled(hearing)
    if to_local_day(now) < to_local_day(hearing.held_at):
        raise TooEarly(not_before=get_day_start(to_local_day(hearing.held_at)).isoformat())
    if hearing.state is State.RECORDED:
        earlier = (hearing.heard, hearing.agreement, f"到场{hearing.attended}人")
        hearing = _amend(hearing, command, earlier, now=now)
    return replace(
        hearing,
        state=State.RECORDED,
        attended=command.attended,
        heard=fit_text(command.heard, "heard", 2, 5_000),
        agreement=fit_text(command.agreement, "agreement", 0, 5_000),
    )


def cancel(hearing: SmallHearing, reason: str) -> SmallHearing:
    """取消: cancel a small hearing. Raises: Conflict, TextTooShort, TextTooLong."""
    _refuse_if_cancelled(hearing)
    if hearing.state is State.RECORDED:
        raise Conflict("this hearing was held; correct its record instead")
    return replace(hearing, state=State.CANCELLED, reason=fit_text(reason, "reason", 2, 5_000))


def _validate_notice(
    command: AnnounceSmallHearing | CorrectSmallHearing, *, announced_at: datetime
) -> dict[str, Any]:
    if command.held_at < announced_at:
        raise Invalid("choose a time after the notice is given", field="held_at")
    return {
        "title": fit_text(command.title, "title", 2, 200),
        "text": fit_text(command.text, "text", 0, 5_000),
        "held_at": command.held_at,
        "venue": fit_text(command.venue, "venue", 2, 200),
    }


def _amend(
    hearing: SmallHearing,
    command: CorrectSmallHearing | RecordSmallHearing,
    earlier: tuple[str, ...],
    *,
    now: datetime,
) -> SmallHearing:
    """Return a small hearing with one more amendment, which records the reason and the earlier wording."""
    reason = fit_text(command.reason, "reason", 2, 5_000)
    amendment = Amendment(at=now, reason=reason, earlier=earlier, earlier_time=hearing.held_at)
    return replace(
        hearing, amendments=add_amendment(hearing.amendments, amendment, erase=command.erase_earlier)
    )


def _refuse_if_cancelled(hearing: SmallHearing) -> None:
    if hearing.state is State.CANCELLED:
        raise Conflict("this was cancelled; begin a new one")
