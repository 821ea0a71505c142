"""Publishes a watch's alarms, and every change that reduces the person's protection."""

from typing import Any
from uuid import UUID

import msgspec

from chassis.data.unit_of_work import UnitOfWork
from contracts.envelope import uuid7
from contracts.registry.events import (
    AlarmNews,
    WatchAlarmUpdated,
    WatchChange,
    WatchChanged,
    WatchEscalated,
    WatchEvent,
    WatchMissed,
    WatchRole,
    WatchWorkerCalled,
)
from contracts.registry.views.rounds import CommitmentState as State
from contracts.registry.views.watches import WatchEnding
from contracts.vocabulary import Role
from services.registry.care.rounds.commitment import Commitment
from services.registry.care.rounds.repository import Commitments
from services.registry.care.rounds.watch import get_terms, list_cases
from services.registry.care.rounds.watch_participants import list_neighbours, takes_part
from services.registry.residents.property.buildings import find_building

_OF_PERSON = "WHERE person_id = %(person_id)s AND alarm_at IS NOT NULL"


def report_alarm(commitment: Commitment, uow: UnitOfWork) -> None:
    """Publish the event for the escalation step that an overdue watch has reached."""
    if commitment.state is State.MISSED:
        _publish(WatchMissed, commitment, uow, neighbours=list_neighbours(uow.connection, commitment))
    elif commitment.state is State.WORKER_CALLED:
        _publish(WatchWorkerCalled, commitment, uow)
    else:
        assert commitment.case_id is not None, "it has become a case"
        building = (
            find_building(uow.connection, commitment.household) if commitment.household else msgspec.UNSET
        )
        case_id = commitment.case_id
        earlier = tuple(each for each in list_cases(commitment) if each != case_id)
        _publish(WatchEscalated, commitment, uow, case_id=case_id, building=building, earlier_cases=earlier)


def report_sign(before: Commitment, after: Commitment, by: WatchRole, uow: UnitOfWork) -> None:
    """Tell the cases of an alarm that a sign of life or an absence has ended it, or was taken back."""
    old, new = get_terms(before), get_terms(after)
    if old.cases and not new.cases:
        _tell_cases(before, AlarmNews.AWAY if new.away_until else AlarmNews.SEEN_WELL, uow, by=by)
    elif new.cases and not old.cases:
        _tell_cases(after, AlarmNews.SIGN_RETRACTED, uow, by=by)


def _tell_cases(alarm: Commitment, news: AlarmNews, uow: UnitOfWork, *, by: WatchRole | None = None) -> None:
    # A missed check-in may have joined a case from before the last sign.
    for case_id in list_cases(alarm) if get_terms(alarm).cases else ():
        _publish(WatchAlarmUpdated, alarm, uow, case_id=case_id, news=news, by=by)


def report_change(
    commitment: Commitment, change: WatchChange, uow: UnitOfWork, *, helpers: tuple[UUID, ...] = ()
) -> None:
    """Publish a change to a watch, to notify the grid worker.

    The event names who made the change only if that person is a grid worker or a clerk.
    """
    author = uow.context.principal
    by = author.account if author and author.has(Role.GRID_WORKER, Role.CLERK) else None
    _publish(WatchChanged, commitment, uow, change=change, by=by, helpers=helpers)


def report_end(ended: Commitment, uow: UnitOfWork) -> None:
    """Publish the end of a watch. Neighbours and relatives get no message about a death."""
    helpers = () if get_terms(ended).ending is WatchEnding.DIED else _list_current_helpers(ended, uow)
    report_change(ended, WatchChange.ENDED, uow, helpers=helpers)
    _tell_cases(ended, AlarmNews.WATCH_ENDED, uow)


def report_deletion(person_id: UUID, uow: UnitOfWork) -> None:
    """Publish the end of the watch over a person whose data is about to be deleted."""
    for commitment in Commitments.read(uow.connection, _OF_PERSON, {"person_id": person_id}):
        report_change(commitment, WatchChange.DELETED, uow, helpers=_list_current_helpers(commitment, uow))
        _tell_cases(commitment, AlarmNews.WATCH_ENDED, uow)


def _list_current_helpers(commitment: Commitment, uow: UnitOfWork) -> tuple[UUID, ...]:
    # A relative's phone may be the person's own too, which makes them a helper.
    others = (each for each in commitment.helpers if each != commitment.person_id)
    return tuple(each for each in others if takes_part(uow.connection, commitment, each))


def _publish(kind: type[WatchEvent], commitment: Commitment, uow: UnitOfWork, **fields: Any) -> None:
    common = WatchEvent(
        commitment_id=commitment.commitment_id,
        community=commitment.community,
        grid=commitment.grid,
        at=uow.now,
    )
    subject = f"watch:{uuid7()}"
    event = kind(**msgspec.structs.asdict(common), **fields)
    # News about a case must not overtake the event that creates it.
    key = f"watch:{fields['case_id']}" if "case_id" in fields else subject
    uow.outbox.event(event, subject=subject, sequence=1, ordering_key=key)
