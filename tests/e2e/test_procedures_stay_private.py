"""A case of each procedure is searched for by each reader, on every route; the table says what they find.

The same search looks for the matters of `private_matters.py`, which name their own readers.
"""

import re
from contextlib import ExitStack

import pytest

from contracts.procedures import CENTRE, PROCEDURES, STAFF, Procedure, Restriction
from contracts.vocabulary import Role
from tests.e2e import http_client
from tests.e2e.district import Person, a_photo, a_report
from tests.e2e.planting import API, CHANGES, COMMUNITY, GRID, HOME, NEXT_DOOR, posted
from tests.e2e.private_matters import ACCUSED, LEAD, RESCUER, PrivateMatters
from tests.e2e.searching import Search, reading_routes

pytestmark = pytest.mark.slow

CATEGORIES = dict(zip(Procedure, ("0202", "0601", "0804", "0703", "0702"), strict=True))
CASES = {each.value: Restriction(procedure=each) for each in PROCEDURES} | {
    f"complaint about the {each}": Restriction(procedure=Procedure.COMPLAINT, accused_role=each)
    for each in sorted(CENTRE)
}
PLACES = {
    Role.GRID_WORKER: f"worker-{GRID}",
    Role.CLERK: f"clerk-{COMMUNITY}",
    Role.COMMITTEE: f"committee-{COMMUNITY}",
}
LOGINS = {role: PLACES.get(role, role.value) for role in sorted(STAFF)}
LISTINGS = re.compile("/(nearby|incidents|open311|public)(/|$)")
OUTSIDERS = ("accused department", "rescuer", "guest", "flatmate", "chair", "public")


class Procedures(PrivateMatters):
    """One resident's answered cases. A complaint's number counts as planted too."""

    searchable = tuple(f"{name}: words" for name in CASES)

    def plant(self):
        self.words, self.photos = {}, {}
        for name in ("reporter", "flatmate"):
            self._add_resident(name, HOME)
        self._add_resident("chair", NEXT_DOOR)
        departments = {"lead": LEAD, "accused department": ACCUSED, "rescuer": RESCUER}
        officers = {name: f"officer-{code.lower()}" for name, code in departments.items()}
        for name, login in (LOGINS | officers).items():
            self._add(name, self.district.person(login))
        self._add("guest", self._signed_in("/sessions/guests", {}))
        code = posted(self.clerk, f"/people/{self.id_of('reporter')}/window-codes", {})["code"]
        self._add("window code", self._signed_in("/sessions/window", {"code": code}))
        for at, (name, restriction) in enumerate(CASES.items()):
            words, result = (
                "".join(chr(0x9C00 + 16 * at + 8 * half + n) for n in range(4)) for half in (0, 1)
            )
            number = self._answered(restriction, words, result)
            self.words |= {f"{name}: words": (words,), f"{name}: result": (result,)}
            self.words |= {f"{name}: number": (number,)} if restriction.is_complaint else {}
        self.answered = dict(zip(self.ids["case_id"], CASES.values(), strict=True))
        self.plant_private_matters(self._streams)

    def _signed_in(self, path, body):
        token = http_client.post(f"{self.district.base}{API}{path}", json=body).json()["token"]
        return Person(self.district.base, token, self.clerk._document)

    def _answered(self, restriction, words, result):
        centre = self.readers[restriction.acting(Role.DISPATCHER)].person
        about = {"complaint": restriction.is_complaint, "accused_role": restriction.accused_role}
        case = posted(
            self.readers["reporter"].person, "/cases", a_report(grid=GRID, category=None, text=words, **about)
        )
        path = f"/cases/{case['case_id']}"
        if restriction.is_complaint:
            posted(
                centre,
                f"{path}/accused",
                {"accused_role": restriction.accused_role, "accused_department": ACCUSED},
            )
        posted(
            centre,
            f"{path}/classification",
            {"category": CATEGORIES[restriction.procedure], "lead": LEAD},
        )
        order_id, files = self.complete(centre, case["case_id"], result)
        self.ids["case_id"].append(case["case_id"])
        self.ids["order_id"].append(order_id)
        self.ids["number"].append(case["number"])
        self.ids["media_id"] = files
        return case["number"]


