"""Reads bulletins in tests, and checks the sums that they promise."""

from datetime import date
from typing import Any

from contracts.intake.bulletin import GetBulletin
from contracts.intake.views.bulletin import AssessedUnit, Bulletin, Source
from services.intake.bulletin.queries import get_bulletin
from services.intake.bulletin.scores import RATES, list_rows
from services.intake.figures.projection import project_all
from tests.integration.intake.district import DISPATCHER
from tests.integration.intake.running import Intake

NAMES = {"140303": "矿区", "c01": "桥头社区", "c02": "松园社区"}


def read_bulletin(intake: Intake, since: date, until: date, names: dict[str, str] = NAMES) -> Bulletin:
    project_all(intake.database)
    return get_bulletin(intake.database, DISPATCHER, GetBulletin(since=since, until=until, place_names=names))


def index_units(bulletin: Bulletin) -> dict[str, AssessedUnit]:
    return {each.code: each for each in list_rows(bulletin.units)}


def list_counts(results: Any) -> dict[str, int]:
    parts = ("numerator", "denominator")
    rates = {f"{name} {part}": getattr(getattr(results, name), part) for name in RATES for part in parts}
    return {"reported": results.reported, **rates}


def add(rows: Any, field: str = "reported") -> int:
    return sum(getattr(each, field) for each in rows)


def add_counts(parts: Any) -> dict[str, int]:
    counts = [list_counts(each) for each in parts]
    return {name: sum(each[name] for each in counts) for name in counts[0]}


def assert_adds_up(bulletin: Bulletin) -> None:
    valid, volume, units, overdue = (
        bulletin.results.reported,
        bulletin.volume,
        bulletin.units,
        bulletin.overdue,
    )
    assert volume.received - volume.merged - volume.cancelled == valid
    assert (
        volume.assigned + volume.spot + volume.other == volume.closed + volume.open + volume.refused == valid
    )
    assert add(bulletin.sources) == add(bulletin.categories) == add(bulletin.communities) == valid
    for rows in (bulletin.categories, bulletin.communities):
        assert add(rows, "reported_before") == bulletin.before.results.reported
    of_city = add(each for each in bulletin.sources if each.source is Source.CITY)
    assert add(bulletin.ticket_sources) == add(bulletin.ticket_kinds) == of_city

    tables = (units.bureaus, units.streets, units.villages)
    for table in (each for each in tables if each.rows):
        assert add_counts(each.results for each in table.rows) == list_counts(table.total)
    total, district = list_counts(units.total), list_counts(bulletin.results)
    assert add_counts((units.rest, *(each.total for each in tables))) == total
    assert add(each.total for each in tables) == volume.assigned
    district["on_time denominator"] += units.timed_again
    district["on_time numerator"] = total["on_time numerator"]
    assert total == district
    assert 0 <= units.total.on_time.numerator - bulletin.results.on_time.numerator <= units.timed_again

    timed = {code: each.results.on_time for code, each in index_units(bulletin).items()}
    missed = {
        code: each.denominator - each.numerator for code, each in (timed | {"-": units.rest.on_time}).items()
    }
    assert {each.code: each.late for each in overdue.rows} == {code: n for code, n in missed.items() if n}
    assert [add(overdue.rows, name) for name in ("late", "finished", "open")] == [
        overdue.finished + overdue.open,
        overdue.finished,
        overdue.open,
    ]
