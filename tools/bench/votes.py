"""`./qiaotou bench vote`: each household of an estate casts one secret ballot over HTTP.

There is background load: cockpits are open, and a case is reported every second.

The vote goes through all its steps. Residents' sessions are created in the gateway's database before the
measurement, because signing in with an SMS code is not part of voting.
"""

import secrets
import threading
import time
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import closing
from datetime import UTC, datetime, timedelta
from queue import Empty, SimpleQueue
from typing import Any, NamedTuple
from uuid import UUID, uuid4

import sqlalchemy as sa

from chassis.data.engine import Database
from demo.http_client import Client, RefusedError
from gateway.answers import Account
from gateway.auth.repository import SqlSessions
from gateway.auth.session_values import STAFF
from gateway.auth.sessions import Sessions
from ops.cell import Cell
from ops.errors import OperatorError
from ops.ports import LOOPBACK
from ops.runtime.status import list_components
from ops.servers.servers import Servers
from services.registry.demo import PASSWORD
from tools.bench import cockpits
from tools.bench.benchmark import Options, Row, print_by_process, summarise_latency
from tools.bench.cells import run_new_cell
from tools.bench.cpu import measure_seconds

COMMUNITY = "c02"
# By law a recall needs no notice period, so it can open at once, on real time.
RULE = {"subject": "recall", "rule": "CN-2026.recall"}
CONNECTIONS = 32
WARM_UP = 200
GOAL_PER_S, GOAL_P99_MS = 200, 300
COCKPITS = 5
_WAIT_S = 120
_ELECTORS = sa.text(
    "SELECT e.entitlement_id, e.electors FROM vote v JOIN roll_entry e ON e.roll_id = v.roll_id "
    "WHERE v.id = :vote_id AND cardinality(e.electors) > 0 ORDER BY e.entitlement_id LIMIT :most"
)


class Voter(NamedTuple):
    """A right to one ballot, such as a household's, and the session tokens of those who may cast it."""

    entitlement_id: UUID
    tokens: tuple[str, ...]


class Committee:
    """A residents' committee that leads one secret vote over HTTP."""

    def __init__(self, port: int, *, place: str = COMMUNITY, kind: str = "households") -> None:
        self._client = Client(LOOPBACK, port, retry_for_s=_WAIT_S)
        login = {"login": f"committee-{place.partition('-')[0]}", "password": PASSWORD}
        self._client.token = str(self._client.post("/api/v1/sessions", login)["token"])
        body = {"place": place, "subject": RULE["subject"], "roll_kind": kind, "mode": "secret"}
        words = {"title": "罢免一名居委会委员", "text": "是否同意罢免?"}
        self.vote_id = str(self._client.post("/api/v1/votes", body | words)["vote_id"])
        self.path = f"/api/v1/votes/{self.vote_id}"

    def open(self, *, lasts: timedelta) -> None:
        """Take every step until the vote is open. Raises: TimeoutError."""
        self.take("rule", {"rule": RULE["rule"]})
        self.take("roll", {"as_of": datetime.now(UTC).date().isoformat()})
        self.wait_for("roll_published")
        self.take("roll/freeze")
        opens_at = datetime.now(UTC) + timedelta(seconds=10)
        times = {"opens_at": opens_at.isoformat(), "closes_at": (opens_at + lasts).isoformat()}
        self.take("notice", {**times, "confirmed": True})
        self.wait_for("open")

    def take(self, step: str, body: Mapping[str, Any] | None = None) -> dict[str, Any]:
        """Take one step of the vote."""
        return self._client.post(f"{self.path}/{step}", dict(body or {}))

    def view(self) -> dict[str, Any]:
        """Return the vote as the API shows it to everybody."""
        return self._client.get(self.path)

    def wait_for(self, state: str) -> dict[str, Any]:
        """Wait for a state, and return the vote. Raises: TimeoutError."""
        until = time.monotonic() + _WAIT_S
        while (view := self.view())["state"] != state:
            if time.monotonic() > until:
                raise TimeoutError(f"still {view['state']}, never {state}")
            time.sleep(0.2)
        return view

    def close(self) -> None:
        """Close the connection."""
        self._client.close()


