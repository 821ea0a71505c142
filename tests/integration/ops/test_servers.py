import re
import signal
from collections.abc import Callable
from pathlib import Path

import amqp
import psycopg
import pytest
import sqlalchemy as sa

from chassis.data.engine import Database
from chassis.relay import parse_databases as databases_of_relay
from contracts import naming, topology
from ops.cell import Cell
from ops.errors import OperatorError
from ops.program import RunningProgram
from ops.runtime.display import Display
from ops.runtime.production import check_database_settings
from ops.runtime.startup import Startup
from ops.servers.databases import Databases, check_sessions
from ops.servers.postgres import PostgresServer
from ops.servers.rabbitmq import RabbitNode
from ops.servers.servers import Servers, save_servers
from ops.waiting import wait_until
from tests.support.servers import connect, end, remove, temporary_cell

pytestmark = pytest.mark.slow


def test_a_role_enters_its_own_database_and_no_other(databases: Databases) -> None:
    own = databases.url("intake")
    psycopg.connect(own).close()
    with pytest.raises(psycopg.OperationalError, match="permission denied"):
        psycopg.connect(own.rpartition("/")[0] + "/" + databases.name("registry"))


def test_no_query_waits_until_it_is_compiled_or_other_processes_have_started(databases: Databases) -> None:
    with psycopg.connect(databases.url("intake")) as connection:
        for setting, value in (("jit", "off"), ("max_parallel_workers_per_gather", "0")):
            assert connection.execute(f"SHOW {setting}").fetchone() == (value,)


def test_making_the_databases_again_changes_nothing(databases: Databases) -> None:
    catalogues = (
        "SELECT * FROM pg_roles ORDER BY oid",
        "SELECT * FROM pg_auth_members ORDER BY roleid, member",
        "SELECT * FROM pg_db_role_setting ORDER BY setrole",
        "SELECT oid, datname, datdba, datacl FROM pg_database ORDER BY oid",
    )

    def describe():
        with databases.connect() as connection:
            return [connection.execute(query).fetchall() for query in catalogues]

    before = describe()
    databases.create()
    assert describe() == before
    psycopg.connect(databases.url("intake")).close()


def test_an_administrator_who_is_no_superuser_starts_a_cell_twice_and_all_use_his_settings(
    postgres: PostgresServer, tmp_path: Path
) -> None:
    """Seen failing: with NOSUPERUSER in ALTER ROLE, which only a superuser may say."""
    with psycopg.connect(postgres.url, autocommit=True) as connection:
        connection.execute("CREATE ROLE landlord LOGIN CREATEDB CREATEROLE PASSWORD 'x'")
    server = postgres.url.partition("@")[2]
    url = f"postgresql://landlord:x@{server}?sslmode=disable&options=-c%20application_name%3Da,b"
    rented = Databases(Cell(tmp_path / "rented"), url)
    for _ in range(2):
        rented.create()
        rented.migrate("dispatch")
    relay = databases_of_relay(",".join(f"{name}={url}" for name, url in rented.get_relay_urls().items()))
    for address in (rented.url("dispatch"), relay["dispatch"]):
        database = Database(address)
        with database.reading() as connection:
            assert connection.scalar(sa.text("SHOW application_name")) == "a,b"
            assert connection.scalar(sa.text("SHOW timezone")) == "UTC"
        database.close()


def test_a_pooler_that_changes_sessions_between_transactions_is_refused(postgres: PostgresServer) -> None:
    with psycopg.connect(postgres.url) as one, psycopg.connect(postgres.url) as other:
        check_sessions(one, other)
        with pytest.raises(OperatorError, match="leads to a connection pooler"):
            check_sessions(one, one)


def test_the_relay_marks_and_deletes_messages_and_does_nothing_else(
    server_cell: Cell, databases: Databases, database: Callable[[str], str]
) -> None:
    url = database("chassis")
    name = url.rpartition("/")[2]
    databases.grant_outbox(name)
    relay = databases.get_relay_urls()["intake"].rpartition("/")[0] + f"/{name}"
    with psycopg.connect(relay, autocommit=True) as connection:
        connection.execute("SELECT count(*) FROM outbox")
        connection.execute("UPDATE outbox SET sent_at = clock_timestamp() WHERE position = 1")
        connection.execute("DELETE FROM outbox WHERE position = 1")
        connection.execute("DELETE FROM inbox WHERE source = 'x'")
        for forbidden in (
            "UPDATE outbox SET body = ''",
            "INSERT INTO outbox (id) VALUES (gen_random_uuid())",
            "SELECT event_id FROM inbox",
            "SELECT 1 FROM inbox_waiting",
            "UPDATE inbox_cursor SET sequence = 1",
        ):
            with pytest.raises(psycopg.errors.InsufficientPrivilege):
                connection.execute(forbidden)


