"""Statements that run often must not read the cases of all years."""

from typing import Any
from uuid import uuid4

import sqlalchemy as sa

from services.intake.case.model.tables import cases
from services.intake.case.queries.own_reports import NAMES_ANOTHER
from services.intake.recurring import repository
from tests.integration.intake.district import Intake, reported

# One application a day, each of another person.
OLD_CASES = """
INSERT INTO cases SELECT copy.* FROM cases, generate_series(1, 3000) AS n, jsonb_populate_record(
    cases, jsonb_build_object(
        'case_id', md5(n::text), 'number', n, 'reported_at', now() - make_interval(days => n),
        'closed_at', now(), 'archived_at', now(), 'state', 'archived', 'seal', 'a',
        'proceeding', json_build_object('persons', json_build_array(json_build_object('person_id', n)))
    )
) AS copy
"""
ROWS_READ = "SELECT seq_tup_read + idx_tup_fetch FROM pg_stat_xact_user_tables WHERE relname = 'cases'"


def count_rows_read(intake: Intake, read: Any) -> int:
    reported(intake)
    with intake.database.autocommitting() as connection:
        connection.exec_driver_sql(OLD_CASES)
        connection.exec_driver_sql("VACUUM (ANALYZE) cases")
    with intake.database.engine.begin() as connection:
        before = connection.scalar(sa.text(ROWS_READ))
        read(connection)
        return int(connection.scalar(sa.text(ROWS_READ)) - before)


def test_the_cases_that_name_a_person_are_found_without_reading_every_application(intake: Intake) -> None:
    named = sa.select(cases.c.number).where(NAMES_ANOTHER)
    assert (
        count_rows_read(intake, lambda connection: connection.execute(named, {"accounts": [uuid4()]})) < 100
    )


def test_looking_for_something_new_to_group_reads_recent_cases_only(intake: Intake) -> None:
    assert count_rows_read(intake, repository.compute_marker) < 1000
