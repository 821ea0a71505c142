"""Keeps tests that name years true when the calendar package learns a new one."""

import chinese_calendar
import pytest


@pytest.fixture
def published_until_2026(monkeypatch):
    for name in ("holidays", "workdays"):
        days = getattr(chinese_calendar, name)
        monkeypatch.setattr(chinese_calendar, name, {day: days[day] for day in days if day.year <= 2026})
