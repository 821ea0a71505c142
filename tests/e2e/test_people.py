"""People in a running cell: on record, behind masks, revealed, signed in, counted; readable nowhere else."""

import os
from contextlib import suppress
from datetime import date
from pathlib import Path
from typing import Any
from uuid import uuid4

import psycopg
import pytest
from click.testing import CliRunner

from chassis.context import Context
from chassis.data.engine import Database
from contracts.governance.events import RollRequested
from contracts.vocabulary import RollKind
from ops.cell import DATABASES, PROCESSES
from ops.cli import main
from tests.e2e import http_client
from tests.e2e.conftest import District
from tests.e2e.district import Person, eventually
from tests.e2e.neighbours import code_of, seeded
from tests.support.dumps import dump_tables, has_text
from tests.unit.registry.neighbours import an_id_number

HOME, NEXT_DOOR = "c02-g03-s21-d5-h502", "c02-g03-s21-d5-h501"
# A child and her brother: no roll that another test asks for counts them.
BORN = date(2015, 5, 17)
NUMBER, BROTHERS = an_id_number(BORN, 913), an_id_number(BORN, 915)
SISTERS = an_id_number(date(2016, 5, 17), 914)
PHONE, NAME, ADDRESS = "12087654321", "欧阳植入", "植入街77号院3排"
PLANTED = (NUMBER, PHONE, NAME, ADDRESS, BROTHERS, SISTERS)
REASON = "电话回访, 核实漏水情况"


def sign_in(district: District, phone: str) -> dict[str, Any]:
    """Sign somebody in as a resident does."""
    base = f"{district.base}/api/v1/sessions"
    asked = http_client.post(f"{base}/codes", json={"phone": phone})
    assert asked.status_code == 202, asked.text
    request_id = asked.json()["request_id"]
    said = {"request_id": request_id, "code": code_of(district, request_id)}
    opened = http_client.post(f"{base}/residents", json=said)
    assert opened.status_code == 201, opened.text
    found: dict[str, Any] = opened.json()
    return found


def ask_for_a_roll(district: District) -> str:
    """Have governance ask for the adults of a grid, as a vote does."""
    roll_id = uuid4()
    database = Database(district.database("governance"), source="governance")
    with database.writing(Context(correlation_id="t")) as uow:
        asked = RollRequested(
            roll_id=roll_id,
            vote_id=uuid4(),
            place="c02-g03",
            kind=RollKind.ADULTS,
            as_of=uow.now.date(),
            at=uow.now,
        )
        uow.outbox.event(asked, subject=str(roll_id), sequence=1, ordering_key=str(roll_id))
    database.close()
    return str(roll_id)


def dumped(url: str) -> bytes:
    return b"".join(dump_tables(url).values())


def find(said: bytes) -> list[str]:
    """Which of what was planted stands in there."""
    return [text for text in PLANTED if has_text(said, text)]


def be_looked_after(clerk, person_id):
    """Name somebody in the diary, an errand, a watch and a request for help."""
    said, day = f"{NAME} {PHONE} {NUMBER}", clerk.get("/round").json()["today"]
    pair = [str(each.person.person_id) for each in next(seeded()).residents[:2]]
    signed = {"person_id": person_id, "about": said, "signed": True}
    for path, body in {
        "/diary": {"household": HOME, "heard": said, "promise": said, "promise_by": day},
        "/round/errands": {"household": HOME, "scope": said, "deputy": NAME, "until": day, **signed},
        "/watches": {"neighbours": pair, "weekdays": [1], "hour": 9, "kin_phone": PHONE, **signed},
        "/volunteers/tasks": {"place": HOME, "about": said, "on": day},
    }.items():
        answer = clerk.post(path, body)
        assert answer.status_code == 201, answer.text


def have_deleted(district: District, person_id: str, token: str) -> None:
    """Let somebody ask for the deletion of their data, and two members of staff carry it out."""
    session = {"Authorization": f"Bearer {token}"}
    asked = http_client.post(
        f"{district.base}/api/v1/me/data/requests",
        json={"kind": "deletion", "text": f"我叫{NAME}"},
        headers=session | {"Idempotency-Key": str(uuid4())},
    )
    assert asked.status_code == 201, asked.text
    path = f"/people/{person_id}/data-requests/{asked.json()['request_id']}/answer"
    for login, state in (("clerk-c02", "checked"), ("committee-c02", "done")):
        staff = district.person(login)
        (waits,) = (
            each for each in staff.get("/data-requests").json()["items"] if each["person_id"] == person_id
        )
        assert waits["text"] == f"我叫{NAME}"
        assert staff.post(path, {"agreed": True}).json()["state"] == state
    assert district.person("clerk-c02").get(f"/people/{person_id}").status_code == 404
    eventually(
        lambda: http_client.get(f"{district.base}/api/v1/me", headers=session).status_code,
        lambda status: status == 401,
    )


def hand_in(clerk: Person, kind: str, rows: list[tuple[str, ...]], **form: str) -> Any:
    content = "\r\n".join(",".join(row) for row in rows).encode("gb18030")
    # Blanks that are passed over: two megabytes, more than a broker keeps of a message in memory.
    content += b"\r\n" + b",".join([b" " * 100_000] * 20)
    return clerk.import_file("/people/import-jobs", content, kind=kind, **form)


