"""What a cell of a released version has stored is opened by today's code, which goes on living in it.

Every release is opened in this process. The oldest and the newest are also started as whole cells.
"""

import secrets
import subprocess
import sys
from collections.abc import Iterator
from datetime import date, datetime, timedelta
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit
from uuid import UUID, uuid4

import pytest
from qiaotou_department import Contact, Department, Settings, demonstration, steps

from demo.district.company import COMPANY
from demo.district.streets import OFFICES
from gateway.http.responses import PREFIX
from gateway.wsgi import describe_only
from ops.admin.publication import publish
from ops.recovery.restore import Restore
from ops.runtime.display import Display
from tests.e2e.conftest import District
from tests.e2e.district import Person, a_report, eventually
from tests.e2e.neighbours import heads_of, signed_in
from tests.fresh.inline_district import InlineDistrict, open_inline
from tests.support import clock
from tests.support.backups import write_backup
from tests.support.categories import WATCH
from tests.support.cells import own_cell, start
from tools.compatibility import cells
from tools.compatibility.answers import find_changed_paths
from tools.compatibility.baselines import Baseline, list_baselines
from tools.compatibility.people import GRID, People

RELEASES = list_baselines()
OLDEST = pytest.param((RELEASES[0], "cell"), id=f"{RELEASES[0].version}-cell", marks=pytest.mark.extended)
NEWEST = pytest.param((RELEASES[-1], "cell"), id=f"{RELEASES[-1].version}-cell")
INLINE = [
    pytest.param((each, "inline"), id=f"{each.version}-inline", marks=pytest.mark.extended)
    for each in RELEASES
]
VOTERS = 3
REPAIRED = "已修复, 恢复正常使用。"
NEW_CATEGORIES = {WATCH, "0490", "0491", "0590"}
NEW_STEPS = {"mark_confidential", "urge", "ask_by_department", "correct_result", "correct_rating"}
QUIET = Display(quiet=True)


@pytest.fixture(scope="module", params=[OLDEST, NEWEST, *INLINE])
def opening(request: pytest.FixtureRequest) -> tuple[Baseline, str]:
    return request.param  # type: ignore[no-any-return]


@pytest.fixture
def released(opening: tuple[Baseline, str]) -> Baseline:
    return opening[0]


@pytest.fixture(scope="module")
def district(opening: tuple[Baseline, str], request: pytest.FixtureRequest) -> Iterator[District]:
    """The cell that the release left, after `./qiaotou up` of today."""
    released, how = opening
    with own_cell(f"{how}{released.version.replace('.', '')}") as cell:
        if how == "inline":
            with open_inline(released.cell, cell, request.getfixturevalue("postgres")) as inline:
                yield inline
        else:
            cells.restore_snapshot(released.cell, cell)
            start(cell, mode=cell.mode)
            yield District(cell, cell.folder.parent)


def done(who: Person, path: str, body: dict[str, Any]) -> dict[str, Any]:
    answer = who.post(path, body)
    assert answer.ok, f"{path}: {answer.text}"
    return dict(answer.json())


def complete(district: District, case_id: str) -> None:
    """Have the department that leads complete its order, signed or not."""
    code = district.person("inspector").get(f"/cases/{case_id}").json()["lead"]
    if isinstance(district, InlineDistrict):
        complete_at_the_desk(district, district.person(f"officer-{code.lower()}"), case_id)
        return
    department = Department(Settings.from_env(district.department(code)))
    (found,) = eventually(
        lambda: [each for each in department.api.orders() if each["case_id"] == case_id],
        lambda orders: len(orders) == 1,
    )
    order_id = UUID(found["order_id"])
    if found["state"] == "offered":
        assert steps.sign(department, order_id, timeout_s=60).taken
    completed = steps.complete(
        department,
        order_id,
        text=REPAIRED,
        photos=[district.photo],
        papers=[demonstration.paper(district.photo.parent)],
        contact=Contact(channel="phone", at=clock.now(district)),
        timeout_s=60,
    )
    assert completed.taken


