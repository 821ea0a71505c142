"""A cell is backed up under load, destroyed, and restored into an empty one, which continues."""

import os
import signal
import time
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import closing, suppress
from datetime import datetime
from pathlib import Path
from typing import Any, NamedTuple

import psycopg
import pytest

from contracts.department import CellRestored
from contracts.envelope import decode, get_epoch
from gateway.media.storage import describe_file
from ops.program import find_processes
from ops.recovery import manifest
from ops.recovery.restore import Restore
from ops.runtime.display import Display
from ops.waiting import wait_until
from tests.e2e import http_client
from tests.e2e.district import new_session
from tests.support.backups import write_backup
from tests.support.cells import RunningCell, own_cell, start
from tools.fault.checker import Verdict, check, read_and_check
from tools.fault.final_state import load
from tools.fault.history import RESTORES, Log, RestoreRecord, read_received_messages
from tools.fault.load.loops import REST, Loops, Pace
from tools.fault.load.participants import CATEGORIES, sign_in_participants

BEFORE, AFTER, ANEW = 20, 60, 10
PACE = Pace(40.0, 24)
QUIET = Display(quiet=True)
SERVICES = ("registry", "intake", "dispatch", "governance", "notify")
LIFE = (
    "report classify work_order.offered work_order.signed work_order.completed "
    "pass_check record_satisfied archive"
)


class BeforeLoss(NamedTuple):
    """Cases accepted and archived before the backup, later ones, and the number of reports at the end."""

    reported: frozenset[str]
    archived: frozenset[str]
    later: frozenset[str]
    number: int
    began: float


class RestoredCell(NamedTuple):
    """The restored cell, what clients knew of the lost one, and the histories of both."""

    cell: RunningCell
    lost: BeforeLoss
    folder: Path
    open_at_the_point: list[dict[str, str]]
    restored_ids: frozenset[str]
    archived: frozenset[str]
    refused: Counter[str]
    verdict: Verdict


@pytest.fixture(scope="module")
def restored(tmp_path_factory: pytest.TempPathFactory) -> Iterator[RestoredCell]:
    """A cell restored from a backup that was made while up to 24 cases were being handled."""
    kept = tmp_path_factory.mktemp("kept")
    lost = run_and_destroy(kept)
    with own_cell("found") as cell:
        Restore(cell, QUIET).run(kept / "out", kept / "keys")
        running = start(cell)
        cases = _cases(running)
        open_cases = [case for case in cases if case["state"] != "archived"]
        participants = sign_in_participants(cell)
        with closing(Log(kept / RESTORES)) as log:
            log.write(RestoreRecord(point=lost.began, back=time.time()))
        loops = Loops(cell.ports["gateway"], participants, kept, on_delivery=lambda _accepted_at: None)
        loops.take_over(open_cases, number=lost.number)
        with closing(loops):
            loops.start()
            loops.set_pace(PACE)
            wait_for(lambda: loops.tally.reported >= lost.number + ANEW, "new reports")
            loops.set_pace(REST)
            ended = wait_until(lambda: loops.tally.alive <= 0, seconds=300)
            assert ended, (loops.tally.alive, loops.refusals(), loops.unexpected_answers)
        yield RestoredCell(
            running,
            lost,
            kept,
            open_cases,
            frozenset(case["case_id"] for case in cases),
            frozenset(loops.tally.archived),
            loops.refusals(),
            read_and_check(kept, running.base, participants.dispatcher),
        )


def run_and_destroy(kept: Path) -> BeforeLoss:
    """Run a cell, back it up under load, and destroy it; histories and backup are in the same folder."""
    with own_cell("lost") as cell:
        start(cell)
        loops = Loops(
            cell.ports["gateway"], sign_in_participants(cell), kept, on_delivery=lambda _accepted_at: None
        )
        archived = loops.tally.archived
        with closing(loops):
            loops.start()
            loops.set_pace(PACE)
            wait_for(lambda: len(archived) >= BEFORE, "some are archived before")
            reported_before, archived_before = frozenset(loops.tally.accepted), frozenset(archived)
            began = time.time()
            write_backup(cell, kept / "out", kept / "keys")
            enough = len(archived) + AFTER
            wait_for(lambda: len(archived) >= enough, "some are archived after")
            assert not loops.refusals()
            for pid in find_processes(cell.folder):
                with suppress(ProcessLookupError):
                    os.kill(pid, signal.SIGKILL)
        later = frozenset(loops.tally.accepted) - reported_before
        return BeforeLoss(reported_before, archived_before, later, loops.tally.reported, began)


def wait_for(condition: Callable[[], bool], what: str) -> None:
    assert wait_until(condition, seconds=300), what


def _rows(cell: RunningCell, service: str, query: str) -> list[tuple[Any, ...]]:
    with psycopg.connect(cell.database(service)) as connection:
        return connection.execute(query).fetchall()  # type: ignore[arg-type]


def _cases(cell: RunningCell) -> list[dict[str, str]]:
    names = ("case_id", "grid", "community", "state")
    found = _rows(cell, "intake", "SELECT case_id::text, grid, community, state FROM cases")
    return [dict(zip(names, row, strict=True)) for row in found]


def test_the_checker_finds_nothing_lost_and_nothing_forked(restored: RestoredCell) -> None:
    """The checker uses only histories recorded outside of the cell, as after `./qiaotou fault`."""
    verdict = restored.verdict
    assert verdict.counts == dict.fromkeys(verdict.counts, 0), verdict
    assert verdict.accepted >= len(restored.lost.reported) + ANEW
    # Without answers that the restored cell may have lost, this test would show little.
    assert verdict.notes["answers_before_a_restore"] >= AFTER


