"""What guests, callers and one of two people with one phone have said is searched for on every route."""

from contextlib import ExitStack

import pytest

from contracts.vocabulary import Role
from tests.e2e import http_client
from tests.e2e.district import Person, a_photo, a_report, eventually
from tests.e2e.neighbours import code_of, signed_in
from tests.e2e.planting import API, CATEGORY, GRID, HOME, new_name, new_phone, posted
from tests.e2e.private_matters import VIOLENCE, PrivateMatters
from tests.e2e.searching import Search, reading_routes

pytestmark = pytest.mark.slow

# The wife reads as "reporter". Her husband signs in on other devices: as himself, by her name, and by her
# name and the end of her identity number.
AS_HER = ("her name", "her digits")
READERS = ("guest", "guest with a phone", "reporter", "husband", *AS_HER, Role.HOTLINE, Role.CLERK, "public")


class Callers(PrivateMatters):
    """Reports of people who have no account of their own, or no phone of their own."""

    searchable, first_character = (), 0x9B00

    def plant(self):
        self.words, self.photos, self.allowed = {}, {}, {}
        self._cleanup, self._centre = self._streams, self.district.person("dispatcher")
        self._add(Role.HOTLINE, self.district.person("hotline"))
        self._add(Role.CLERK, self.clerk)
        self._plant_guests()
        self._plant_calls()
        self._plant_shared_phone()

    def _sign_in(self, name, path, body):
        answer = http_client.post(f"{self.district.base}{API}{path}", json=body)
        assert answer.ok, answer.text
        self._add(name, Person(self.district.base, answer.json()["token"], self.clerk._document))

    def _tell(self, reader, name, text, readers, **more):
        said = f"{self._word(name, readers)}，{text}"
        report = a_report(**{"grid": GRID, "category": None, "text": said} | more)
        case = posted(self.readers[reader].person, "/cases", report)
        self.ids["number"].append(case["number"])
        self.ids["case_id"].append(case["case_id"])
        # Other tests work through the same desks.
        refusal = {"reason": "other_district", "channel": "hotline_12345"}
        self._cleanup.callback(self._centre.post, f"/cases/{case['case_id']}/refusal", refusal)
        return case

    def _plant_guests(self):
        self._sign_in("guest", "/sessions/guests", {})
        self._add("guest with a phone", signed_in(self.district, new_phone()))
        for guest, more in (("guest", {}), ("guest with a phone", {"confidential": True})):
            self._tell(guest, f"{guest}: words", "楼上有人吵闹。", {guest}, **more)

    def _plant_calls(self):
        """Whoever takes a report down reads it while it waits for the centre."""
        for taker, channel in ((Role.HOTLINE, "hotline"), (Role.CLERK, "counter")):
            who = {"name": new_name("欧阳"), "phone": new_phone()}
            caller = posted(self.readers[taker].person, "/people/callers/notes", who)["caller"]
            name = f"caller of the {channel}"
            self._tell(taker, name, "补助一直没有到账。", {taker}, caller=caller, channel=channel)
            self.words[name] += tuple(who.values())

    def _plant_shared_phone(self):
        phone, id_number = new_phone(), "140303197103020046"
        person = {"birthday": "1971-03-02", "phone": phone, "relation": "other"}
        person |= {"household": HOME, "since": "2012-06-01"}
        wife, husband = (
            posted(self.clerk, "/people", person | {"name": new_name("王")} | more)["person_id"]
            for more in ({"id_number": id_number}, {})
        )
        hers = {"person_id": wife, "id_number_end": id_number[-4:]}

        def sign_in(name, choice):
            asked = http_client.post(f"{self.district.base}{API}/sessions/codes", json={"phone": phone})
            request_id = asked.json()["request_id"]
            code = {"request_id": request_id, "code": code_of(self.district, request_id)}
            self._sign_in(name, "/sessions/residents", code | choice | {"device": name})

        sign_in("reporter", hers)
        # One of his sessions is older than her reports, and its stream is open while she writes.
        sign_in("her digits", hers)
        self._tell(
            "reporter", "her repair", "路灯不亮。", {"reporter", *AS_HER, Role.CLERK}, category=CATEGORY
        )
        self.photos["her photo"], self.allowed["her photo"] = "#a04010", {"reporter"}
        photo = self.readers["reporter"].person.upload(a_photo(self.photos["her photo"]))
        self.ids["media_id"].append(photo.json()["media_id"])
        at_home = {"grid": None, "household": HOME}
        secret = self._tell(
            "reporter", "her secret", "想问问妇联。", {"reporter"}, confidential=True, **at_home
        )
        danger = self._tell(
            "reporter", "her danger", VIOLENCE, {"reporter"}, evidence=self.ids["media_id"], **at_home
        )
        self._confirm(danger["case_id"])
        orders = f"/cases/{danger['case_id']}/orders"
        rescue = eventually(lambda: self._centre.get(orders).json()["items"], bool)
        self.ids["order_id"] = [each["order_id"] for each in rescue]
        self.secrets = [secret, danger]
        self.searchable = ("her secret", "her danger")
        sign_in("her name", {"person_id": wife})
        sign_in("husband", {"person_id": husband})


@pytest.fixture(scope="module")
def scene(district):
    with ExitStack() as streams:
        yield Callers(district, streams)


@pytest.mark.parametrize("reader", [*map(str, READERS)])
def test_a_reader_finds_what_they_said_or_took_down_and_nothing_else(scene, reader):
    routes = [each for each in reading_routes() if each.access.signed_in or reader == "public"]
    found = Search(scene, reader).run(routes)
    expected = {planted for planted, readers in scene.allowed.items() if reader in readers}
    leaks, missed = {each: found[each] for each in found.keys() - expected}, expected - found.keys()
    assert found.keys() == expected, f"{reader} reads {leaks}, and does not find {missed}"


@pytest.mark.parametrize("reader", ["husband", *AS_HER])
def test_her_husband_learns_neither_the_kind_nor_the_building_of_her_private_matters(scene, reader):
    person, case_ids = scene.readers[reader].person, [each["case_id"] for each in scene.secrets]
    lists = (
        person.get("/cases", mine="true"),
        person.get("/messages", everything="true"),
        person.get("/messages", everything="true", threads="true"),
    )
    seen = [each for answer in lists for each in answer.json()["items"] if each["case_id"] in case_ids]
    seen += [person.get(f"/cases/{case_id}").json() for case_id in case_ids]
    assert [each for each in ("暴力", "0590", "60号楼", f"{GRID}-s60") if each in str(seen)] == []