def complete_at_the_desk(district: District, officer: Person, case_id: str) -> None:
    """A department's software needs a broker; its officer does not."""
    *_, order = district.person("inspector").get(f"/cases/{case_id}/orders").json()["items"]
    path = f"/department/orders/{order['order_id']}"
    if order["state"] == "offered":
        done(officer, f"{path}/signature", {})
    paper = officer.upload(demonstration.paper(district.photo.parent).read_bytes(), "paper.pdf")
    evidence = [officer.photo(), paper.json()["media_id"]]
    contact = {"channel": "phone", "at": clock.now(district).isoformat()}
    done(officer, f"{path}/completion", {"text": REPAIRED, "evidence": evidence, "contact": contact})


def close(district: District, case_id: str) -> None:
    """Check what a department has answered, ask the reporter, archive."""
    case = district.person("inspector").case_when(case_id, "answered")
    worker, clerk = district.person(f"worker-{case['grid']}"), district.person(f"clerk-{case['community']}")
    done(worker, f"/cases/{case_id}/checks", {"evidence": [worker.photo()]})
    satisfied = {"resolved": True, "score": 5, "channel": "phone"}
    done(clerk, f"/cases/{case_id}/visits/satisfied", satisfied)
    assert done(district.person("archivist"), f"/cases/{case_id}/archive", {})["state"] == "archived"


def without_additions(path, answer, before):
    """An upgrade adds emergency categories, steps, a figure, a demo's company and streets, and no more."""
    if isinstance(answer, dict) and "names" in answer:
        answer = answer | {"names": without_streets(answer["names"], before.get("names", {}))}
    if path.startswith("/figures?"):
        known = {each["figure"] for group in before["groups"] for each in group["figures"]}
        answer = answer | {"groups": [without_new_figures(each, known) for each in answer["groups"]]}
    if path.startswith("/reference/categories"):
        added = NEW_CATEGORIES - {each["code"] for each in before["items"]}
        return answer | {"items": [each for each in answer["items"] if each["code"] not in added]}
    if path == "/reference/departments":
        added = {each.code for each in (COMPANY, *OFFICES)} - {each["code"] for each in before["items"]}
        return answer | {"items": [each for each in answer["items"] if each["code"] not in added]}
    if path.startswith("/cases/") and "actions" in answer:
        return without_new_limit(without_new_steps(answer, before), before)
    if path.startswith("/cases?"):
        pairs = zip(answer["items"], before["items"], strict=True)
        return answer | {"items": [without_new_limit(*each) for each in pairs]}
    if path.startswith("/department/orders/") and answer["case"] is not None:
        return answer | {"case": without_new_steps(answer["case"], before["case"])}
    return answer


def without_streets(names, before):
    """A place under a street is shown with the place above it."""
    return {code: before.get(code) if " › " in name["zh"] else name for code, name in names.items()}


def without_new_figures(group, known):
    return group | {"figures": [each for each in group["figures"] if each["figure"] in known]}


def without_new_limit(case, before):
    """Early releases left a returned case without a time limit; a timer adds one soon after the start."""
    is_new = (before["state"], before["waits_for"], case["waits_for"]) == ("classified", None, "dispatcher")
    return case | {"due_at": None, "waits_for": None} if is_new else case


def without_new_steps(case, before):
    added = NEW_STEPS - {each["step"] for each in (before or {}).get("actions", ())}
    return case | {"actions": [each for each in case["actions"] if each["step"] not in added]}


def test_the_api_answers_what_it_answered(district: District, released: Baseline) -> None:
    """The answers of a route that has been deleted are left out."""
    routes = describe_only().url_map.bind("")
    told = [each for each in released.read("answers") if routes.test(PREFIX + urlsplit(each[1]).path, "GET")]
    assert len(told) > 100
    with People(district.cell) as people:
        found = [
            f"{path} {place}"
            for login, path, before in told
            for place in find_changed_paths(before, without_additions(path, people.get(login, path), before))
            # The wording of names and messages may change, and cursors are opaque.
            if not place.endswith(("_zh", "_en", ".next_cursor"))
        ]
    assert found == []


