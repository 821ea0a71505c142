from pathlib import Path
from uuid import UUID

import pytest
from click.testing import CliRunner

from chassis.crypto.sealing import ColumnRef, Vault
from ops.cell import Cell
from ops.commands.people import people
from ops.errors import OperatorError
from ops.program import get_base_environment
from ops.runtime.processes import Wiring, build_applications
from ops.servers.servers import Servers, save_servers

GIVEN = {
    "QIAOTOU_WORKING_HOURS": "09:00-12:00,13:30-17:30",
    "QIAOTOU_DUE_POLL_S": "0.2",
    "QIAOTOU_ARGON2": "1,1024,1",
    "QIAOTOU_TRUSTED_PROXIES": "1",
}


@pytest.fixture
def cell(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Cell:
    monkeypatch.setenv("DATABASE_URL", "postgresql://admin@127.0.0.1:1/postgres")
    monkeypatch.setenv("AMQP_URI", "amqp://127.0.0.1:1")
    made = Cell(tmp_path / "cell")
    save_servers(made)
    return made


def told(cell: Cell, name: str) -> set[str | None]:
    programs = build_applications(cell, Servers(cell), mode="test")
    return {each.environment.get(name) for each in programs}


@pytest.mark.parametrize("name", GIVEN)
def test_every_process_of_a_cell_is_told_the_same(
    cell: Cell, monkeypatch: pytest.MonkeyPatch, name: str
) -> None:
    monkeypatch.setenv(name, GIVEN[name])
    assert told(cell, name) == {GIVEN[name]}


@pytest.mark.parametrize("name", GIVEN)
@pytest.mark.parametrize("given", [None, ""])
def test_where_nobody_says_anything_no_process_is_told_any(
    cell: Cell, monkeypatch: pytest.MonkeyPatch, name: str, given: str | None
) -> None:
    monkeypatch.delenv(name, raising=False)
    if given is not None:
        monkeypatch.setenv(name, given)
    assert told(cell, name) == {None}


def test_the_relay_knows_that_each_service_has_one_process_unless_others_decide_it(cell: Cell) -> None:
    def told_by(wiring: Wiring) -> dict[str, str]:
        programs = build_applications(cell, Servers(cell), mode="test", wiring=wiring)
        named = {each.name: each.environment.get("QIAOTOU_PROCESSES") for each in programs}
        return {name: number for name, number in named.items() if number is not None}

    assert told_by(Wiring()) == {"relay": "1"}
    assert told_by(Wiring(processes=None)) == {}


def test_the_gateway_gets_the_mail_server_only_to_send_alerts(
    cell: Cell, monkeypatch: pytest.MonkeyPatch
) -> None:
    def get_it() -> set[str]:
        programs = build_applications(cell, Servers(cell), mode="test")
        return {each.name for each in programs if "QIAOTOU_SMTP_URL" in each.environment}

    monkeypatch.setenv("QIAOTOU_SMTP_URL", "smtps://127.0.0.1")
    monkeypatch.setenv("QIAOTOU_MAIL_FROM", "noreply@district.example")
    assert get_it() == {"registry"}
    monkeypatch.setenv("QIAOTOU_ALERTS_TO", "duty@district.example")
    assert get_it() == {"registry", "gateway"}
    monkeypatch.delenv("QIAOTOU_MAIL_FROM")
    monkeypatch.delenv("QIAOTOU_SMTP_URL")
    with pytest.raises(OperatorError, match="QIAOTOU_ALERTS_TO"):
        get_it()


def test_registry_alone_is_told_the_keys_of_persons_and_an_older_key_stays(cell: Cell) -> None:
    def keys() -> dict[str, str]:
        programs = build_applications(cell, Servers(cell), mode="test")
        found = {each.name: each.environment.get("QIAOTOU_SEALING_KEYS") for each in programs}
        return {name: key for name, key in found.items() if key is not None}

    first = keys()
    assert set(first) == {"registry"}
    told = CliRunner().invoke(people, ["--cell", str(cell.folder), "rotate-key"])
    assert (told.exit_code, "Key 2" in told.output) == (0, True)
    assert keys()["registry"].startswith(f"{first['registry']},2:")
    assert len(Vault.parse(keys()["registry"], "a" * 64).seal("x", ColumnRef("t", UUID(int=1), "c"))) > 0


def test_the_gateway_has_keys_of_its_own_which_are_rotated_with_those_of_persons(cell: Cell) -> None:
    def told() -> dict[str, dict[str, str]]:
        return {
            each.name: dict(each.environment) for each in build_applications(cell, Servers(cell), mode="test")
        }

    first = told()["gateway"]["QIAOTOU_PENDING_KEYS"]
    CliRunner().invoke(people, ["--cell", str(cell.folder), "rotate-key"])
    keys = told()["gateway"]["QIAOTOU_PENDING_KEYS"]
    assert keys.startswith(f"{first},2:")
    assert not {*keys.split(",")} & {*told()["registry"]["QIAOTOU_SEALING_KEYS"].split(",")}


def test_only_registry_and_intake_share_the_key_for_the_names_of_staff(cell: Cell) -> None:
    told = {each.name: each.environment for each in build_applications(cell, Servers(cell), mode="test")}
    key = told["registry"]["QIAOTOU_STAFF_KEY"]
    assert {name for name, each in told.items() if key in each.values()} == {"registry", "intake"}
    assert key != told["registry"]["QIAOTOU_INDEX_KEY"]


def test_registry_alone_is_told_how_to_send_messages(cell: Cell, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("QIAOTOU_SMTP_URL", "smtps://user:secret@mail.example")
    monkeypatch.setenv("QIAOTOU_MAIL_FROM", "a@district.example")
    programs = build_applications(cell, Servers(cell), mode="test")
    assert [each.name for each in programs if "QIAOTOU_SMTP_URL" in each.environment] == ["registry"]


def test_the_gateway_alone_is_told_the_identity_provider(cell: Cell, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("QIAOTOU_OIDC_ISSUER", "http://127.0.0.1:9400")
    monkeypatch.setenv("QIAOTOU_OIDC_CLIENT_ID", "qiaotou")
    with pytest.raises(OperatorError, match="QIAOTOU_OIDC_CLIENT_SECRET missing"):
        build_applications(cell, Servers(cell), mode="test")
    monkeypatch.setenv("QIAOTOU_OIDC_CLIENT_SECRET", "secret")
    programs = build_applications(cell, Servers(cell), mode="test")
    assert [each.name for each in programs if "QIAOTOU_OIDC_CLIENT_SECRET" in each.environment] == ["gateway"]
    with pytest.raises(OperatorError, match="https://"):
        build_applications(cell, Servers(cell), mode="production")


def test_every_process_trusts_the_authorities_of_the_operator(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("SSL_CERT_FILE", "/etc/district.pem")
    assert get_base_environment()["SSL_CERT_FILE"] == "/etc/district.pem"


def test_the_gateway_alone_is_told_the_speech_server(cell: Cell, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("QIAOTOU_SPEECH_URL", "https://models.example/v1")
    monkeypatch.setenv("QIAOTOU_SPEECH_KEY", "secret")
    with pytest.raises(OperatorError, match="QIAOTOU_SPEECH_MODEL"):
        build_applications(cell, Servers(cell), mode="test")
    monkeypatch.setenv("QIAOTOU_SPEECH_MODEL", "city-asr")
    programs = build_applications(cell, Servers(cell), mode="test")
    assert [each.name for each in programs if "QIAOTOU_SPEECH_KEY" in each.environment] == ["gateway"]
