"""What resting timers rely on."""

from contextlib import closing
from datetime import timedelta

import pytest

from chassis.data import idle_connections
from chassis.data.clock import set_offset
from chassis.data.engine import Database
from tests.support.features import SERVICES, list_features


@pytest.mark.parametrize("service", SERVICES)
def test_no_timer_has_a_deadline_in_an_empty_database(service, database):
    timers = [timer for feature in list_features(service) for timer in feature.timers]
    queries = [query for each in timers if (query := getattr(each, "wakes_at", None)) is not None]
    with closing(Database(database(service))) as empty, empty.reading() as connection:
        assert {connection.scalar(each) for each in queries} == {None}


def test_a_clock_that_another_process_moves_is_a_change(database):
    url, woken = database("chassis"), []
    with closing(Database(url)) as own, closing(Database(url)) as other, own.reading() as connection:
        own.changes.look(connection)
        own.changes.listeners.add(lambda: woken.append(True))
        with other.engine.begin() as writing:
            set_offset(writing, timedelta(days=1), mode="test")
        own.changes.look(connection)
    assert woken == [True]


def test_unused_connections_close_and_are_replaced_when_they_are_needed(database, monkeypatch):
    with closing(Database(database("chassis"), pool_size=2)) as pooled:
        with pooled.reading() as last, pooled.reading() as first:
            drivers = [each.connection.driver_connection for each in (first, last)]
            monkeypatch.setattr(idle_connections, "IDLE_S", -1.0)
        assert [each.closed for each in drivers] == [True, False]
        with pooled.reading() as one, pooled.reading() as other:
            assert [each.exec_driver_sql("SELECT 1").scalar() for each in (one, other)] == [1, 1]