def test_the_diary_opens_and_names_nobody_and_volunteers_wait_to_be_accepted(
    district: District, released: Baseline
) -> None:
    worker, clerk = district.person("worker-c02-g01"), district.person("clerk-c02")
    entries = worker.get("/diary").json()["items"]
    roster = [each for team in clerk.get("/volunteers").json()["teams"] for each in team["roster"]]
    has_rounds = released.version != "0.1.0"
    assert (bool(entries), bool(roster)) == (has_rounds, has_rounds)
    if released.version == "0.2.0":
        assert {(each["speaker"], each["confidential"]) for each in entries} == {(None, False)}
        assert {each["accepted"] for each in roster} == {False}
        entry = next(each for each in entries if each["heard"])
        done(worker, f"/diary/{entry['entry_id']}/corrections", {"heard": "听错了。"})
        corrected = worker.get("/diary").json()["items"][entries.index(entry)]
        assert [each["heard"] for each in corrected["earlier"]] == [entry["heard"]]


def test_a_new_case_is_reported_and_archived(district: District) -> None:
    worker = district.person("worker-c01-g01")
    now = clock.now(district).isoformat()
    reported = done(worker, "/cases", a_report(occurred_at=now, evidence=[worker.photo()]))
    complete(district, reported["case_id"])
    close(district, reported["case_id"])


def test_a_case_that_was_under_way_is_brought_to_its_end(district: District) -> None:
    (case, *_) = district.person("inspector").get("/cases", state="in_progress").json()["items"]
    complete(district, case["case_id"])
    close(district, case["case_id"])


def test_a_vote_that_was_announced_is_held_and_recounted(district: District, tmp_path: Path) -> None:
    committee = district.person("committee-c02")
    (vote,) = committee.get("/votes", state="noticed").json()["items"]
    path = f"/votes/{vote['vote_id']}"

    def is_(state: str) -> None:
        eventually(lambda: committee.get(path).json()["state"], lambda seen: seen == state, 120)

    until(district, vote["opens_at"])
    is_("open")
    for phone in heads_of(GRID, at_most=VOTERS):
        cast(signed_in(district, phone), path)
    until(district, vote["closes_at"])
    is_("closed")
    done(committee, f"{path}/count", {})
    done(committee, f"{path}/count/end", {})
    bundle = eventually(lambda: committee.get(f"{path}/bundle"), lambda answer: answer.ok, 120)
    (tmp_path / "bundle.json").write_bytes(bundle.content)
    key = committee.get(f"{path}/bundle/notice").json()["key"]
    verify("vote", tmp_path / "bundle.json", "--key", key)


def verify(*arguments: object) -> None:
    """Run the verifier; it must find no difference."""
    subprocess.run([sys.executable, "-m", "qiaotou_verifier", *map(str, arguments)], check=True, timeout=120)


def until(district: District, moment: str) -> None:
    advance = InlineDistrict.advance if isinstance(district, InlineDistrict) else clock.advance
    advance(district, datetime.fromisoformat(moment) - clock.now(district) + timedelta(minutes=1))


def cast(who: Person, vote: str) -> None:
    (entitlement,) = who.get(f"{vote}/entitlements").json()["items"]
    leaf = {"ballot_id": str(uuid4()), "choice": ["yes"], "nonce": secrets.token_hex(32)}
    done(who, f"{vote}/ballots", {**leaf, "entitlement_id": entitlement["entitlement_id"]})


def test_the_archive_is_published_and_recomputed_by_the_verifier(district: District, tmp_path: Path) -> None:
    days = {"since": date(2012, 6, 1), "until": date(2012, 12, 1)}
    key = publish(district.cell, **days, folder=tmp_path / "published")["key"]
    verify("publication", tmp_path / "published", "--key", key)


@pytest.mark.parametrize("opening", [OLDEST], indirect=True, scope="module")
def test_the_cell_goes_on_elsewhere_from_a_backup(district: District, tmp_path: Path) -> None:
    """The oldest release is enough: every cell has today's schema by now, and that one the fewest keys."""

    def cases(where: District) -> list[tuple[str, str]]:
        found = where.person("inspector").get("/cases", limit=100).json()["items"]
        return [(case["number"], case["state"]) for case in found]

    write_backup(district.cell, tmp_path / "out", tmp_path / "keys")
    with own_cell("elsewhere") as cell:
        Restore(cell, QUIET).run(tmp_path / "out", tmp_path / "keys")
        start(cell, mode=cell.mode)
        elsewhere = District(cell, tmp_path)
        # The clock was moved, so both cells make cases of the watches that have had no sign since.
        eventually(lambda: (cases(elsewhere), cases(district)), lambda both: both[0] == both[1], 60)
        test_a_new_case_is_reported_and_archived(elsewhere)
