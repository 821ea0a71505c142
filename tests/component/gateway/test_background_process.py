"""The jobs that the background process starts."""

from pathlib import Path
from unittest.mock import Mock

import pytest

from contracts.dispatch.steering import DutyPhones
from gateway.background import process
from tests.component.gateway.cell import Cell


@pytest.mark.parametrize("url", ["", "https://speech.example/v1"])
def test_it_asks_for_duty_numbers_and_with_a_speech_server_for_recordings(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, url: str
) -> None:
    cell, timers = Cell(tmp_path, speech_url=url, speech_model=url and "city-asr"), Mock()
    cell.rpc.tell("intake", "claim_recording", None)
    cell.rpc.tell("dispatch", "duty_phones", DutyPhones(phones={}))
    cell.rpc.tell("registry", "copy_duty_phones", None)
    monkeypatch.setattr(process, "Leases", Mock())
    monkeypatch.setattr(process, "Timers", lambda _: timers)
    monkeypatch.setattr(process, "Resting", lambda _database, work: work)
    child = object.__new__(process.GatewayChild)
    vars(child).update(is_background=True, sockets=[], wsgi=cell.app, is_parent_alive=lambda: False)
    child.run()

    jobs = dict(call.args for call in timers.start.call_args_list)
    assert jobs.keys() - {"transcription"} == {
        "cleanup",
        "pair",
        "doors",
        "duty_phones",
        "stripping",
        "access",
        "erasure",
    }
    for name in jobs.keys() & {"duty_phones", "transcription"}:
        jobs[name]()
    asked = {each.method for each in cell.rpc.asked}
    assert ("copy_duty_phones" in asked, "claim_recording" in asked) == (True, bool(url))
