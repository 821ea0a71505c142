"""The departments' kit at a whole cell: its command, and a subscriber of its own."""

import base64
import hmac
import json
import os
import signal
import subprocess
import sys
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from typing import Any

import pytest
from qiaotou_department import ApiProblem, Department, Order, Refused, Settings, steps

from ops.ports import pick_free
from tests.e2e.district import WORKER, a_photo, a_report, eventually

pytestmark = pytest.mark.extended

WATER, HEATING = "GSS", "GRS"
BURST_MAIN, COLD_FLAT = "0204", "0303"  # a component wants a photo, a service a paper
KIT = (sys.executable, "-m", "qiaotou_department")


@pytest.fixture
def photo(tmp_path: Path) -> Path:
    path = tmp_path / "after.jpg"
    path.write_bytes(a_photo("blue"))
    return path


def a_department(district: Any, code: str) -> Department:
    return Department(Settings.from_env(district.department(code)))


def a_case(district: Any, category: str) -> str:
    worker = district.person(WORKER)
    reported = worker.post("/cases", a_report(category=category, evidence=[worker.photo()]))
    assert reported.status_code == 201, reported.text
    return str(reported.json()["case_id"])


@contextmanager
def listening(district: Any, code: str, *options: str) -> Iterator[Callable[[], list[dict[str, Any]]]]:
    """Run `qiaotou-department listen`; gives what it has printed so far."""
    environment = {**os.environ, **district.department(code)}
    command = [*KIT, "listen", "--json", *options]
    with subprocess.Popen(command, env=environment, stdout=subprocess.PIPE, text=True) as process:
        printed: list[dict[str, Any]] = []
        assert process.stdout is not None
        reader = threading.Thread(target=lambda: printed.extend(map(json.loads, process.stdout or ())))
        reader.start()
        try:
            yield lambda: list(printed)
        finally:
            process.send_signal(signal.SIGTERM)
            code_at_end = process.wait(20)
            reader.join()
        assert code_at_end == 0


def of_case(events: list[dict[str, Any]], case_id: str) -> list[str]:
    orders = {event["order_id"] for event in events if event.get("case_id") == case_id}
    return [event["event"] for event in events if event.get("order_id") in orders]


@pytest.mark.parametrize(("code", "category"), [(WATER, BURST_MAIN), (HEATING, COLD_FLAT)])
def test_listen_auto_answers_a_case_and_stops_when_told(district: Any, code: str, category: str) -> None:
    with listening(district, code, "--auto") as printed:
        case_id = a_case(district, category)
        district.person(WORKER).case_when(case_id, "answered")
        eventually(lambda: of_case(printed(), case_id), lambda seen: len(seen) == 3)
        assert of_case(printed(), case_id) == ["offered", "signed", "completed"]


def test_a_step_from_the_command_line_does_not_take_the_listeners_messages(
    district: Any, photo: Path
) -> None:
    environment = {**os.environ, **district.department(WATER)}
    with listening(district, WATER) as printed:
        case_id = a_case(district, BURST_MAIN)
        eventually(lambda: of_case(printed(), case_id), bool)
        (order_id,) = {event["order_id"] for event in printed() if event.get("case_id") == case_id}
        for step in (("sign",), ("complete", "--text", "总管已修复, 恢复供水。", "--photo", str(photo))):
            ran = subprocess.run(
                [*KIT, step[0], order_id, *step[1:]], env=environment, check=False, timeout=60
            )
            assert ran.returncode == 0
        eventually(
            lambda: of_case(printed(), case_id), lambda seen: seen == ["offered", "accepted", "accepted"]
        )
    assert district.person(WORKER).case_when(case_id, "answered")


@contextmanager
def subscribed(district: Any, code: str, handler: Callable[[Order], None]) -> Iterator[None]:
    department = a_department(district, code)
    department.on_order(handler)
    thread = threading.Thread(target=department.run)
    thread.start()
    try:
        yield
    finally:
        department.stop()
        thread.join(30)
        assert not thread.is_alive()


class Receiver:
    """A department's program that speaks HTTP only: it checks signatures by the guide, and may be away."""

    def __init__(self) -> None:
        self.key = os.urandom(32)
        self.got: list[dict[str, Any]] = []
        self.port = pick_free()

    @contextmanager
    def at_work(self) -> Iterator[None]:
        receiver = self

        class Handler(BaseHTTPRequestHandler):
            def do_POST(self) -> None:
                body = self.rfile.read(int(self.headers["Content-Length"]))
                signed = f"{self.headers['webhook-id']}.{self.headers['webhook-timestamp']}.".encode() + body
                wanted = base64.b64encode(hmac.digest(receiver.key, signed, "sha256")).decode()
                is_good = self.headers["webhook-signature"] == f"v1,{wanted}"
                if is_good:
                    receiver.got.append(json.loads(body))
                self.send_response(204 if is_good else 401)
                self.end_headers()

            def log_message(self, format: str, *args: Any) -> None:  # noqa: A002 - the base class names it so
                """Say nothing."""

        with HTTPServer(("127.0.0.1", self.port), Handler) as server:
            thread = threading.Thread(target=server.serve_forever, args=(0.05,))
            thread.start()
            try:
                yield
            finally:
                server.shutdown()
                thread.join()

    def cases(self) -> list[str]:
        """Return the cases of the orders that have been offered, one for each message."""
        offers = [each["data"] for each in self.got if each["type"] == "department.order.offered.v1"]
        return [each["case_id"] for each in offers]


