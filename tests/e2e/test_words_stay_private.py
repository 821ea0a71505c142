"""A name, a flat and a number are planted in private texts, and searched for in everything that can be read.

The requests follow from the gateway's routes and its OpenAPI document, so a new route is searched too. Each
test states exactly what a reader finds, so the same search also proves that it finds what is there.
"""

from collections.abc import Iterator
from contextlib import ExitStack

import pytest

from tests.e2e.conftest import District
from tests.e2e.district import a_report
from tests.e2e.phone import Handset
from tests.e2e.planting import (
    ANSWER,
    APPLICATION,
    CATEGORY,
    COMMUNITY,
    CONTACT,
    DIARY,
    ERRAND,
    GRID,
    HELP,
    HELP_ADDRESS,
    HOME,
    MEDIATION,
    MERGED,
    RECORDING,
    REPORT,
    WORDS,
    Scene,
    Words,
    posted,
)
from tests.e2e.searching import Search, reading_routes

pytestmark = pytest.mark.slow

OUTSIDERS = ("neighbour", "flatmate", "supporter", "follower", "volunteer", "public")
OWN_CASE = {REPORT, ANSWER, RECORDING, "report's photo", "answer's photo"}
MERGED_CASE = {MERGED, "merged report's photo"}
COMPLAINT = Words("欧阳麒麟麓", "753栋2468室", "12041852963")
EVERYTHING = {*OWN_CASE, *MERGED_CASE, DIARY, ERRAND, HELP, HELP_ADDRESS}


def assert_finds(scene: Scene, name: str, expected: set[str]) -> None:
    """Search as somebody. In a repeat, the public routes are left to the public."""
    routes = reading_routes()
    if name != "public" and name in scene.searched:
        routes = [each for each in routes if each.access.signed_in]
    scene.searched.add(name)
    found = Search(scene, name).run(routes)
    leaks = {planted: found[planted] for planted in found.keys() - expected}
    assert not leaks, f"{name} reads {leaks}"
    assert found.keys() == expected, f"{name} does not find {expected - found.keys()}"


def assert_outsiders_find_nothing(scene: Scene) -> None:
    for name in OUTSIDERS:
        assert_finds(scene, name, set())


@pytest.fixture(scope="module")
def scene(district: District) -> Iterator[Scene]:
    with ExitStack() as streams:
        yield Scene(district, streams)


@pytest.mark.parametrize("name", OUTSIDERS)
def test_an_outsider_finds_nothing(scene: Scene, name: str) -> None:
    assert_finds(scene, name, set())


def test_the_pages_of_public_matters_show_a_photo_only_while_it_is_released_and_never_words(
    scene: Scene, phone: Handset
) -> None:
    case, worker = scene.ids["case_id"][0], scene.readers["worker"].person
    nearby = [each for each in reading_routes() if "/nearby/" in each.rule]
    posted(worker, f"/cases/{case}/media/{scene.ids['media_id'][0]}/release", {})
    assert Search(scene, "public").run(nearby).keys() == {"report's photo"}
    posted(worker, f"/cases/{case}/picture-withdrawal", {})
    assert Search(scene, "public").run(nearby) == {}
    for path in (f"/nearby?place={HOME}", f"/nearby/{case}"):
        page = phone.open(path)
        page.get_by_role("heading", name="路灯故障").first.wait_for()
        assert not [word for words in scene.words.values() for word in words if word in page.content()]


def test_the_committee_finds_neither_diary_nor_errand_in_a_persons_file(scene: Scene) -> None:
    assert_finds(scene, "committee", OWN_CASE | MERGED_CASE | {MEDIATION})


@pytest.mark.parametrize(
    "login",
    [
        *(f"clerk-{COMMUNITY}", f"committee-{COMMUNITY}", f"worker-{GRID}", "officer-cgj", "officer-mzj"),
        *("dispatcher", "inspector", "archivist", "operator", "hotline"),
    ],
)
def test_no_planted_name_flat_or_number_leads_the_desks_search_to_the_dispute(
    scene: Scene, login: str
) -> None:
    person = scene.district.person(login)
    applicant = posted(scene.clerk, "/people/names", {"person_ids": [scene.id_of("applicant")]})["items"][0]
    planted = (word for words in WORDS.values() for word in words)
    for q in (*planted, applicant["name"], applicant["home_zh"]):
        found = posted(person, "/search", {"q": q, "community": COMMUNITY, "limit": 50})
        assert found["missing"] == []
        assert not [each for each in (scene.dispute, *WORDS[MEDIATION]) if each in str(found)], q
        if q == applicant["name"]:
            assert (scene.application in str(found)) is login.startswith("clerk")


