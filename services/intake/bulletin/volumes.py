"""Reads how many cases came in: by outcome, source, category and community."""

from collections import Counter
from collections.abc import Mapping
from functools import reduce
from operator import add
from typing import NamedTuple

import sqlalchemy as sa

from chassis.data.sql import execute_unprepared, inline, text_at
from contracts.intake.views.bulletin import REST, GroupVolume, LabelCount, Source, SourceCount, Volume
from services.intake.bulletin.reading import Reading
from services.intake.case.model.states import By, State
from services.intake.case.model.tables import cases
from services.intake.figures import models
from services.intake.figures.formulas import REPORTED, compute_ratio, get_formula
from services.intake.figures.households import count_households
from services.intake.figures.reads import IS_IN_PERIOD, Period, sum_counters
from services.intake.figures.tally import WHOLE_DISTRICT, Scope
from services.intake.hotline.tickets import tickets

c, f = cases.c, models.cases.c
_SOURCES: dict[str, Source] = {
    By.GRID_WORKER: Source.GRID_WORKER,
    By.RESIDENT: Source.RESIDENT,
    By.CLERK: Source.DESK,
    By.HOTLINE: Source.DESK,
}
_STATE = text_at(f.tally, "state")
_IS_VALID = reduce(add, (f[name] for name in get_formula(REPORTED).numerator)) > inline(0)
_KINDS_OF_CASES = (_IS_VALID, _STATE, c.reported_by, tickets.c.source, tickets.c.kind)
_INFLOW = (
    sa.select(*_KINDS_OF_CASES, sa.func.count())
    .join_from(models.cases, cases, c.case_id == f.case_id)
    .outerjoin(tickets, tickets.c.case_id == f.case_id)
    .where(IS_IN_PERIOD)
    .group_by(*_KINDS_OF_CASES)
)


class Inflow(NamedTuple):
    """What became of a period's reports, and where the valid ones came from."""

    volume: Volume
    sources: tuple[SourceCount, ...]
    ticket_sources: tuple[LabelCount, ...]
    ticket_kinds: tuple[LabelCount, ...]


def read_inflow(reading: Reading, without_unit: Mapping[str, int]) -> Inflow:
    """Count a period's reports by what became of them, and the valid ones by their source.

    `without_unit` has the counters of the cases that count for no unit, such as those settled on the spot.
    """
    valid, invalid = Counter[str](), Counter[str]()  # by the state of the case
    sources = Counter[Source]()
    ticket_sources, kinds = Counter[str](), Counter[str]()  # by the labels on the city's tickets
    found = execute_unprepared(reading.connection, _INFLOW, reading.period._asdict())
    for is_valid, state, reported_by, ticket_source, kind, count in found:
        if not is_valid:
            invalid[state] += count
            continue
        valid[state] += count
        if ticket_source is None:
            sources[_SOURCES.get(reported_by, Source.OTHER)] += count
        else:
            sources[Source.CITY] += count
            ticket_sources[ticket_source] += count
            kinds[kind] += count
    unassigned = compute_ratio(REPORTED, without_unit).numerator
    spot = without_unit.get("spot", 0)
    closed = valid[State.CLOSED] + valid[State.ARCHIVED]
    volume = Volume(
        received=valid.total() + invalid.total(),
        merged=invalid[State.MERGED],
        cancelled=invalid[State.CANCELLED],
        assigned=valid.total() - unassigned,
        spot=spot,
        other=unassigned - spot,
        closed=closed,
        open=valid.total() - closed - valid[State.REFUSED],
        refused=valid[State.REFUSED],
    )
    by_source = (
        SourceCount(source=each, reported=sources[each]) for each in _sort_by_count(sources, Source.OTHER)
    )
    return Inflow(volume, tuple(by_source), _list_labels(ticket_sources), _list_labels(kinds))


def read_groups(reading: Reading, before: Period) -> dict[Scope, tuple[GroupVolume, ...]]:
    """Count the cases and households of each category and community, in this period and the one before."""
    periods = (reading.period, before)
    homes, homes_before = (count_households(reading.connection, each, reading.places) for each in periods)
    found = {}
    for scope in (Scope.CATEGORY, Scope.COMMUNITY):
        now, earlier = (_count_reported(reading, scope, each) for each in periods)
        # A group without cases in this period gets a row too, if it has any other count.
        reported = Counter({code: now[code] for code in (*now, *earlier, *homes[scope])})
        found[scope] = tuple(
            GroupVolume(
                code=code,
                name=reading.categories.get(code, "") if scope is Scope.CATEGORY else reading.get_name(code),
                reported=now[code],
                reported_before=earlier[code],
                households=homes[scope].get(code, 0),
                households_before=homes_before[scope].get(code, 0),
            )
            for code in _sort_by_count(reported, REST)
        )
    return found


def _count_reported(reading: Reading, scope: Scope, period: Period) -> Counter[str]:
    """Return the number of valid cases by group. Cases in no group are counted under `REST`."""

    def count(of: Scope) -> Counter[str]:
        counted = sum_counters(reading.connection, of, period, reading.places)
        return Counter({code: compute_ratio(REPORTED, each).numerator for code, each in counted.items()})

    found = count(scope)
    found[REST] = count(Scope.DISTRICT)[WHOLE_DISTRICT] - found.total()
    # The plus sign drops the groups that have no cases.
    return +found


def _list_labels(counts: Counter[str]) -> tuple[LabelCount, ...]:
    """Return the labels of tickets with their counts: the commonest first, and the empty label last."""
    return tuple(LabelCount(label=each, reported=counts[each]) for each in _sort_by_count(counts, ""))


def _sort_by_count[Key: str](counts: Counter[Key], rest: Key) -> list[Key]:
    """Return the keys with the highest count first. The key `rest` comes last, whatever its count."""
    return sorted(counts, key=lambda each: (each == rest, -counts[each], each))
