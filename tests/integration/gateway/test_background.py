"""Background work runs in one gateway at a time, and any gateway can wake it."""

from contextlib import closing
from queue import SimpleQueue

import sqlalchemy as sa

from chassis.data.engine import Database
from chassis.data.leases import Leases
from gateway.background.timers import Timers
from gateway.erasure_signal import SqlErasureSignal
from ops.waiting import wait_until

END_LISTENERS = sa.text(
    "SELECT pg_terminate_backend(pid, 30000) FROM pg_stat_activity "
    "WHERE datname = current_database() AND query = 'LISTEN erasures'"
)


def timers_on(database: Database) -> Timers:
    return Timers(Leases(database.engine.url.render_as_string(hide_password=False)))


def test_a_second_gateway_works_only_after_the_first_has_stopped(gateway_database: Database) -> None:
    first, second, runs = timers_on(gateway_database), timers_on(gateway_database), SimpleQueue()
    first.start("work", lambda: runs.put("first"), every_s=0.01)
    assert runs.get(timeout=30) == "first"
    second.start("work", lambda: runs.put("second"), every_s=0.01)

    assert {runs.get(timeout=30) for _ in range(50)} == {"first"}
    first.stop()
    assert wait_until(lambda: runs.get(timeout=30) == "second", seconds=30)
    second.stop()


def test_work_that_fails_is_done_again_when_it_is_woken(gateway_database: Database) -> None:
    timers, runs = timers_on(gateway_database), SimpleQueue()

    def fail() -> None:
        runs.put("failed")
        raise RuntimeError

    due = timers.start("work", fail, every_s=3600)
    for _ in range(2):
        due.set()
        assert runs.get(timeout=30) == "failed"
    timers.stop()


def test_the_signal_of_an_erasure_arrives_also_after_a_lost_connection(gateway_database: Database) -> None:
    with closing(SqlErasureSignal(gateway_database)) as listener:
        assert not listener.wait(0)
        with gateway_database.autocommitting() as connection:
            assert connection.scalars(END_LISTENERS).all() == [True]
        assert not any(listener.wait(0.05) for _ in range(3))

        SqlErasureSignal(gateway_database).send()

        assert listener.wait(30)
        assert not listener.wait(0)