def sign_in_voters(cell: Cell, vote_id: str, *, electors: int = 1, most: int | None = None) -> list[Voter]:
    """Return the voters on a vote's roll, each with sessions for its first `electors` persons.

    `most` limits the number of voters. The sessions are written straight into the gateway's database.
    """
    databases = Servers(cell).databases
    with closing(Database(databases.url("governance"))) as governance, governance.reading() as connection:
        rolled = connection.execute(_ELECTORS, {"vote_id": vote_id, "most": most}).all()
    with closing(Database(databases.url("gateway"))) as gateway:
        sessions = Sessions(SqlSessions(gateway), lifetime=timedelta(hours=2))
        return [
            Voter(entitlement_id, tuple(_open_resident_session(sessions, each) for each in who[:electors]))
            for entitlement_id, who in rolled
        ]


def make_ballot(voter: Voter, choice: str = "yes") -> dict[str, Any]:
    """Return a new ballot for an entitlement."""
    return {
        "entitlement_id": str(voter.entitlement_id),
        "ballot_id": str(uuid4()),
        "choice": [choice],
        "nonce": secrets.token_hex(32),
    }


def run(options: Options) -> Iterator[Row]:
    """Let every household of an estate vote once, and measure it."""
    with (
        run_new_cell("vote", options.display) as cell,
        closing(Committee(cell.ports["gateway"])) as committee,
    ):
        port = cell.ports["gateway"]
        pids = {each.name: each.pid for each in list_components(cell) if each.pid}
        committee.open(lasts=timedelta(hours=1))
        everybody = sign_in_voters(cell, committee.vote_id)
        BallotLoad(port, committee.path, everybody[:WARM_UP]).run()
        before = measure_seconds(pids)
        load = BallotLoad(port, committee.path, everybody[WARM_UP:])
        with cockpits.open_cockpits(port, COCKPITS):
            took = load.run()
        after = measure_seconds(pids)
        counted = committee.view()["participated"]
    if counted != len(everybody):
        raise OperatorError(f"{counted} of {len(everybody)} ballots were counted: {load.errors[:3]}")
    times = summarise_latency("ballot", [each / 1000 for each in load.times_ms])
    spent = {name: (after[name] - before[name]) * 1000 / times.asked for name in after}
    print_by_process(options.display, "CPU of a ballot", {"ms": spent})
    per_s = times.asked / took
    yield Row(
        f"{counted:,} households vote, while {COCKPITS} cockpits are open and a case comes every second",
        f"{per_s:.0f} ballots/s, {sum(spent.values()):.1f} ms CPU each; "
        f"p50 {times.p50_ms:.0f} ms, p99 {times.p99_ms:.0f} ms",
        per_s < GOAL_PER_S or times.p99_ms > GOAL_P99_MS,
    )


class BallotLoad:
    """Casts the ballots of many voters over several connections."""

    def __init__(self, port: int, path: str, everybody: Sequence[Voter]) -> None:
        self._port, self._path = port, path
        self._waiting: SimpleQueue[Voter] = SimpleQueue()
        for voter in everybody:
            self._waiting.put(voter)
        self.times_ms: list[float] = []
        self.errors: list[str] = []

    def run(self) -> float:
        """Cast all ballots; return how many seconds it took."""
        began = time.monotonic()
        run_in_threads(self._cast_ballots for _ in range(CONNECTIONS))
        return time.monotonic() - began

    def _cast_ballots(self) -> None:
        with closing(Client(LOOPBACK, self._port)) as client:
            while True:
                try:
                    voter = self._waiting.get_nowait()
                except Empty:
                    return
                began = time.monotonic()
                try:
                    client.post(f"{self._path}/ballots", make_ballot(voter), token=voter.tokens[0])
                except (RefusedError, OSError) as error:
                    self.errors.append(str(error)[:300])
                else:
                    self.times_ms.append((time.monotonic() - began) * 1000)


def run_in_threads(tasks: Iterable[Callable[[], None]]) -> None:
    """Run each task in its own thread, and wait for all."""
    threads = [threading.Thread(target=task, daemon=True) for task in tasks]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()


def _open_resident_session(sessions: Sessions, account_id: UUID) -> str:
    account = Account(
        account_id=str(account_id),
        display_name="居民",
        roles=("resident",),
        community=COMMUNITY,
        grid=None,
        department=None,
    )
    token, _session = sessions.open(account=account, kind=STAFF)
    return token
