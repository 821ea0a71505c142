"""The final state is read completely, whatever a cell under faults answers meanwhile."""

import json
import socket
import threading
from collections import Counter
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any
from urllib.parse import parse_qs, urlsplit

import msgspec
import pytest
from click.testing import CliRunner

from tests.unit.tools.fault.checks.runs import ARun, an_id, correct_run
from tools.fault import reading
from tools.fault.checker import main
from tools.fault.final_state import FinalState, load, save
from tools.fault.reading import UnreadableError, read

TOKEN = "a-dispatchers-token"
PAGE = 2


class Gateway:
    """A fake gateway with pages of two, which can refuse requests at first."""

    def __init__(self, state: FinalState) -> None:
        self.state = state
        self.unlisted: set[str] = set()
        self.refusals: Counter[str] = Counter()
        self.status = 503
        self.moving: set[str] = set()
        self._lock = threading.Lock()
        self.requests: Counter[str] = Counter()

    def answer(self, path: str, token: str) -> tuple[int, Any]:
        where = urlsplit(path)
        query = {name: values[0] for name, values in parse_qs(where.query).items()}
        place = where.path.removeprefix("/api/v1")
        with self._lock:
            self.requests[place] += 1
            if self.refusals[place] > 0:
                self.refusals[place] -= 1
                return self.status, {"code": "unavailable"}
        if token != f"Bearer {TOKEN}":
            return 401, {"code": "unauthenticated"}
        return self._content(place, query)

    def _content(self, place: str, query: dict[str, str]) -> tuple[int, Any]:
        match place.split("/")[1:]:
            case ["cases"]:
                listed = [each for each in self.state.cases if each.case_id not in self.unlisted]
                return 200, _page(listed, query)
            case ["orders"]:
                return 200, _page(list(self.state.orders), query)
            case ["archive", "log", "leaves"]:
                since = int(query["since"])
                items = self.state.leaves[since : since + PAGE]
                further = since + PAGE if since + PAGE < len(self.state.leaves) else None
                return 200, {"items": items, "next_index": further}
            case ["cases", case_id, *rest]:
                return self._case(case_id, timeline=bool(rest))
        return 404, {"code": "not_found"}

    def _case(self, case_id: str, *, timeline: bool) -> tuple[int, Any]:
        case = next((each for each in self.state.cases if each.case_id == case_id), None)
        if case is None:
            return 404, {"code": "not_found"}
        if timeline:
            return 200, {"case_id": case_id, "entries": case.life}
        # The first answer is older than the timeline, as if the case changed between the two requests.
        version = case.version - (case_id in self.moving)
        self.moving.discard(case_id)
        fields = {name: getattr(case, name) for name in ("case_id", "number", "state", "seal")}
        return 200, fields | {"version": version, "text": "路灯不亮。" * 50 + case.tail, "community": "c01"}


def _page(things: list[Any], query: dict[str, str]) -> dict[str, Any]:
    assert query["order"] == "oldest"
    begin = int(query.get("cursor", "0"))
    further = str(begin + PAGE) if begin + PAGE < len(things) else None
    return {"items": things[begin : begin + PAGE], "next_cursor": further}


@pytest.fixture
def run() -> ARun:
    return correct_run(5)


@pytest.fixture
def gateway(run: ARun) -> Gateway:
    return Gateway(run.state)


@pytest.fixture
def base(gateway: Gateway, monkeypatch: pytest.MonkeyPatch) -> Iterator[str]:
    class Handler(BaseHTTPRequestHandler):
        protocol_version = "HTTP/1.1"
        wbufsize = -1  # Head and body at once: else each answer waits 40 ms for an acknowledgement.

        def do_GET(self) -> None:
            status, content = gateway.answer(self.path, self.headers["Authorization"])
            body = msgspec.json.encode(content)
            self.send_response(status)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

        def log_message(self, *_said: object) -> None:
            return

    monkeypatch.setattr(reading, "_PAUSE_S", 0.01)
    server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
    thread = threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True)
    thread.start()
    yield f"http://127.0.0.1:{server.server_port}"
    server.shutdown()
    thread.join()
    server.server_close()


