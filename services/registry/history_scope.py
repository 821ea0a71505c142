"""What the features need to know to list their part of a history."""

from collections import defaultdict
from collections.abc import Mapping
from datetime import date, datetime, timedelta
from uuid import UUID

import msgspec
import sqlalchemy as sa

from chassis.data.sql import Condition, Expression, Query, equals_any
from chassis.local_time import get_day_start
from chassis.principal import Principal
from contracts.history import HistoryRange


class HistoryScope(msgspec.Struct, frozen=True, kw_only=True):
    """The persons and households whose history is read, and the caller who reads it.

    A record that names one of the `persons` is included wherever it was made; the values are their present
    households. A record that names nobody is included if it was made in one of the `households` since the day
    given for that. `arrivals` are the days on which the persons moved in; it is empty for one person's
    history.
    """

    principal: Principal
    persons: Mapping[UUID, str | None]
    arrivals: Mapping[UUID, date]
    households: Mapping[str, date]
    building: str | None
    range: HistoryRange
    today: date

    def is_in_households(self, household: Expression, at: Expression) -> Condition:
        """Return the condition that something happened in a flat in the time of its present household."""
        return is_since(household, at, self.households)

    def select_page(self, query: Query, at: Expression, key: Expression) -> Query:
        """Restrict a query to the wanted page of the timeline."""
        if (before := self.range.before) is not None:
            query = query.where(sa.tuple_(at, key) < (before.at, before.id))
        return query.order_by(at.desc(), key.desc()).limit(self.range.limit)

    def get_household(self, person_id: UUID | None, household: str | None) -> str | None:
        """Return the household under which a row is listed: that of its person today, or else its own."""
        return household if person_id is None else self.persons.get(person_id)


def is_since[Key](key: Expression, at: Expression, days: Mapping[Key, date]) -> Condition:
    """Return the condition that `key` is among `days`, and that the time `at` is not before its day."""
    by_day = defaultdict(list)
    for each, day in days.items():
        by_day[day].append(each)
    in_time = (equals_any(key, keys) & (at >= get_day_start(day)) for day, keys in by_day.items())
    return equals_any(key, days) & sa.or_(sa.false(), *in_time)


def get_day_end(day: date) -> datetime:
    """Return the last second of a day, as the due time of something that is due on that day."""
    return get_day_start(day) + timedelta(days=1, seconds=-1)
