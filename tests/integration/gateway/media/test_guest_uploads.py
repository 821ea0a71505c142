"""The limits on what guests upload and report, counted in a real database."""

from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from uuid import uuid4

import pytest
from msgspec.structs import replace

from chassis.principal import Principal
from gateway.app_services import app_services_of
from gateway.auth.allowances import JOINS, REPORTS, Allowances
from gateway.http.refusals import GuestFileLimit
from gateway.settings import MIB
from tests.component.gateway.cell import Cell, a_receipt, code_of
from tests.component.gateway.pictures import PDF


@pytest.fixture
def cell(database, tmp_path, monkeypatch):
    """Give a gateway whose callers are all guests."""
    made = Cell(tmp_path)
    monkeypatch.setattr(app_services_of(made.app).allowances, "_database", database)
    monkeypatch.setattr(Principal, "is_guest", True)
    return made


def begin(cell, size_bytes, key=""):
    headers = {"Tus-Resumable": "1.0.0", "Upload-Length": str(size_bytes)}
    return cell.ask("POST", "/uploads", token=cell.token("resident"), key=key, headers=headers)


def fits(database, size_mib, guest, address):
    allowances = Allowances(database, "key", at_once=1)
    with suppress(GuestFileLimit), allowances.reserve_file(str(guest), str(address), size_mib * MIB):
        return True
    return False


def test_both_kinds_of_upload_share_a_limit_that_stops_neither_a_resumption_nor_a_report(cell):
    token, key = cell.token("resident"), uuid4().hex
    assert [begin(cell, 100 * MIB, each).status_code for each in (key, key, "", key)] == [201] * 4
    assert code_of(begin(cell, 1)) == code_of(cell.upload(PDF, token=token)) == "guest_file_limit"
    cell.rpc.tell("intake", "report_case", a_receipt())
    report = {
        "grid": "c01-g01",
        "text": "楼道里有煤气味",
        "channel": "app",
        "occurred_at": "2026-03-02T11:00:00Z",
    }
    assert cell.post("/cases", report, token=token).status_code == 201


def test_refused_and_repeated_files_use_up_nothing(cell):
    token, key = cell.token("resident"), uuid4().hex
    assert code_of(begin(cell, 500 * MIB)) == "payload_too_large"
    assert code_of(cell.upload(b"no picture", token=token)) == "media_type_refused"
    for _ in range(2):
        assert cell.upload(PDF.ljust(MIB), token=token, key=key).status_code == 201
    assert [begin(cell, each * MIB).status_code for each in (100, 100, 99, 1)] == [201, 429, 201, 429]


def test_simultaneous_guests_at_one_address_cannot_exceed_its_limit(database):
    with ThreadPoolExecutor(4) as pool:
        assert sum(pool.map(lambda guest: fits(database, 100, guest, "a"), range(12))) == 4


def test_videos_leave_room_for_the_photos_of_other_guests(database):
    assert sum(fits(database, 64, each, each) for each in range(40)) == 32
    assert fits(database, 1, "another", "elsewhere")


def test_joining_an_incident_has_its_own_limit_and_silences_no_danger(cell):
    allowances, token = app_services_of(cell.app).allowances, cell.token("resident")
    cell.rpc.tell("intake", "report_case", replace(a_receipt(), incident_id=uuid4()))
    report = {"grid": "c01-g01", "text": "我家也是", "channel": "app", "occurred_at": "2026-03-02T11:00:00Z"}
    counted = []
    for _ in range(JOINS.guest + REPORTS.guest + 1):
        assert cell.post("/cases", report, token=token).status_code == 201
        counted.append(allowances.is_exceeded(REPORTS._replace(district=1), "another", "elsewhere"))
    assert counted.index(True) == JOINS.guest
    assert not allowances.has_alarmed()
