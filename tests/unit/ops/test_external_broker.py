import json
import socket
import threading
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import pytest
import requests

from contracts import topology
from ops.cell import Cell
from ops.errors import OperatorError
from ops.runtime.department_settings import _build_external_broker_url
from ops.servers.broker_version import check_version, imports_topic_permissions, opens_data
from ops.servers.external_broker import ExternalBroker

CODES = ("CGJ", "GAF")
LIMITS: list[dict[str, Any]] = [
    {"user": user.name, "value": user.limits} for user in map(topology.build_department_rights, CODES)
]


class Management(HTTPServer):
    """What a broker's management plugin answers, and what it was told."""

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), _Handler)
        self.told: list[tuple[str, Any]] = []
        self.authorization = ""
        self.status = 204
        self.topics: list[dict[str, str]] = []
        self.limits: list[dict[str, Any]] = []
        self.connections: list[dict[str, str]] = []
        self.parameters: dict[str, Any] = {}
        self.version = "3.13.7"
        self.nodes = [{"name": "rabbit@one"}]

    @property
    def url(self) -> str:
        return f"http://127.0.0.1:{self.server_port}"


class _Handler(BaseHTTPRequestHandler):
    server: Management

    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers["Content-Length"]))
        self.server.told.append((self.path, json.loads(body)))
        self.server.authorization = self.headers["Authorization"]
        self._answer(self.server.status, b"")

    def do_GET(self) -> None:
        answers = {"/api/connections": self.server.connections, "/api/user-limits": self.server.limits}
        answers["/api/nodes"] = self.server.nodes
        answers["/api/global-parameters"] = list(self.server.parameters.values())
        rows: Any = answers.get(self.path, self.server.topics)
        if self.path == "/api/overview":
            rows = {"rabbitmq_version": self.server.version}
        self._answer(200, json.dumps(rows).encode())

    def do_PUT(self) -> None:
        self.server.parameters[self.path] = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        self._answer(self.server.status, b"")

    def do_DELETE(self) -> None:
        self.server.told.append((self.path, None))
        self._answer(self.server.status, b"")

    def log_message(self, format: str, *args: Any) -> None:  # noqa: A002 - the base class names it so
        """Say nothing."""

    def _answer(self, status: int, body: bytes) -> None:
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


@pytest.fixture
def management() -> Iterator[Management]:
    server = Management()
    thread = threading.Thread(target=server.serve_forever, args=(0.01,))
    thread.start()
    yield server
    server.shutdown()
    thread.join()
    server.server_close()


