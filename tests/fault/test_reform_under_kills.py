"""The article's reform while every process is killed; each service in the middle of following it."""

from contextlib import ExitStack, suppress

import psycopg
import pytest

from demo.district.before_reform import NEW
from ops.waiting import wait_until
from tests.support import reform

# A table that each service writes late in the transaction by which it follows, and for nothing else.
HELD = {"registry": "team", "governance": "committee_task", "intake": "case_words"}
WAITS = "SELECT count(*) FROM pg_locks WHERE NOT granted AND relation = to_regclass('{}')"


@pytest.fixture(scope="module")
def merger():
    with reform.cell_before_reform() as made, ExitStack() as stack:
        made.prepare(cases_a_grid=10)
        made.reform.consult(made.today)
        made.reform.approve()
        made.reform.elect("committee", made.today, NEW[:-1])
        locks = {}

        def hold(service, table):
            locks[service] = stack.enter_context(psycopg.connect(made.cell.database(service)))
            locks[service].execute(f"LOCK {table} IN SHARE MODE")

        def kill_in_the_middle(service, table):
            assert wait_until(
                lambda: made.rows(service, WAITS.format(table)) != [(0,)], seconds=reform.PATIENCE_S
            )
            made.cell.kill(service)
            with suppress(psycopg.Error):
                locks[service].close()

        def kills():
            kill_in_the_middle("registry", HELD["registry"])
            made.cell.kill("relay")
            kill_in_the_middle("governance", HELD["governance"])
            hold("dispatch", "work_order_case")
            kill_in_the_middle("intake", HELD["intake"])
            kill_in_the_middle("dispatch", "work_order_case")
            for process in ("notify", "gateway", "live", "rabbitmq", "postgres"):
                made.cell.kill(process)
            made.cell.wait_until_healthy()

        for service, table in HELD.items():
            hold(service, table)
        made.live_through(kills)
        yield made


def test_staff_floor_area_and_money_are_conserved(merger):
    reform.check_the_articles_figures(merger)


def test_each_of_500_cases_is_found_by_its_old_and_its_new_place(merger):
    assert len(merger.cases) == 500
    reform.check_each_case_is_found_by_both_places(merger)


def test_every_service_ends_in_the_new_order_once(merger):
    reform.check_every_service_has_followed_once(merger)
