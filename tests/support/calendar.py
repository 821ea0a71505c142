"""Keeps tests that name years true when the calendar package learns a new one."""

import pytest
from holidays.countries.china import ChinaStaticHolidays


@pytest.fixture
def published_until_2026(monkeypatch):
    notices = ChinaStaticHolidays.special_public_holidays
    earlier = {year: days for year, days in notices.items() if year <= 2026}
    monkeypatch.setattr(ChinaStaticHolidays, "special_public_holidays", earlier)