def test_all_pages_are_read(base: str, run: ARun) -> None:
    progress: list[tuple[int, int]] = []
    state = read(base, TOKEN, on_progress=lambda done, total: progress.append((done, total)))
    assert [each.case_id for each in state.cases] == [each.case_id for each in run.cases]
    assert [each.life for each in state.cases] == [each.life for each in run.cases]
    assert all(case.tail.endswith(whole.tail) for case, whole in zip(state.cases, run.cases, strict=True))
    assert (state.orders, state.leaves) == (run.state.orders, run.state.leaves)
    assert progress[-1] == (5, 5)


def test_a_case_that_no_list_shows_is_read_if_an_answer_named_it(
    base: str, run: ARun, gateway: Gateway
) -> None:
    hidden = run.cases[2].case_id
    gateway.unlisted.add(hidden)
    state = read(base, TOKEN, named=[hidden, an_id("never")])
    assert [each.case_id for each in state.cases if not each.listed] == [hidden]
    assert len(state.cases) == 5


@pytest.mark.parametrize("status", [503, 504, 429])
def test_a_temporary_failure_is_retried(base: str, run: ARun, gateway: Gateway, status: int) -> None:
    gateway.status = status
    gateway.refusals.update({"/cases": 2, f"/cases/{run.cases[0].case_id}": 3, "/orders": 1})
    assert len(read(base, TOKEN).cases) == 5


def test_a_case_that_changes_while_it_is_read_is_read_again(base: str, run: ARun, gateway: Gateway) -> None:
    gateway.moving.add(run.cases[1].case_id)
    state = read(base, TOKEN)
    assert [each.version for each in state.cases] == [9] * 5


def test_a_refused_login_is_not_taken_for_an_empty_state(base: str) -> None:
    with pytest.raises(UnreadableError, match="401"):
        read(base, "somebody-elses-token")


def test_a_missing_list_is_not_taken_for_an_empty_one(base: str, gateway: Gateway) -> None:
    gateway.status = 404
    gateway.refusals["/orders"] = 1
    with pytest.raises(UnreadableError):
        read(base, TOKEN)


def test_a_gateway_that_does_not_listen_is_given_up(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(reading, "_PAUSE_S", 0.01)
    with socket.socket() as silent:
        silent.bind(("127.0.0.1", 0))
        with pytest.raises(UnreadableError, match="ConnectionRefusedError"):
            read(f"http://127.0.0.1:{silent.getsockname()[1]}", TOKEN, retry_for_s=0.05)


def test_a_saved_state_is_loaded_unchanged(tmp_path: Path, run: ARun) -> None:
    save(tmp_path, run.state)
    assert load(tmp_path) == run.state


def test_the_command_saves_the_state_and_can_check_it_again(base: str, run: ARun, tmp_path: Path) -> None:
    run.check(tmp_path)
    (tmp_path / "token").write_text(f"{TOKEN}\n")
    first = CliRunner().invoke(main, [str(tmp_path), "--api", base, "--token-file", str(tmp_path / "token")])
    again = CliRunner().invoke(main, [str(tmp_path)])
    assert (first.exit_code, again.exit_code) == (0, 0)
    verdict = json.loads(again.stdout.splitlines()[-1])
    assert verdict == json.loads(first.stdout.splitlines()[-1])
    assert verdict["accepted"] == 5


def test_the_command_prints_violations_in_words(run: ARun, tmp_path: Path) -> None:
    run.check(tmp_path)
    save(tmp_path, run.state._replace(cases=run.state.cases[1:], leaves=()))
    said = CliRunner().invoke(main, [str(tmp_path)])
    assert said.exit_code == 1
    assert "is not there" in said.stderr
    assert json.loads(said.stdout.splitlines()[-1])["false_201"]["count"] == 1


def test_a_run_without_accepted_reports_fails(tmp_path: Path) -> None:
    empty = ARun()
    empty.check(tmp_path)
    save(tmp_path, empty.state)
    assert CliRunner().invoke(main, [str(tmp_path)]).exit_code == 1