def test_without_the_restore_record_the_checker_finds_the_losses(restored: RestoredCell) -> None:
    """The same histories without the record of the restore: everything after the backup is missing."""
    record = (restored.folder / RESTORES).read_bytes()
    try:
        (restored.folder / RESTORES).unlink()
        verdict = check(restored.folder, load(restored.folder))
    finally:
        (restored.folder / RESTORES).write_bytes(record)
    assert verdict.false_201.count >= AFTER // 2
    assert verdict.lost.count >= AFTER // 2


def test_nothing_that_was_acknowledged_before_the_backup_is_lost(restored: RestoredCell) -> None:
    """The same without the checker."""
    states = {case["case_id"]: case["state"] for case in _cases(restored.cell)}
    assert restored.lost.reported <= states.keys()
    assert {states[case_id] for case_id in restored.lost.archived} == {"archived"}
    # The test would show little without open cases or without reports after the backup.
    assert restored.open_at_the_point
    assert len(restored.lost.later - restored.restored_ids) >= AFTER // 2


def test_every_case_that_was_open_is_archived_and_new_ones_too(restored: RestoredCell) -> None:
    assert not restored.refused
    assert {case["case_id"] for case in restored.open_at_the_point} <= restored.archived
    assert len(restored.archived) >= len(restored.open_at_the_point) + ANEW
    lives = _rows(
        restored.cell,
        "intake",
        "SELECT DISTINCT life FROM (SELECT string_agg(step, ' ' ORDER BY position) AS life "
        "FROM case_timeline WHERE NOT late GROUP BY case_id) AS lives",
    )
    assert lives == [(LIFE,)]


@pytest.mark.parametrize("service", ["dispatch", "governance", "notify"])
def test_every_consumer_has_every_event_once_and_in_order(restored: RestoredCell, service: str) -> None:
    number = len(_cases(restored.cell))
    query = (
        "SELECT sequences, count(*) FROM (SELECT array_agg(sequence ORDER BY position) AS sequences "
        "FROM inbox WHERE source = 'intake' GROUP BY aggregate) AS lines GROUP BY sequences"
    )
    until = time.monotonic() + 120
    while (found := _rows(restored.cell, service, query)) != [(list(range(1, 8)), number)]:
        assert time.monotonic() < until, found
        time.sleep(0.2)


@pytest.mark.parametrize("service", SERVICES)
def test_no_message_is_parked_or_waiting(restored: RestoredCell, service: str) -> None:
    query = "SELECT (SELECT count(*) FROM inbox_waiting), (SELECT count(*) FROM inbox_parked)"
    until = time.monotonic() + 120
    while (found := _rows(restored.cell, service, query)) != [(0, 0)]:
        assert time.monotonic() < until, found
        time.sleep(0.2)


def test_events_after_the_restore_have_a_higher_epoch(restored: RestoredCell) -> None:
    """The epoch distinguishes new events from lost ones with the same sequence number."""
    found = _rows(restored.cell, "intake", "SELECT body FROM outbox ORDER BY position")
    events = [decode(bytes(row[0])) for row in found]
    open_cases = {case["case_id"] for case in restored.open_at_the_point}
    lives = {case_id: [get_epoch(e) for e in events if e.subject == case_id] for case_id in open_cases}
    ((epoch,),) = _rows(restored.cell, "notify", "SELECT DISTINCT epoch FROM source_epoch")
    assert epoch > 1
    for life in lives.values():
        assert life == sorted(life)
        assert life[-1] == epoch
    # What a service had yet to apply is sent again in the new epoch; that can be all of an open case.
    assert {get_epoch(each) for each in events} == {1, epoch}


@pytest.mark.parametrize("department", CATEGORIES.values())
def test_departments_are_told_of_the_restore_first(restored: RestoredCell, department: str) -> None:
    received = [each for each in read_received_messages(restored.folder) if each.department == department]
    first = next(at for at, each in enumerate(received) if each.epoch > 1 and each.source == "dispatch")
    assert received[first].type == CellRestored.type
    assert all(each.type != CellRestored.type for each in received[:first])


def test_staff_are_told_since_when_their_work_may_be_lost(restored: RestoredCell) -> None:
    token = new_session(restored.cell.base, "dispatcher")
    answer = http_client.get(
        f"{restored.cell.base}/api/v1/restores", headers={"Authorization": f"Bearer {token}"}
    )
    (restore,) = answer.json()["items"]
    began_at = manifest.read(restored.folder / "out").began_at
    assert datetime.fromisoformat(restore["known_until"]) == began_at
    assert datetime.fromisoformat(restore["restored_at"]) > began_at


def test_departments_go_on_receiving_orders(restored: RestoredCell) -> None:
    later = [each for each in read_received_messages(restored.folder) if each.epoch > 1]
    assert any(each.type != CellRestored.type for each in later)


def test_nobody_got_a_message_twice(restored: RestoredCell) -> None:
    query = "SELECT person, event_id, template FROM message GROUP BY 1, 2, 3 HAVING count(*) > 1"
    assert _rows(restored.cell, "notify", query) == []


def test_every_uploaded_file_is_restored_unchanged(restored: RestoredCell) -> None:
    query = "SELECT original_path, original_sha256, shown_path, sha256 FROM uploads"
    found = _rows(restored.cell, "gateway", query)
    media = restored.cell.cell.media
    assert len(found) >= 18
    for original, original_sha256, shown, sha256 in found:
        assert describe_file(media / original).sha256 == original_sha256
        assert describe_file(media / shown).sha256 == sha256
