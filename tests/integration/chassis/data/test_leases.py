"""A lease belongs to one host at a time, and a lost host does not keep its locks."""

from contextlib import closing

import psycopg

from chassis.data.engine import Database
from chassis.data.leases import Leases
from ops.waiting import wait_until
from tests.support.servers import Copies

_END_SESSIONS = (
    "SELECT pg_terminate_backend(pid, 30000) FROM pg_stat_activity "
    "WHERE datname = current_database() AND pid <> pg_backend_pid()"
)


def test_a_lease_passes_on_when_it_is_released_or_its_session_ends(database: Copies) -> None:
    url = database("chassis")
    first, second = Leases(url), Leases(url)
    assert first.acquire(["a"]) == first.acquire(["a"]) == {"a"}
    assert second.acquire(["a", "b"]) == {"b"}
    first.release()
    assert wait_until(lambda: second.acquire(["a"]) == {"a"}, seconds=30)
    with psycopg.connect(url) as connection:
        connection.execute(_END_SESSIONS)
    assert first.acquire(["a"]) == {"a"}
    assert second.acquire(["a"]) == set()
    assert second.acquire(["a", "b"]) == {"b"}
    first.release()
    second.release()


def test_the_server_gives_up_a_silent_client_within_seconds(database: Copies) -> None:
    with closing(Database(database("chassis"))) as pool, pool.reading() as connection:
        assert 0 < int(connection.exec_driver_sql("SHOW tcp_user_timeout").scalar_one()) <= 15_000
        assert 0 < int(connection.exec_driver_sql("SHOW tcp_keepalives_idle").scalar_one()) <= 5
