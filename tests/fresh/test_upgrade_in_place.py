"""A demo that a clone of the last release has started is upgraded by `git pull` and `./qiaotou upgrade`.

It upgrades to the last commit, so commit first. The tests share the cell, and run in this order.
"""

import os
import re
import secrets
import subprocess
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any
from uuid import uuid4

import amqp
import psycopg
import pytest

from demo.departments import Departments
from ops.cell import DATABASES, REPOSITORY
from ops.runtime import auto_replies
from ops.servers import debian
from ops.servers.department_queues import DepartmentQueues
from tests.e2e.conftest import District
from tests.e2e.district import WORKER, a_report, eventually
from tests.support import clock
from tests.support.cells import own_cell, start
from tests.support.servers import connect

pytestmark = pytest.mark.release

RELEASE = "2aa103c"
# The last database to be migrated, so the others have changed by then.
MIGRATIONS = Path("gateway/migrations/versions")
FAILING = """from alembic import op

revision, down_revision = "9999", "{last}"


def upgrade():
    with op.get_context().autocommit_block():
        op.execute("DELETE FROM sessions")
    op.execute("SELECT 1 / 0")
"""
KEPT = {
    "governance": ("SELECT vote_id FROM ballot_box ORDER BY 1", "SELECT count(*) FROM participation"),
    "intake": ("SELECT case_id, number FROM cases ORDER BY 1",),
    "dispatch": ("SELECT message_key, state, body FROM inbox_parked ORDER BY 1",),
}


@dataclass
class Site:
    """A clone with its running cell, and what was done there before the upgrade."""

    clone: Path
    district: District
    report: dict[str, Any]
    key: str
    receipt: dict[str, Any]
    vote: str
    far: Path

    def count_orders(self) -> int:
        queue = DepartmentQueues(self.district.amqp()).fetch_states(["CGJ"])["CGJ"]
        return queue.messages if queue else 0

    def send_order(self) -> None:
        """Report a case, and wait until its order is in the department's queue."""
        before = self.count_orders()
        assert self.district.person(WORKER).post("/cases", self.report).ok
        eventually(self.count_orders, lambda count: count > before)

    def leave_events_waiting(self) -> None:
        self.district.supervisor.stop(["notify"])
        self.send_order()

    def read_kept(self) -> list[object]:
        found = [rows(self.district, service, query) for service, each in KEPT.items() for query in each]
        return [self.count_orders(), *found]

    def read_revisions(self) -> list[object]:
        return [rows(self.district, each, "TABLE alembic_version") for each in DATABASES]

    def upgrade(self) -> subprocess.CompletedProcess[str]:
        done = run(self.clone, "./qiaotou", "upgrade", "--cell", str(self.district.cell.folder), check=False)
        print(done.stdout, done.stderr, "load average", os.getloadavg())
        return done

    def check_that_it_works(self) -> None:
        """Repeat the old request in its old session, send a new one, and see every event applied."""
        worker = self.district.person(WORKER)
        assert worker.post("/cases", self.report, key=self.key).json() == self.receipt
        self.send_order()
        clock.drain(self.district, within_s=120)
        copies = "SELECT datname FROM pg_database WHERE datname ~ '^(before_upgrade|discarded)_'"
        assert rows(self.district, "intake", copies) == []


def run(folder: Path, *command: str, check: bool = True) -> subprocess.CompletedProcess[str]:
    environment = os.environ | {"QIAOTOU_PROMETHEUS": "off", "COLUMNS": "200"}
    done = subprocess.run(
        command, cwd=folder, env=environment, capture_output=True, text=True, check=False, timeout=1200
    )
    assert not (check and done.returncode), done.stdout + done.stderr
    return done


def rows(district: District, service: str, query: str) -> list[tuple[Any, ...]]:
    with psycopg.connect(district.database(service)) as connection:
        return connection.execute(query.encode()).fetchall()


def cast(district: District, vote: str) -> None:
    voter = district.person("resident")
    (entitlement,) = voter.get(f"{vote}/entitlements").json()["items"]
    ballot = {"ballot_id": str(uuid4()), "choice": ["yes"], "nonce": secrets.token_hex(32)}
    answer = voter.post(f"{vote}/ballots", ballot | {"entitlement_id": entitlement["entitlement_id"]})
    assert answer.ok, answer.text


