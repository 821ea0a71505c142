"""The working days of a demo's district, which has no operator to load the year's holiday notice. Pure."""

from collections.abc import Iterable
from datetime import date

from msgspec.structs import replace

from chassis.working_calendar import Year
from services.registry.places.calendar.published import build_year


def settle_years(years: Iterable[Year], today: date) -> list[Year]:
    """Return the years, with the statutory holidays taken as final until the end of next year."""
    known = {each.year: each for each in years}
    for year in range(min(known), today.year + 2):
        known[year] = replace(known.get(year) or build_year(year), provisional=False)
    return list(known.values())
