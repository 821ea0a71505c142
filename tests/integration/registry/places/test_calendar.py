from collections.abc import Iterable
from concurrent.futures import ThreadPoolExecutor
from datetime import date, datetime

import pytest

from chassis.data.engine import Database
from chassis.refusal import NotFound
from chassis.working_calendar import Year
from contracts.envelope import decode_data
from contracts.registry.events import CalendarPublished
from contracts.registry.queries.reference import GetCalendarYear
from services.registry import metrics, seed
from services.registry.places.calendar import repository
from services.registry.places.calendar.handlers import load_years, measure_unpublished
from services.registry.places.calendar.published import list_known_years, load_published_year
from services.registry.places.calendar.queries import get_calendar_year
from tests.support.messages import rows, sent

pytestmark = pytest.mark.usefixtures("published_until_2026")
NOTICE = Year(year=2027, holidays=(date(2027, 2, 8),), working_weekends=(date(2027, 2, 20),))


def seeded(database: Database) -> None:
    seed.seed(database, mode="production")


@pytest.fixture
def founded(database, published_until_2026):
    seeded(database)
    return database


def told(database: Database, years: Iterable[int]) -> list[tuple[int, int, bool]]:
    """What was told of these years: sequence, year, provisional."""
    events = [event for event in sent(database) if event.subject in {f"calendar:{year}" for year in years}]
    said = [(event.sequence, decode_data(event.data, CalendarPublished)) for event in events]
    return [(sequence, each.year, each.provisional) for sequence, each in said]


def test_a_cell_begins_with_every_year_that_the_package_knows(founded: Database) -> None:
    kept = rows(founded, "SELECT year, provisional FROM calendar_year ORDER BY year")
    assert [tuple(row) for row in kept] == [(year, year > 2026) for year in range(2004, 2037)]


def test_what_is_told_of_a_year_is_what_differs_from_monday_to_friday(founded: Database) -> None:
    (event,) = (each for each in sent(founded) if each.subject == "calendar:2012")
    year, published = decode_data(event.data, CalendarPublished), load_published_year(2012)
    assert (year.holidays, year.working_weekends) == (published.holidays, published.working_weekends)
    assert (year.version, event.orderingkey) == (published.version, "calendar:2012")
    assert rows(founded, "SELECT version FROM calendar_year WHERE year = 2012") == [(year.version,)]


def test_a_notice_settles_a_provisional_year_and_is_told(founded: Database) -> None:
    assert load_years(founded, [NOTICE]) == [NOTICE]
    assert told(founded, [2027]) == [(1, 2027, True), (2, 2027, False)]
    assert load_years(founded, [NOTICE]) == []
    assert len(told(founded, [2027])) == 2


def test_seeding_again_leaves_what_was_loaded_by_hand(founded: Database) -> None:
    load_years(founded, [NOTICE])
    corrected = Year(year=2012, holidays=(date(2012, 6, 22),))
    load_years(founded, [corrected])
    seeded(founded)
    assert get_calendar_year(founded, GetCalendarYear(year=2027)).holidays == NOTICE.holidays
    assert get_calendar_year(founded, GetCalendarYear(year=2012)).holidays == corrected.holidays


def test_seeding_settles_a_year_that_was_provisional(database: Database) -> None:
    load_years(database, [Year(year=2026, provisional=True)])
    seeded(database)
    assert (
        get_calendar_year(database, GetCalendarYear(year=2026)).holidays == load_published_year(2026).holidays
    )


def test_seeding_keeps_the_december_days_of_a_notice_that_was_loaded_for_the_next_year(
    database: Database,
) -> None:
    off, on = date(2026, 12, 31), date(2026, 12, 26)
    load_years(database, [Year(year=2026, provisional=True, holidays=(off,), working_weekends=(on,))])
    seeded(database)
    year = get_calendar_year(database, GetCalendarYear(year=2026))
    assert (year.provisional, year.holidays[-1], year.working_weekends[-1]) == (False, off, on)


def test_seeding_gives_the_statutory_holidays_to_a_provisional_year_without_any(database: Database) -> None:
    load_years(database, [Year(year=2027, provisional=True)])
    seeded(database)
    seeded(database)
    assert date(2027, 1, 1) in get_calendar_year(database, GetCalendarYear(year=2027)).holidays
    assert told(database, [2027]) == [(1, 2027, True), (2, 2027, True)]


def test_loading_all_years_replaces_what_differs_and_no_notice_by_a_guess(founded: Database) -> None:
    load_years(founded, [NOTICE, Year(year=2012)])
    assert [each.year for each in load_years(founded, list_known_years())] == [2012]
    assert not get_calendar_year(founded, GetCalendarYear(year=2027)).provisional


def test_loads_at_once_tell_once(database: Database) -> None:
    with ThreadPoolExecutor(8) as threads:
        changed = list(threads.map(lambda _: load_years(database, [NOTICE]), range(8)))
    assert sorted(map(len, changed)) == [0] * 7 + [1]
    assert told(database, [2027]) == [(1, 2027, False)]


def test_a_year_is_shown_and_one_that_nobody_has_loaded_is_provisional(founded: Database) -> None:
    of_2012, of_2099 = (
        get_calendar_year(founded, GetCalendarYear(year=2012)),
        get_calendar_year(founded, GetCalendarYear(year=2099)),
    )
    assert (of_2012.provisional, of_2012.working_days) == (False, 249)
    assert (of_2099.provisional, of_2099.holidays[0], of_2099.working_weekends) == (
        True,
        date(2099, 1, 1),
        (),
    )


@pytest.mark.parametrize("year", [0, -1, 1948, 2200, 10**30])
def test_a_year_that_is_none_is_not_found(database: Database, year: int) -> None:
    with pytest.raises(NotFound):
        get_calendar_year(database, GetCalendarYear(year=year))


def test_operators_are_reminded_of_the_next_year_from_december_on(founded, monkeypatch) -> None:
    def missing(day: str) -> float:
        monkeypatch.setattr(repository, "cell_now", lambda _: datetime.fromisoformat(f"{day}T00:30+08:00"))
        measure_unpublished(founded)
        (sample,) = metrics.UNPUBLISHED_YEARS.collect()[0].samples
        return sample.value

    monkeypatch.setenv("QIAOTOU_MODE", "production")
    assert [missing(each) for each in ("2026-11-30", "2026-12-01", "2027-01-04")] == [0, 1, 1]
    load_years(founded, [NOTICE])
    assert missing("2026-12-01") == 0