@pytest.fixture
def broker(management: Management, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> ExternalBroker:
    monkeypatch.setenv("RABBITMQ_API", management.url)
    return ExternalBroker(Cell(tmp_path / "cell"), CODES, "amqp://admin:p%40ss@broker.test:5673/")


def test_a_foreign_broker_is_given_the_cells_definitions(
    management: Management, broker: ExternalBroker
) -> None:
    broker.wait(lambda: None)
    ((path, content),) = management.told
    assert path == "/api/definitions"
    assert {user["name"] for user in content["users"]} >= {"intake", "department.CGJ"}
    assert management.authorization == "Basic YWRtaW46cEBzcw=="


def test_a_second_cell_does_not_replace_the_passwords_of_the_first(
    management: Management, broker: ExternalBroker, tmp_path: Path
) -> None:
    for _ in range(2):
        broker.wait(lambda: None)
    management.told.clear()
    second = ExternalBroker(Cell(tmp_path / "other" / "cell"), CODES, "amqp://admin:x@broker.test")
    with pytest.raises(OperatorError, match=r"serves another cell.*clear_global_parameter qiaotou_cell"):
        second.wait(lambda: None)
    assert management.told == []


@pytest.mark.parametrize(("nodes", "replicated"), [(1, False), (3, True)])
def test_every_queue_of_a_cluster_outlives_a_node(
    management: Management, broker: ExternalBroker, nodes: int, *, replicated: bool
) -> None:
    management.nodes *= nodes
    broker.import_definitions()
    ((_, content),) = management.told
    types = {each["name"]: each["arguments"].get("x-queue-type") for each in content["queues"]}
    assert types["intake.inbox.0"] == "quorum"
    assert (types["rpc-intake"] == "quorum") is replicated
    assert (set(types.values()) == {"quorum"}) is replicated


@pytest.mark.parametrize("version", ["3.9.29", "5.0.0-rc.1"])
def test_a_broker_of_a_version_that_would_fail_is_refused_before_it_is_told_anything(
    management: Management, broker: ExternalBroker, version: str
) -> None:
    management.version = version
    with pytest.raises(OperatorError, match=f"RabbitMQ {version} .*Use 3.10 to 4.x"):
        broker.wait(lambda: None)
    assert management.told == []


@pytest.mark.parametrize("version", ["3.10.8", "3.13.7", "4.0.5", "4.1.4", "4.2.5", "4.3.1"])
def test_a_supported_version_of_the_broker_is_accepted(version: str) -> None:
    check_version(version)


@pytest.mark.parametrize(
    ("uri", "api"), [("amqp", "http://broker.test:15672"), ("amqps", "https://broker.test:15671")]
)
def test_an_administrators_password_goes_by_tls_where_messages_do(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, uri: str, api: str
) -> None:
    """Seen failing: with http for both."""
    asked: list[str] = []

    def request(_method: str, url: str, **_given: object) -> None:
        asked.append(url)
        raise requests.ConnectionError

    monkeypatch.delenv("RABBITMQ_API", raising=False)
    monkeypatch.setattr(requests, "request", request)
    with pytest.raises(OperatorError, match=api):
        ExternalBroker(Cell(tmp_path / "cell"), CODES, f"{uri}://admin:p@broker.test/").import_definitions()
    assert asked == [f"{api}/api/nodes"]


def test_its_users_connect_to_the_cells_own_virtual_host(broker: ExternalBroker) -> None:
    url = urlsplit(broker.url("intake"))
    assert (url.username, url.hostname, url.port, url.path) == ("intake", "broker.test", 5673, "/qiaotou")


@pytest.mark.parametrize("status", [401, 404, 500])
def test_a_broker_that_does_not_take_them_is_told_what_to_do(
    management: Management, broker: ExternalBroker, status: int
) -> None:
    management.status = status
    with pytest.raises(OperatorError, match="rabbitmq_management"):
        broker.wait(lambda: None)


def test_a_department_without_topic_permissions_stops_the_start(
    management: Management, broker: ExternalBroker
) -> None:
    rights = [
        {"user": user.name, "exchange": exchange, "write": pattern}
        for user in map(topology.build_department_rights, CODES)
        for exchange, pattern in user.topics
    ]
    management.topics = rights
    management.limits = LIMITS
    broker.check_departments()
    management.topics = [row for row in rights if row["user"] != "department.GAF"]
    with pytest.raises(OperatorError, match=r"department\.GAF"):
        broker.check_departments()


@pytest.mark.parametrize(
    "known", [LIMITS[:1], [LIMITS[0], {"user": "department.GAF", "value": {"max-connections": 16}}]]
)
def test_a_department_without_limits_stops_the_start(
    management: Management, broker: ExternalBroker, known: list[dict[str, Any]]
) -> None:
    management.topics = [
        {"user": user.name, "exchange": exchange, "write": pattern}
        for user in map(topology.build_department_rights, CODES)
        for exchange, pattern in user.topics
    ]
    management.limits = known
    with pytest.raises(OperatorError, match=r"limits for department\.GAF\."):
        broker.check_departments()


@pytest.mark.parametrize("status", [204, 404])
def test_a_user_is_forgotten_and_its_connections_closed_whether_there_are_any_or_not(
    management: Management, broker: ExternalBroker, status: int
) -> None:
    management.status = status
    broker.delete_user("department.GAF")
    broker.close_connections("department.GAF")
    assert [path for path, _ in management.told] == [
        "/api/users/department.GAF",
        "/api/connections/username/department.GAF",
    ]


def test_a_broker_that_does_not_forget_is_said_so(management: Management, broker: ExternalBroker) -> None:
    management.status = 500
    with pytest.raises(OperatorError, match="management API of the broker"):
        broker.delete_user("department.GAF")


def test_it_says_who_is_connected(management: Management, broker: ExternalBroker) -> None:
    management.connections = [{"user": "department.GAF"}, {"node": "of a stream, without a user"}]
    assert broker.has_connections("department.GAF")
    assert not broker.has_connections("department.CGJ")


def test_the_file_that_a_broker_in_a_container_starts_by_is_kept_current(
    broker: ExternalBroker, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    shared = tmp_path / "definitions.json"
    monkeypatch.setenv("QIAOTOU_DEFINITIONS", str(shared))
    broker.import_definitions()
    assert not shared.exists()
    shared.write_text("{}")
    broker.import_definitions()
    users = {user["name"]: user["tags"] for user in json.loads(shared.read_text())["users"]}
    assert "department.GAF" in users
    assert users["admin"] == ["administrator"]


def test_the_management_api_of_the_next_node_is_used_when_one_is_down(
    management: Management, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    with socket.socket() as not_listening:
        not_listening.bind(("127.0.0.1", 0))
        monkeypatch.setenv(
            "RABBITMQ_API", f"http://127.0.0.1:{not_listening.getsockname()[1]};{management.url}"
        )
        ExternalBroker(Cell(tmp_path / "cell"), CODES, "amqp://admin:x@broker.test").wait(lambda: None)
    assert [path for path, _ in management.told] == ["/api/definitions"]


def test_processes_are_given_every_node_and_departments_the_first(tmp_path: Path) -> None:
    cell = Cell(tmp_path / "cell")
    broker = ExternalBroker(cell, CODES, "amqp://admin:a;b@one.test:5673/;amqps://admin:a;b@two.test;")
    login = f"intake:{cell.secrets.ensure('broker:intake')}"
    first, second = f"amqp://{login}@one.test:5673/{cell.name}", f"amqps://{login}@two.test/{cell.name}"
    assert broker.url("intake") == f"{first};{second}"
    assert _build_external_broker_url(broker.url("intake"), None) == first


def test_topic_permissions_are_imported_by_all_versions_but_those_that_crash():
    versions = ("3.13.7", "4.0.0", "4.1.3", "4.1.4")
    assert [each for each in versions if not imports_topic_permissions(each)] == ["4.0.0", "4.1.3"]


def test_rabbitmq_4_opens_no_data_from_before_3_13():
    assert opens_data("3.10.8", "[quorum_queue,user_limits].")
    assert not opens_data("4.0.5", "[quorum_queue,user_limits].")
    assert opens_data("4.0.5", "[message_containers,quorum_queue,user_limits].")


def test_from_4_3_rabbitmq_skips_no_minor_version():
    of_4_1 = "[message_containers,'rabbitmq_4.0.0','rabbitmq_4.1.0'"
    of_4_2 = f"{of_4_1},'rabbitmq_4.2.0'"
    of_4_3 = f"{of_4_2},'rabbitmq_4.3.0'"
    opened = {
        version: [opens_data(version, f"{flags}].") for flags in (of_4_1, of_4_2, of_4_3)]
        for version in ("4.3.5", "4.4.1")
    }
    assert opened == {"4.3.5": [False, True, True], "4.4.1": [False, False, True]}
    assert opens_data("4.2.5", "[message_containers].")
