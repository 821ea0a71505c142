"""What `./qiaotou up` gives a newcomer: every role finds work, and every page opens."""

from datetime import UTC, datetime, timedelta

import psutil
import pytest

from contracts.vocabulary import Role
from services.registry.demo import RESIDENT, WORKER
from tests.e2e import http_client
from tests.e2e.conftest import District
from tests.support.cells import own_cell, runner
from tests.support.crawler import EXPECTED, Crawler, Look


@pytest.fixture(scope="module")
def demo(tmp_path_factory):
    with own_cell("demo") as cell:
        shown = runner(cell, {"QIAOTOU_ARGON2": "1,1024,1"})("up", "--detach")
        assert "That failed" not in shown
        yield District(cell, tmp_path_factory.mktemp("photos"))


def items(demo, login, path):
    return demo.person(login).get(path).json()["items"]


def test_everybody_has_cases_and_the_clock_is_right(demo):
    for person in items(demo, "resident", "/sessions/demo"):
        if person["role"] in ("hotline", "operator"):
            continue
        answer = demo.person(person["login"]).get(
            "/department/orders" if person["role"] == "department" else "/cases"
        )
        assert len(answer.json()["items"]) > (0 if person["login"] == "officer-skwy" else 5), person
        behind = datetime.now(UTC) - datetime.fromisoformat(answer.headers["Qiaotou-Time"])
        assert abs(behind) < timedelta(minutes=1)


def test_every_kind_of_sample_is_there(demo):
    lists = {
        RESIDENT: ("/me/votes", "/announcements/public", "/incidents/public"),
        WORKER: ("/desks/checks", "/round/errands"),
        "hotline": ("/desks/todos",),
        "inspector": ("/recurring-problems",),
        "operator": ("/history/imports",),
    }
    assert [path for login, paths in lists.items() for path in paths if not items(demo, login, path)] == []
    assert not any(each["provisional"] for each in items(demo, "dispatcher", "/cases?limit=100"))
    departments = items(demo, "officer-skwy", "/reference/departments")
    local = {each["code"] for each in departments if each.get("is_local")}
    assert local == {"SKWY", "YLJD", "WCJD", "FPJD", "QXJD"}
    assert demo.person("operator").get("/setup").json()["ticked"]


def test_the_dispatcher_opens_on_new_reports_and_a_few_late_ones(demo):
    todos = items(demo, "dispatcher", "/desks/todos")
    an_hour_ago = datetime.now(UTC) - timedelta(hours=1)
    to_classify = [datetime.fromisoformat(each["since"]) for each in todos if each["kind"] == "triage"]
    assert sum(since > an_hour_ago for since in to_classify) >= 4
    assert 0 < sum(each["late"] for each in todos) < len(todos) / 3
    assert [each["title"] for each in todos if each["kind"] == "triage" and each.get("category")] == []
    assert "help" not in {each["kind"] for each in todos}


def test_the_cockpit_shows_a_district(demo):
    overview = demo.person("inspector").get("/figures/overview").json()
    assert len(overview["communities"]) > 12
    assert len(overview["grids"]) > 18
    assert sum(month["reported"] > 0 for month in overview["months"]) >= 5


def test_two_elections_are_finished_and_their_committees_can_work(demo):
    elections = items(demo, "committee-c02", "/elections")
    assert {each["community"]: (each["stage"], len(each["winners"])) for each in elections} == {
        "c02": ("in_office", 1),
        "c38": ("in_office", 5),
    }
    assert demo.person("committee-c02").get("/rolls/preview").json()["adults"]
    assert demo.person("zhaoailing").get("/rolls/preview").json()["adults"] == 144
    assert [each["is_unattended"] for each in items(demo, "dispatcher", "/committee-terms")] == [False, False]


def test_two_canvasses_are_finished_and_one_is_running(demo):
    canvasses = sorted((each["is_ended"], each["total"]) for each in items(demo, "clerk-c02", "/canvasses"))
    assert canvasses == [(False, 40), (True, 1), (True, 50)]


def test_the_resident_has_something_to_decide_and_has_not_voted(demo):
    states = {"/votes": {"open", "certified"}, "/hearings": {"registration"}, "/topics": {"admitted"}}
    assert {path: {each["state"] for each in items(demo, "resident", path)} for path in states} == states
    (vote,) = (each for each in items(demo, "resident", "/votes") if each["state"] == "open")
    (own,) = items(demo, "resident", f"/votes/{vote['vote_id']}/entitlements")
    assert not own["participated"]


def test_the_resident_has_read_the_older_messages(demo):
    page = demo.person("resident").get("/messages", everything="true", limit=100).json()
    assert 0 < page["unread"] < len(page["items"]) / 2


def test_the_tour_is_offered_and_the_departments_answer(demo):
    assert "<html data-demo" in http_client.get(demo.base).text
    commands = [" ".join(each.info["cmdline"] or ()) for each in psutil.process_iter(["cmdline"])]
    assert any(f"demo.auto_replies {demo.cell.folder}" in each for each in commands)


@pytest.mark.parametrize(
    "look",
    [
        pytest.param(Look(), id="as usual"),
        pytest.param(
            Look(desk_width=768, language="en", elder=True, night=True),
            id="in English and large letters, at night, on a tablet",
            marks=pytest.mark.extended,
        ),
    ],
)
def test_no_page_of_any_role_is_empty_broken_or_inaccessible(demo, browser, look):
    found = {(role, page): faults for role, page, faults in Crawler(browser, demo.base, look).visits()}
    assert {where: faults for where, faults in found.items() if faults not in ([], EXPECTED.get(where))} == {}
    assert {role for role, _ in found} == set(Role)
    far_from_home = {
        ("grid_worker", "/errands"),
        ("resident", "/courtyard/:id"),
        ("clerk", "/desk/papers#row"),
        ("clerk", "/people#household"),
        ("dispatcher", "/desk#approval"),
    }
    assert far_from_home <= found.keys()
