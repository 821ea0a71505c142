from datetime import date

import pytest

from chassis.working_calendar import Calendar, Year
from services.registry.places.calendar.notice import apply_notice, parse_notice
from services.registry.places.calendar.published import (
    UnpublishedYearError,
    list_known_years,
    load_published_year,
)
from services.registry.places.organisation.errors import ReferenceDataError

CALENDAR = Calendar.of(list_known_years())


def test_2027_is_settled_with_the_working_days_of_its_notice() -> None:
    (year,) = (each for each in list_known_years() if each.year == 2027)
    assert not year.provisional
    assert [f"{day:%m-%d}" for day in year.working_weekends] == ["01-31", "02-14", "05-08", "09-26", "10-09"]


@pytest.mark.usefixtures("published_until_2026")
def test_the_years_from_2004_are_settled_and_the_next_ten_are_provisional() -> None:
    known = {each.year: each.provisional for each in list_known_years()}
    assert [year for year, provisional in known.items() if not provisional] == list(range(2004, 2027))
    assert [year for year, provisional in known.items() if provisional] == list(range(2027, 2037))


@pytest.mark.parametrize("year", range(2027, 2037))
def test_no_provisional_year_works_on_a_statutory_holiday_with_a_fixed_date(year: int) -> None:
    fixed = [date(year, *day) for day in ((1, 1), (5, 1), (5, 2), (10, 1), (10, 2), (10, 3))]
    assert [day for day in fixed if CALENDAR.is_working_day(day)] == []


@pytest.mark.parametrize(
    "days",
    [
        pytest.param(("2027-02-05", "2027-02-08", "2028-01-25", "2028-01-28"), id="春节 from its eve"),
        pytest.param(("2027-04-05", "2028-04-04"), id="清明"),
        pytest.param(("2027-06-09", "2030-06-05"), id="端午"),
        pytest.param(("2027-09-15", "2030-09-12"), id="中秋"),
        pytest.param(("2028-01-03", "2028-05-29", "2028-10-04"), id="instead of a weekend day"),
    ],
)
def test_a_provisional_year_has_the_holidays_that_move(days: tuple[str, ...]) -> None:
    calendar = Calendar.of(list_known_years())
    assert [day for day in days if calendar.is_working_day(date.fromisoformat(day))] == []


def test_the_national_day_of_2012_is_taken_with_a_saturday_worked_before_it() -> None:
    year = load_published_year(2012)
    assert date(2012, 9, 29) in year.working_weekends
    assert [day.day for day in year.holidays if day.month == 10] == [1, 2, 3, 4, 5]


@pytest.mark.usefixtures("published_until_2026")
def test_a_year_that_nobody_has_published_is_refused() -> None:
    with pytest.raises(UnpublishedYearError, match="2030 has no notice in the package holidays"):
        load_published_year(2030)


def test_a_file_names_a_holiday_with_the_weekends_in_it() -> None:
    text = """date,works,note
2027-01-01,no,元旦
2027-02-06,no,春节
2027-02-08,no,春节
2027-02-20,yes,春节调休
"""
    (year,) = apply_notice(
        parse_notice(text.encode("gb18030")),
        lambda number: Year(year=number, holidays=(), working_weekends=()),
    )
    assert year == Year(
        year=2027,
        holidays=(date(2027, 1, 1), date(2027, 2, 8)),
        working_weekends=(date(2027, 2, 20),),
    )


@pytest.mark.parametrize(
    ("text", "reason"),
    [
        ("", "has no rows"),
        ("date,works\n", "has no rows"),
        ("date,works\n2027-01-01,no\n2028-01-03,no\n", "not the days of one year"),
        ("date,works\n2027-01-01,no\n2027-01-01,no\n", "not the days of one year"),
        ("day,works\n2027-01-01,no\n", "a column is missing \\(日期\\)"),
        ("date,works\n1.2.2027,no\n", "row 2 cannot be read: date: could mean two days"),
        ("date,works\n2027-01-01,maybe\n", "row 2 cannot be read: working day: is neither yes nor no"),
        ("date,works\n2027-01-01\n", "row 2 cannot be read: working day: is neither yes nor no"),
        ("date,works\n2027-01-04,yes\n", "makes no difference"),  # a Monday
    ],
)
def test_a_file_that_is_not_one_year_is_refused_with_the_reason(text: str, reason: str) -> None:
    with pytest.raises(ReferenceDataError, match=reason):
        parse_notice(text.encode())


@pytest.mark.parametrize(
    ("day", "reason"),
    [
        ("02/01/2027", "could mean two days"),
        ("27-1-1", "two digits"),
        ("", "is missing"),
        ("元旦", "is not a date"),
    ],
)
def test_a_day_that_cannot_be_read_is_named_with_its_cause(day: str, reason: str) -> None:
    with pytest.raises(ReferenceDataError, match=f"row 3.*{reason}"):
        parse_notice(f"date,works\n2027-01-01,no\n{day},no\n".encode())
