"""The canvasses in the history of a person, a household or a building. An answer shows its day only."""

from collections.abc import Iterator

from msgspec.structs import replace
from sqlalchemy import Connection

from chassis.data.sql import equals_any
from chassis.local_time import get_day_start, to_local_day
from contracts.history import HistoryEntry, HistoryKind
from contracts.registry.views.canvasses import CanvassResult
from services.registry.care.canvasses import repository
from services.registry.care.canvasses.canvass import Canvass, Target
from services.registry.care.canvasses.queries import add_diary_notes
from services.registry.care.canvasses.repository import Canvasses, Part, Parts, Targets, targets
from services.registry.care.rounds.lookups import load_account_names
from services.registry.care.rounds.queries import list_own_grids
from services.registry.history_scope import HistoryScope, get_day_end
from services.registry.sql import place_above


def list_checks(connection: Connection, scope: HistoryScope) -> list[HistoryEntry]:
    """Return one entry for each canvass: a building's progress, or else the result that matters most."""
    grids = list_own_grids(connection, scope.principal)
    if scope.building is not None:
        progress = repository.list_progress(connection, grids, building=scope.building)
        canvasses = Canvasses.find(connection, [each.canvass_id for each in progress])
        return [
            replace(
                _build_entry(
                    canvasses[each.canvass_id], scope, is_open=not each.is_ended and each.remaining > 0
                ),
                done=each.total - each.remaining,
                total=each.total,
            )
            for each in progress
            if each.total
        ]
    results = sorted(
        _iter_results(connection, scope, grids),
        key=lambda each: (each.is_open, each.state == CanvassResult.FAILED, each.at, str(each.person_id)),
    )
    return list({each.id: each for each in results}.values())


def _iter_results(
    connection: Connection, scope: HistoryScope, grids: tuple[str, ...]
) -> Iterator[HistoryEntry]:
    row = targets.c
    query = Targets.select().where(
        equals_any(row.person_id, scope.persons)
        | (row.person_id.is_(None) & equals_any(row.household, scope.households)),
        equals_any(place_above(row.building, "grid"), grids),
    )
    if not (found := Targets.fetch(connection, query)):
        return
    canvasses = Canvasses.find(connection, {each.canvass_id for each in found})
    parts = Parts.find(connection, {(each.canvass_id, each.building) for each in found})
    names = load_account_names(connection, {answer.by for each in found for answer in each.answers})
    for stored in found:
        canvass = canvasses[stored.canvass_id]
        (target,) = add_diary_notes(connection, scope.principal, canvass, [stored])
        household = scope.get_household(target.person_id, target.household)
        is_open = household is not None and _is_waiting(target, parts[target.canvass_id, target.building])
        entry = replace(
            _build_entry(canvass, scope, is_open=is_open), person_id=target.person_id, household=household
        )
        answer = target.current
        if answer and (target.person_id or to_local_day(answer.at) >= scope.households[household or ""]):
            yield replace(
                entry,
                at=get_day_start(to_local_day(answer.at)),
                state=answer.result,
                by=names.get(answer.by),
                detail=answer.note or None,
            )
        elif is_open:
            yield entry


def _is_waiting(target: Target, part: Part) -> bool:
    return part.ended_at is None and not target.is_done


def _build_entry(canvass: Canvass, scope: HistoryScope, *, is_open: bool) -> HistoryEntry:
    return HistoryEntry(
        kind=HistoryKind.CHECK,
        id=canvass.canvass_id,
        title=canvass.title,
        is_open=is_open,
        at=canvass.started_at,
        due_at=get_day_end(canvass.due_on) if is_open else None,
        is_late=is_open and canvass.due_on < scope.today,
    )
