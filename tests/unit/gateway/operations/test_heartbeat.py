"""An outside monitor hears from the cell, unless the cell has something to report and no other way."""

import socket
from contextlib import closing
from datetime import timedelta
from pathlib import Path

import msgspec
import pytest

from gateway.operations import heartbeat as heartbeat_module
from gateway.operations.answers import Operations
from gateway.operations.heartbeat import HEARTBEAT_URL, Heartbeat
from gateway.operations.watch import CellMonitor
from gateway.settings import GatewaySettings
from ops.errors import OperatorError
from ops.runtime.delivery import read_alert_variables
from ops.settings import is_secret
from tests.support.answers import Answers
from tests.unit.gateway.operations.test_observer import GIB, Cell

ACCEPTED, UNKNOWN = (b"HTTP/1.1 %d x\r\nContent-Length: 0\r\n\r\n" % status for status in (200, 404))


def test_a_refused_heartbeat_is_a_problem_until_one_is_accepted() -> None:
    state = Cell().after(seconds=0)
    with closing(Answers(UNKNOWN, ACCEPTED)) as monitor:
        heartbeat = Heartbeat(f"http://127.0.0.1:{monitor.port}/ping/7?up", can_mail=lambda: False)
        for is_failing in (True, False):
            heartbeat.beat(state, now=state.at)
            assert [each.value for each in heartbeat.samples()] == [is_failing]
    assert monitor.asked[1].startswith(b"GET /ping/7?up ")


def test_it_stops_when_the_checks_stop_or_an_urgent_problem_cannot_be_mailed() -> None:
    cell = Cell()
    well = cell.after(seconds=0)
    cell.free_bytes = GIB
    urgent = cell.after(seconds=0)
    with closing(Answers(ACCEPTED)) as monitor:
        url = f"http://127.0.0.1:{monitor.port}/"
        Heartbeat(url, can_mail=lambda: True).beat(well, now=well.at + timedelta(minutes=3))
        Heartbeat(url, can_mail=lambda: False).beat(urgent, now=urgent.at)
        assert monitor.asked == []
        Heartbeat(url, can_mail=lambda: True).beat(urgent, now=urgent.at)
        assert len(monitor.asked) == 1


@pytest.mark.parametrize("url", ["monitor.example/token", "ftp://monitor.example/token", "https:///token"])
def test_a_wrong_address_is_refused_without_being_repeated(url: str) -> None:
    with pytest.raises(OperatorError, match="must begin with https") as refusal:
        read_alert_variables({HEARTBEAT_URL: url})
    assert "token" not in str(refusal.value)
    assert is_secret(HEARTBEAT_URL)


def test_a_trial_copy_contacts_nobody_and_misses_no_backup(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(heartbeat_module, "_FIRST_S", 0.2)
    (tmp_path / "last-backup").write_text("2020-01-01T00:00:00+00:00")
    with socket.create_server(("127.0.0.1", 0)) as outside:
        url = f"http://127.0.0.1:{outside.getsockname()[1]}"
        monitor = CellMonitor(
            GatewaySettings(
                trial=True,
                public_url=url,
                heartbeat_url=url,
                media_dir=str(tmp_path),
                backup_record=str(tmp_path / "last-backup"),
            )
        )
        monkeypatch.setattr(monitor, "_watch", lambda: None)
        state = msgspec.json.decode(monitor.answer_afresh(), type=Operations)
        monkeypatch.setattr(monitor, "_get_state", lambda: state)
        monitor.start()
        outside.settimeout(0.5)
        with pytest.raises(TimeoutError):
            outside.accept()
    assert not [each.alert for each in state.problems if "Backup" in each.alert]