def test_a_program_that_speaks_http_only_gets_every_order_once_although_it_was_away(district: Any) -> None:
    receiver = Receiver()
    environment = {
        **os.environ,
        **district.department(HEATING),
        "QIAOTOU_WEBHOOK_SECRET": f"whsec_{base64.b64encode(receiver.key).decode()}",
    }
    command = [*KIT, "forward", f"http://127.0.0.1:{receiver.port}/orders"]
    quiet = {"stdout": subprocess.DEVNULL, "stderr": subprocess.PIPE, "text": True}
    with subprocess.Popen(command, env=environment, **quiet) as forwarder:
        try:
            with receiver.at_work():
                made = [a_case(district, COLD_FLAT)]
                eventually(receiver.cases, lambda cases: made[0] in cases)
            made += [a_case(district, COLD_FLAT) for _ in range(3)]
            assert any("not delivered" in line for line in forwarder.stderr)
            with receiver.at_work():
                eventually(receiver.cases, lambda cases: set(made) <= set(cases))
        finally:
            forwarder.terminate()
        assert forwarder.wait(20) == 0
    assert sorted(each for each in receiver.cases() if each in made) == sorted(made)
    ids = [each["id"] for each in receiver.got]
    assert len(set(ids)) == len(ids)


def test_a_subscriber_reads_the_report_and_may_take_every_step_twice(district: Any, photo: Path) -> None:
    seen: dict[str, Any] = {}

    def handle(order: Order) -> None:
        case = order.details()["case"]
        if case is None or str(order.offer.case_id) != wanted:
            return
        seen["text"], seen["photos"] = case["text"], [each.content() for each in order.photos]
        for _ in range(2):
            order.sign()
        for _ in range(2):
            order.complete(text="总管已修复, 恢复供水。", photos=[photo, photo])
        seen["done"] = True

    wanted = a_case(district, BURST_MAIN)
    with subscribed(district, WATER, handle):
        district.person(WORKER).case_when(wanted, "answered")
        eventually(lambda: seen.get("done"), bool)
    assert seen["text"] == a_report()["text"]
    assert [content[:3] for content in seen["photos"]] == [b"\xff\xd8\xff"]


def test_a_completion_without_its_evidence_is_refused_and_may_be_mended(district: Any, photo: Path) -> None:
    refused: list[str] = []

    def handle(order: Order) -> None:
        if str(order.offer.case_id) != wanted:
            return
        order.sign()
        try:
            order.complete(text="总管已修复, 恢复供水。")
        except Refused as refusal:
            refused.append(refusal.code)
        order.complete(text="总管已修复, 恢复供水。", photos=[photo])

    wanted = a_case(district, BURST_MAIN)
    with subscribed(district, WATER, handle):
        district.person(WORKER).case_when(wanted, "answered")
    assert refused == ["evidence_missing"]


def test_a_department_sees_no_order_of_another(district: Any) -> None:
    case_id = a_case(district, COLD_FLAT)
    heating, water = a_department(district, HEATING), a_department(district, WATER)
    (order,) = eventually(
        lambda: [each for each in heating.api.orders(state="offered") if each["case_id"] == case_id],
        lambda found: len(found) == 1,
    )
    with pytest.raises(ApiProblem, match="404 unknown_order"):
        water.api.order(order["order_id"])
    with pytest.raises(ApiProblem, match="404 unknown_order"):
        steps.sign(water, order["order_id"], timeout_s=0)


def test_a_text_that_says_too_little_is_refused_before_anything_is_said(district: Any, photo: Path) -> None:
    case_id = a_case(district, BURST_MAIN)
    ran: list[Any] = []

    def handle(order: Order) -> None:
        if str(order.offer.case_id) != case_id:
            return
        order.sign()
        try:
            order.complete(text=" ", photos=[photo])
        except ApiProblem as problem:
            ran.append((problem.status, problem.code))

    with subscribed(district, WATER, handle):
        eventually(lambda: ran, bool)
    assert ran == [(422, "text_too_short")]
    assert district.person(WORKER).case_when(case_id, "in_progress")