def test_a_street_finds_the_repairs_of_its_area_and_no_complaint_about_itself(scene: Scene) -> None:
    dispatcher, resident = scene.district.person("dispatcher"), scene.readers["applicant"].person
    with scene.in_a_street() as office, pytest.MonkeyPatch.context() as patch:
        # One is declared, and the other is filed as a repair.
        texts = (COMPLAINT.text, f"镇政府一直不管，{COMPLAINT.text}")
        declared, filed = (
            posted(resident, "/cases", a_report(grid=GRID, category=None, text=text) | more)["case_id"]
            for text, more in zip(texts, ({"complaint": True}, {"separate": True}), strict=True)
        )
        posted(dispatcher, f"/cases/{declared}/accused", {"accused_department": office})
        scene.change(dispatcher, f"/cases/{filed}/classification", {"category": CATEGORY})
        # The repair's id is public, as that of any broken lamp is; the declared complaint's is not.
        patch.setitem(scene.words, "complaint", (*COMPLAINT, declared))
        patch.setitem(scene.ids, "case_id", [*scene.ids["case_id"], declared, filed])
        assert_finds(scene, "street", OWN_CASE | MERGED_CASE)
        assert filed.encode() not in scene.readers["street"].streamed()
    assert_finds(scene, "street", set())


def test_a_resident_finds_the_application_and_the_dispute_taken_for_her(scene: Scene) -> None:
    cases = [each for each in reading_routes() if "/cases/<" in each.rule]
    assert Search(scene, "applicant").run(cases).keys() == {APPLICATION, MEDIATION}


def test_the_pages_of_a_home_show_its_notes_and_public_reports_but_no_dispute(scene: Scene) -> None:
    pages = [each for each in reading_routes() if each.rule.endswith(("/homes/history", "/homes/details"))]
    assert Search(scene, "worker").run(pages).keys() == {DIARY, ERRAND}
    assert Search(scene, "clerk").run(pages).keys() == {DIARY, ERRAND, REPORT}
    assert Search(scene, "committee").run(pages) == {}


def test_a_grid_worker_finds_an_emergency_contact_on_a_list(scene: Scene) -> None:
    lists = [each for each in reading_routes() if each.rule.endswith("/residents/list")]
    assert Search(scene, "worker").run(lists).keys() == {CONTACT}


def test_a_death_ends_the_session(scene: Scene) -> None:
    assert_finds(scene, "reporter", OWN_CASE | {DIARY, CONTACT})
    death = {"died_on": scene.today, "reason": "家属持死亡证明到窗口登记"}
    scene.change(scene.clerk, f"/people/{scene.id_of('reporter')}/corrections", death)
    assert_finds(scene, "reporter", set())


def test_a_move_leaves_nothing_to_the_old_session(scene: Scene) -> None:
    assert_finds(scene, "principal", {ERRAND})
    moving_in = {"household": HOME, "relation": "other", "on": scene.today}
    posted(scene.clerk, f"/people/{scene.id_of('neighbour')}/residence", moving_in)
    scene.change(scene.clerk, f"/people/{scene.id_of('principal')}/residence", {"on": scene.today})
    assert_finds(scene, "principal", set())


def test_a_grid_worker_who_is_transferred_keeps_nothing(scene: Scene) -> None:
    assert_finds(scene, "worker", EVERYTHING)
    next_grid = {"roles": ["grid_worker"], "community": COMMUNITY, "grid": "c02-g05"}
    scene.change(scene.operator, f"/accounts/{scene.id_of('worker')}/change", {"appointments": [next_grid]})
    assert_finds(scene, "worker", set())


def test_the_death_the_move_and_the_transfer_have_opened_nothing_to_outsiders(scene: Scene) -> None:
    assert_outsiders_find_nothing(scene)


def test_a_closed_account_keeps_nothing(scene: Scene) -> None:
    assert_finds(scene, "colleague", EVERYTHING)
    assert_finds(scene, "merged reporter", MERGED_CASE)
    posted(scene.operator, f"/accounts/{scene.id_of('colleague')}/close", {})
    # A resident's account is closed by deleting their data, to which two members of staff agree.
    request = posted(scene.readers["merged reporter"].person, "/me/data/requests", {"kind": "deletion"})
    answer = f"/people/{scene.id_of('merged reporter')}/data-requests/{request['request_id']}/answer"
    posted(scene.clerk, answer, {"agreed": True})
    scene.change(scene.readers["committee"].person, answer, {"agreed": True})
    assert_finds(scene, "colleague", set())
    assert_finds(scene, "merged reporter", set())
    assert_outsiders_find_nothing(scene)


def test_a_volunteer_who_is_accepted_finds_the_address_alone(scene: Scene) -> None:
    (team,) = scene.ids["team_id"]
    member = {"person_id": scene.id_of("volunteer")}
    posted(scene.readers["leader"].person, f"/volunteers/teams/{team}/acceptance", member)
    assert_finds(scene, "volunteer", {HELP_ADDRESS})
