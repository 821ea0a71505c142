"""The last look at the databases waits for what is still on its way."""

from types import SimpleNamespace
from unittest.mock import Mock

from tools.fault import run
from tools.fault.inconsistencies import Inconsistencies


def test_a_message_that_arrives_during_the_wait_counts_as_heard(monkeypatch):
    heard = []

    def find(_url, *, received, **_others):
        heard.append(SimpleNamespace(event_id="late"))
        return Inconsistencies(never_heard=len({"late"} - received))

    monkeypatch.setattr(run, "read_received_messages", lambda _folder: heard)
    monkeypatch.setattr(run, "find_inconsistencies", find)
    monkeypatch.setattr(run, "time", Mock(monotonic=iter(range(1_000)).__next__))
    finished = Mock()
    run.Run.check_databases(finished, ["CGJ"])
    assert finished.results.inconsistencies.never_heard == 0
