"""The migration that completes waits, incidents and rescues."""

import pytest

from services.intake.case import timers
from services.intake.case.store.repository import CaseStore
from tests.integration.intake.district import Intake, reported
from tests.integration.intake.incident.test_incident_running import opened, shown
from tests.support.migrations import run_again


def migrate(intake: Intake, stored: str) -> None:
    with intake.database.engine.begin() as connection:
        connection.exec_driver_sql(
            "ALTER TABLE cases ADD COLUMN before_danger jsonb; "
            f"ALTER TABLE incident ALTER COLUMN supply DROP NOT NULL; {stored}"
        )
    run_again(intake.database, "services.intake.migrations.versions.0084_complete_rows")


@pytest.mark.parametrize(("title", "supply"), [("东区停暖", "heating"), ("路面积水", "none")])
def test_an_incident_gets_the_supply_that_its_title_states(intake: Intake, title: str, supply: str) -> None:
    main = opened(intake)
    migrate(intake, f"UPDATE incident SET supply = NULL, title = '{title}'")  # noqa: S608
    assert shown(intake, main).supply == supply


def test_a_check_gets_its_role_and_keeps_its_deadline_and_card(intake: Intake) -> None:
    reported(intake, category=None)
    (due_at,) = intake.rows("SELECT due_at FROM case_wait")
    migrate(
        intake,
        "UPDATE cases SET state = 'answered'; "
        "UPDATE case_wait SET state = 'answered', card = 'yellow', also_for = NULL",
    )
    timers.complete_waits(intake.database)
    found = intake.rows("SELECT waits_for, also_for, card, due_at FROM case_wait")
    assert found == [("grid_worker", [], "yellow", *due_at)]


def test_a_repair_that_was_turned_into_a_rescue_counts_as_routed_by_its_danger(intake: Intake) -> None:
    key = reported(intake, danger=True, category="0401").case_id
    migrate(intake, """UPDATE cases SET alarm = NULL, before_danger = '{"category": "0101"}'""")
    with intake.database.reading() as connection:
        assert CaseStore.find(connection, [key])[key].current_alarm.routed_to == "0401"