def test_each_database_of_a_test_is_its_own(database: Callable[[str], str]) -> None:
    first, second = database("chassis"), database("chassis")
    with psycopg.connect(first) as connection:
        connection.execute("UPDATE cell_clock SET ahead = '1 hour'")
    with psycopg.connect(second) as connection:
        ahead = connection.execute("SELECT cell_now() - clock_timestamp() < '1 minute'").fetchone()
    assert ahead == (True,)


def test_a_broker_whose_first_start_was_interrupted_begins_again() -> None:
    """Killed while it enabled its features, it went without user limits or never got ready."""
    folder, cell = temporary_cell("我的 小区")
    node, log = RabbitNode(cell, ("CGJ",)), cell.logs / "rabbitmq.log"
    epmd = RunningProgram(node.prepare()[0], cell.logs / "epmd.log")
    broker = RunningProgram(node.prepare()[1], log)
    try:
        # RabbitMQ 4 does not log its feature flags, and is interrupted a step later.
        halfway = re.compile(r"\[~\]|Running boot step recovery")
        assert wait_until(lambda: halfway.search(log.read_text(errors="replace")), seconds=90, pause_s=0.01)
        end(broker, signal.SIGKILL)
        broker = RunningProgram(node.prepare()[1], log)
        node.wait(broker.check)
        node.check_departments()
        data = sorted((node._home / "mnesia").iterdir())
        node.prepare()
        assert sorted((node._home / "mnesia").iterdir()) == data
    finally:
        end(broker, signal.SIGKILL)
        end(epmd, signal.SIGKILL)
        remove(folder)


def test_nobody_is_called_guest(rabbitmq: RabbitNode) -> None:
    assert "guest" not in rabbitmq.ctl("list_users")


def test_every_department_has_its_topic_permissions(rabbitmq: RabbitNode) -> None:
    rabbitmq.check_departments()


def test_a_department_speaks_for_itself_alone(rabbitmq: RabbitNode) -> None:
    with connect(rabbitmq.url("department.CGJ")) as connection:
        channel = connection.channel()
        channel.confirm_select()
        own = amqp.Message("{}", user_id="department.CGJ")
        channel.basic_publish_confirm(own, exchange=topology.REPLIES, routing_key="CGJ")
        with pytest.raises(amqp.AccessRefused):
            channel.basic_publish_confirm(own, exchange=topology.REPLIES, routing_key="GAF")


def test_a_department_reads_its_own_queue_alone(rabbitmq: RabbitNode) -> None:
    with connect(rabbitmq.url("department.CGJ")) as connection:
        connection.channel().queue_declare("department.CGJ", passive=True)
        with pytest.raises(amqp.AccessRefused):
            connection.channel().basic_get("department.GAF")


def test_a_queue_is_empty_when_a_test_begins(rabbitmq: RabbitNode) -> None:
    with connect(rabbitmq.url("operator")) as connection:
        assert (
            connection.channel().queue_declare(naming.name_reply_queue("CGJ"), passive=True).message_count
            == 0
        )


@pytest.mark.parametrize(
    ("setting", "value", "needed"),
    [
        ("log_error_verbosity", "default", "terse"),
        ("log_statement", "mod", "none"),
        ("log_min_duration_statement", "1s", "-1"),
        ("synchronous_commit", "off", "on"),
    ],
)
def test_a_server_that_would_log_or_lose_reports_is_refused_with_the_remedy(
    databases: Databases, setting: str, value: str, needed: str
) -> None:
    role = databases.name("intake")
    with databases.connect() as connection:
        connection.execute(f"ALTER ROLE {role} SET {setting} = '{value}'".encode())
        try:
            with pytest.raises(OperatorError, match=f"ALTER SYSTEM SET {setting} = '{needed}';"):
                check_database_settings(databases)
        finally:
            connection.execute(f"ALTER ROLE {role} RESET {setting}".encode())


def test_a_production_cell_migrates_nothing_on_a_server_that_is_not_durable(
    postgres: PostgresServer, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("DATABASE_URL", postgres.url)
    monkeypatch.setenv("AMQP_URI", "amqp://127.0.0.1:1")
    cell = Cell(tmp_path / "careless")
    save_servers(cell)
    with pytest.raises(OperatorError, match="ALTER SYSTEM SET fsync = 'on';"):
        Startup(cell, Display(quiet=True), mode="production").prepare_databases(Servers(cell))
    assert Servers(cell).databases.list_pending("registry")


def test_the_settings_of_a_cells_own_server_are_safe() -> None:
    folder, cell = temporary_cell()
    server = PostgresServer(cell)
    running = RunningProgram(server.prepare(), cell.logs / "postgres.log")
    try:
        server.wait(running.check)
        durable = Databases(cell, server.url)
        durable.create()
        check_database_settings(durable)
    finally:
        end(running, signal.SIGQUIT)
        remove(folder)
