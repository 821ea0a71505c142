"""The bulletin's templates in PostgreSQL."""

from datetime import UTC, datetime

from chassis.data.engine import Database
from gateway.bulletin.templates import BUILT_IN, SqlTemplates


def test_each_time_has_the_template_that_was_chosen_last_before_it(database: Database) -> None:
    templates, days = SqlTemplates(database), [datetime(2026, 11, day, tzinfo=UTC) for day in range(1, 5)]
    for day, content in zip(days[1:], (b"first", None, b"second"), strict=True):
        templates.add(content, account_id="operator", at=day)
    built_in = BUILT_IN.read_bytes()
    assert [templates.find(day).read() for day in days] == [built_in, b"first", built_in, b"second"]
    assert templates.find().content == b"second"