@pytest.fixture(scope="module")
def site(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Site]:
    clone = tmp_path_factory.mktemp("clone")
    run(clone, "git", "clone", "--quiet", str(REPOSITORY), ".")
    run(clone, "git", "reset", "--hard", RELEASE)
    debian.install_restic()
    with own_cell("upgraded") as cell:
        run(clone, "./qiaotou", "up", "--detach", "--cell", str(cell.folder))
        district = District(cell, tmp_path_factory.mktemp("photos"))
        auto_replies.get_marker(cell).unlink()
        queues = DepartmentQueues(district.amqp())
        eventually(lambda: queues.fetch_states(["CGJ"])["CGJ"], lambda state: not state.consumers)
        worker, key = district.person(WORKER), uuid4().hex
        report = a_report(evidence=[worker.photo()])
        receipt = worker.post("/cases", report, key=key).json()
        (vote,) = district.person("committee-c02").get("/votes", state="open").json()["items"]
        far = tmp_path_factory.mktemp("backups")
        made = Site(clone, district, report, key, receipt, f"/votes/{vote['vote_id']}", far)
        cast(district, made.vote)
        with connect(district.amqp()) as connection:
            connection.channel().basic_publish(amqp.Message(b"not an event"), "", "dispatch.inbox.0")
        clock.drain(district, within_s=120)
        eventually(made.read_kept, all)
        for arguments in (
            ("backup", f"{far}/archives", "--keys", f"{far}/keys.json"),
            ("offsite", "setup", f"{far}/repository", "--keys", f"{far}/keys"),
        ):
            run(clone, "./qiaotou", *arguments, "--cell", str(cell.folder))
        for name in ("repository", "keys"):
            (far / name).copy(far / f"{name}-then")
        yield made


def test_a_failing_migration_leaves_the_cell_running_as_before_on_the_old_code(site: Site) -> None:
    site.leave_events_waiting()
    kept, revisions = site.read_kept(), site.read_revisions()
    run(site.clone, "git", "pull", "--ff-only")
    last = max(each.name[:4] for each in (site.clone / MIGRATIONS).glob("0*.py"))
    (site.clone / MIGRATIONS / "9999_failing.py").write_text(FAILING.format(last=last))
    run(site.clone, "git", "add", str(MIGRATIONS))
    run(
        site.clone, "git", "-c", "user.name=Test", "-c", "user.email=test@example.org", "commit", "-m", "Fail"
    )
    done = site.upgrade()
    assert done.returncode == 1
    assert re.search(f"(?s)division by zero.*runs as before, on commit {RELEASE}", done.stdout + done.stderr)
    assert run(site.clone, "git", "rev-parse", "HEAD").stdout.startswith(RELEASE)
    assert (site.read_kept(), site.read_revisions()) == (kept, revisions)
    site.check_that_it_works()
    assert site.district.pid("offsite")
    run(site.clone, "git", "checkout", "-")
    run(site.clone, "git", "reset", "--hard", "HEAD~")


def test_orders_ballots_and_parked_messages_outlast_the_upgrade(site: Site) -> None:
    site.leave_events_waiting()
    district, kept = site.district, site.read_kept()
    before = {district.pid(name) for name in district.cell.processes}
    run(site.clone, "git", "pull", "--ff-only")
    assert site.upgrade().returncode == 0
    assert before.isdisjoint(district.pid(name) for name in district.cell.processes)
    assert [district.servers.databases.list_pending(each) for each in DATABASES] == [[]] * len(DATABASES)
    assert site.read_kept() == kept
    site.check_that_it_works()
    voter = district.person("resident")
    assert voter.get(site.vote).json()["state"] == "open"
    assert [each["participated"] for each in voter.get(f"{site.vote}/entitlements").json()["items"]] == [True]
    department = Departments({"CGJ": district.amqp("department.CGJ")}, lambda *_: None)
    department.start()
    try:
        assert department.wait_for_order("CGJ", site.receipt["case_id"], 1, within_s=60)
    finally:
        department.stop()


def test_the_backups_go_on_into_the_releases_repository(site: Site) -> None:
    cell = site.district.cell
    assert "offsite" not in site.district.supervisor.processes()
    cell.backup_record.unlink()
    eventually(cell.backup_record.exists, bool, 600)
    now, then = (len([*site.far.glob(f"{each}/snapshots/*")]) for each in ("repository", "repository-then"))
    assert now > then
    run(site.clone, "./qiaotou", "backup", "check", "--cell", str(cell.folder))


@pytest.mark.parametrize("form", ["archives", "restic"])
def test_what_the_release_has_backed_up_is_restored(site: Site, tmp_path: Path, form: str) -> None:
    arguments = {
        "archives": (f"{site.far}/archives", "--keys", f"{site.far}/keys.json"),
        "restic": ("--repository", f"{site.far}/repository-then", "--keys", f"{site.far}/keys-then"),
    }[form]
    with own_cell("restored") as cell:
        run(site.clone, "./qiaotou", "restore", "--live", *arguments, "--cell", str(cell.folder))
        start(cell, mode=cell.mode)
        district = District(cell, tmp_path)
        assert district.person(WORKER).get(f"/cases/{site.receipt['case_id']}").ok
        assert district.person("resident").get(site.vote).json()["state"] == "open"