def expected_of(reader):
    """Yield what the table lets a reader find. The hotline has taken none of these cases."""
    for name, restriction in CASES.items():
        roles = restriction.roles_of({reader}) & STAFF - {Role.HOTLINE}
        is_own = reader == "reporter" or (reader == "window code" and Role.CLERK in restriction.rules.reads)
        reads = is_own or bool(roles & restriction.rules.reads)
        found = {
            "words": reads or (reader == "lead" and not restriction.is_complaint),
            "result": reads or reader == "lead",
            "number": restriction.is_complaint and (is_own or roles or reader == "lead"),
        }
        yield from (f"{name}: {part}" for part, is_found in found.items() if is_found)


@pytest.fixture(scope="module")
def scene(district):
    with ExitStack() as streams:
        yield Procedures(district, streams)


@pytest.mark.parametrize("reader", [*map(str, LOGINS), "reporter", "lead", "window code", *OUTSIDERS])
def test_a_reader_finds_what_the_table_allows_and_nothing_else(scene, reader):
    routes = [each for each in reading_routes() if each.access.signed_in or reader == "public"]
    found, expected = Search(scene, reader).run(routes), set(expected_of(reader))
    expected |= {planted for planted, readers in scene.allowed.items() if reader in readers}
    leaks, missed = {each: found[each] for each in found.keys() - expected}, expected - found.keys()
    assert found.keys() == expected, f"{reader} reads {leaks}, and does not find {missed}"
    if reader in LOGINS:
        kept = [case for case, each in scene.answered.items() if not each.roles_of({reader})]
        assert not [case for case in kept if case.encode() in scene.readers[reader].streamed()]


def test_the_grid_worker_is_told_the_kind_of_a_danger_unless_she_may_be_the_accused(scene):
    worker, (danger, *hidden, _) = scene.readers[Role.GRID_WORKER].person, scene.dangers
    assert "暴力" in worker.get(f"/cases/{danger['case_id']}").json()["text"]
    assert "暴力" in str(worker.messages_about(danger["case_id"]))
    for case_id in (each["case_id"] for each in hidden):
        assert worker.get(f"/cases/{case_id}").status_code == 404
        assert worker.messages_about(case_id) == []
        assert case_id.encode() not in scene.readers[Role.GRID_WORKER].streamed()


@pytest.mark.parametrize("reader", [*map(str, PLACES), "flatmate", "public"])
def test_a_danger_to_a_person_is_in_no_nearby_list_no_publication_and_no_incident(scene, reader):
    search = Search(scene, reader)
    search.words = {each["number"]: (each["number"], each["case_id"]) for each in scene.dangers}
    listing = [each for each in reading_routes() if LISTINGS.search(each.rule)]
    found = search.run(listing)
    assert {route for number in search.words for route in found.get(number, ())} <= {CHANGES}


def test_the_pages_of_a_home_list_no_private_matter_even_to_a_clerk_who_may_open_it(scene):
    search, centre = Search(scene, Role.CLERK), scene.readers[Role.INSPECTOR].person
    search.words = {case_id: (case_id,) for case_id in scene.ids["case_id"]}
    pages = [
        each for each in reading_routes() if each.rule in {f"{API}/homes/history", f"{API}/homes/details"}
    ]
    found = [case_id for case_id, routes in search.run(pages).items() if routes - {CHANGES}]
    listed = [centre.get(f"/cases/{case_id}").json() for case_id in found]
    assert {each["restriction"]["procedure"] for each in listed} == {Procedure.REPAIR, Procedure.APPLICATION}
    assert not [each for each in listed if each["confidential"] or each["anonymous"] or "kept_for" in each]


def test_open311_tells_nobody_of_a_danger_to_a_person(scene):
    for case in scene.dangers:
        answer = http_client.get(f"{scene.district.base}/open311/v2/requests/{case['number']}.json")
        assert answer.status_code == 404


def test_each_case_is_on_the_desks_of_its_verifier_and_its_caller_who_close_it(scene):
    for case_id, restriction in scene.answered.items():
        for role, step in (
            (restriction.rules.verifier, "checks"),
            (restriction.rules.caller, "visits/satisfied"),
        ):
            desks = {
                each: scene.readers[each].person.get("/cases", follow_up="true", limit=100).json()["items"]
                for each in LOGINS
            }
            assert [each for each, listed in desks.items() if case_id in str(listed)] == [
                restriction.acting(role)
            ]
            person, body = scene.readers[restriction.acting(role)].person, {}
            if step != "checks":
                assert posted(person, f"/cases/{case_id}/contact", {})["phone"]
                body = {"resolved": True, "score": 4, "channel": "phone"}
            elif restriction.rules.on_site:
                body = {"evidence": [person.upload(a_photo("#335577")).json()["media_id"]]}
            posted(person, f"/cases/{case_id}/{step}", body)
