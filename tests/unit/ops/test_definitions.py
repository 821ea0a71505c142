import base64
import hashlib
from pathlib import Path

from contracts import topology
from ops.cell import Cell
from ops.definitions import build_document, build_for_cell, hash_password, read_department_codes, to_text

CODES = ("CGJ", "GAF")


def test_a_hash_is_what_rabbitmq_checks() -> None:
    known = base64.b64decode(hash_password("secret"))
    assert hashlib.sha256(known[:4] + b"secret").digest() == known[4:]


def test_the_same_cell_gives_the_same_document(tmp_path: Path) -> None:
    cell = Cell(tmp_path / "cell")
    assert to_text(build_for_cell(cell, CODES)) == to_text(build_for_cell(cell, CODES))


def test_every_user_of_a_cell_has_a_password_of_its_own(tmp_path: Path) -> None:
    users = build_for_cell(Cell(tmp_path / "cell"), CODES)["users"]
    assert isinstance(users, list)
    assert len({user["password_hash"] for user in users}) == len(users)
    assert "guest" not in {user["name"] for user in users}


def test_the_document_declares_everything_that_the_topology_names() -> None:
    content = build_document(CODES)
    for kind, named in (
        ("exchanges", topology.list_exchanges()),
        ("queues", topology.list_queues(CODES)),
        ("bindings", topology.list_bindings(CODES)),
    ):
        declared = content[kind]
        assert isinstance(declared, list)
        assert len(declared) == len(named)


def test_departments_are_those_of_the_district() -> None:
    assert {"CGJ", "COM", "GSS"} <= set(read_department_codes())