def hand_in_files(clerk: Person) -> None:
    """Take a person and a parking space from files, after trying one that is not right."""
    heading = ("户编码", "与户主关系", "姓名", "身份证号", "地址")
    brother = (NEXT_DOOR, "子女", NAME, BROTHERS, ADDRESS)
    broken = [heading, brother, (NEXT_DOOR, "子女", NAME, BROTHERS[:-1] + "?", ADDRESS)]
    tried = hand_in(clerk, "persons", broken, dry_run="true")
    assert [(each["row"], each["column"]) for each in tried["faults"]] == [(3, "id_number")]
    assert hand_in(clerk, "persons", broken)["state"] == "refused"
    taken = hand_in(clerk, "persons", [heading, brother])
    assert (taken["state"], taken["new"]) == ("done", 1), taken
    owned = ("c02-g03-p1", "c02-g03-s21", "车位", "12.5", NAME, BROTHERS)
    units = hand_in(
        clerk, "units", [("房屋编码", "位置编码", "用途", "建筑面积", "产权人", "产权人身份证号"), owned]
    )
    assert (units["state"], units["new"]) == ("done", 1), units
    shown = clerk.get("/units", place="c02-g03-s21").json()["items"]
    assert [each["owners"][0]["name"] for each in shown if each["code"] == "c02-g03-p1"] == ["欧*"]


def hand_in_a_long_file(clerk: Person) -> None:
    """Have a person imported in the background, and get a row with an error back."""
    rows = [
        ("户编码", "与户主关系", "姓名", "身份证号", "地址"),
        (NEXT_DOOR, "子女", NAME, SISTERS, ADDRESS),
        (NEXT_DOOR, "子女", NAME, SISTERS[:-1] + "?", ADDRESS),
    ]
    content = "\r\n".join(",".join(row) for row in rows).encode()
    begun = clerk.hand_in("/people/import-jobs", content, kind="persons", skip_faulty="true")
    assert (begun.status_code, begun.json()["rows"]) == (202, 2), begun.text
    path = f"/people/import-jobs/{begun.json()['import_id']}"
    found = eventually(lambda: clerk.get(path).json(), lambda each: each["state"] == "done")
    assert (found["new"], [each["row"] for each in found["faults"]]) == (1, [3])
    result = clerk.get(f"{path}/file")
    assert NAME in result.content.decode("utf-8-sig"), result.headers


@pytest.fixture
def clerk(district: District) -> Person:
    return district.person("clerk-c02")


def test_what_names_a_person_is_found_nowhere_in_a_cell(district: District, clerk: Person) -> None:
    body = {
        "household": HOME,
        "relation": "parent",
        "since": "2012-06-01",
        "name": NAME,
        "birthday": BORN.isoformat(),
        "id_number": NUMBER,
        "phone": PHONE,
        "address": ADDRESS,
    }
    registered = clerk.post("/people", body)
    assert registered.status_code == 201, registered.text
    person_id = registered.json()["person_id"]
    shown = clerk.get(f"/people/{person_id}").json()
    assert (shown["name"], shown["phone"]) == ("欧*", "120****4321")
    told = clerk.post(
        f"/people/{person_id}/reveal", {"fields": ["name", "id_number", "address"], "reason": REASON}
    )
    assert (told.json()["name"], told.json()["id_number"]) == (NAME, NUMBER)
    # What is searched for is found where it is told.
    assert find(told.content) == [NUMBER, NAME, ADDRESS]
    assert clerk.get(f"/people/{person_id}/reveals").json()["items"][0]["reason"] == REASON
    session = sign_in(district, PHONE)
    assert session["account"] == {
        "account_id": person_id,
        "display_name": "欧*",
        "roles": ["resident"],
        "community": "c02",
        "grid": None,
        "department": None,
        "shared_phone": False,
        "further_grids": [],
    }
    own = http_client.get(
        f"{district.base}/api/v1/me/data",
        headers={"Authorization": f"Bearer {session['token']}"},
    )
    handed_out = clerk.post(f"/people/{person_id}/data", {"reason": REASON})
    assert find(own.content) == find(handed_out.content) == [NUMBER, PHONE, NAME, ADDRESS]
    be_looked_after(clerk, person_id)
    # Before the deletion too, which would take it along.
    assert find(dumped(district.database("registry"))) == []
    hand_in_files(clerk)
    hand_in_a_long_file(clerk)
    roll_id = ask_for_a_roll(district)
    with psycopg.connect(district.database("registry"), autocommit=True) as connection:
        answered = "SELECT count FROM roll WHERE roll_id = %s"
        eventually(lambda: connection.execute(answered, (roll_id,)).fetchone(), bool, 60)
    have_deleted(district, person_id, session["token"])

    for name in DATABASES:
        assert find(dumped(district.database(name))) == [], name
    for process in PROCESSES:
        assert find(http_client.get(district.metrics(process)).content) == [], process
    # Logs, the broker's files with whatever waits in its queues, PostgreSQL's files with its log of writes.
    seen = set()
    for folder, _, names in os.walk(district.cell.folder, followlinks=True):
        for path in (Path(folder, name) for name in names):
            if path.is_file():
                seen.add(Path(folder).name)
                # The servers delete files of their own at any time.
                with suppress(FileNotFoundError):
                    assert find(path.read_bytes()) == [], path
    assert {"log", "run"} <= seen
    assert district.servers.postgres is None or "pg_wal" in seen
    # Who was told all this is on record, and nobody has changed that.
    checked = CliRunner().invoke(main, ["audit", "--cell", str(district.cell.folder)])
    assert (checked.exit_code, "intact" in checked.output) == (0, True), checked.output
