"""A name, a flat and a number are planted in private texts, and searched for in everything that can be read.

The requests follow from the gateway's routes and its OpenAPI document, so a new route is searched too. Each
test states exactly what a reader finds, so the same search also proves that it finds what is there.
"""

import base64
import html
import io
import json
import re
import secrets
import socket
import time
from collections import defaultdict
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, suppress
from dataclasses import dataclass, field
from functools import cache
from itertools import islice, product
from typing import Any, NamedTuple
from urllib.parse import urlsplit
from uuid import uuid4

import pytest
import requests
from PIL import Image, ImageColor

from gateway.auth.access import PUBLIC, Access
from gateway.auth.sessions import CACHED_S
from gateway.policy import POLICY, routes_of
from gateway.routing.document import rendered
from gateway.wsgi import describe_only
from tests.e2e import http_client
from tests.e2e.conftest import District
from tests.e2e.district import PASSWORD, Person, a_photo, a_report, eventually
from tests.e2e.neighbours import signed_in
from tests.support import clock

pytestmark = pytest.mark.slow

API, COMMUNITY, GRID, CATEGORY = "/api/v1", "c02", "c02-g06", "0202"
HOME, NEXT_DOOR, DOWNSTAIRS = (f"{GRID}-s60-d6-h{flat}" for flat in (502, 501, 401))
ADDRESS = "60号楼6单元502"
CHANGES = f"{API}/changes"
OUTSIDERS = ("neighbour", "flatmate", "supporter", "volunteer", "public")

# What is planted. The neighbour's report is merged into the reporter's.
REPORT, ANSWER, MERGED = "report", "answer", "merged report"
DIARY, ERRAND, HELP = "diary entry", "errand", "request for help"
PHOTOS = {"report's photo": "#1b6f3a", "answer's photo": "#7a1fa2", "merged report's photo": "#0b57d0"}
HELP_ADDRESS = "address of the request for help"
OWN_CASE = {REPORT, ANSWER, "report's photo", "answer's photo"}
MERGED_CASE = {MERGED, "merged report's photo"}
EVERYTHING = {*OWN_CASE, *MERGED_CASE, DIARY, ERRAND, HELP, HELP_ADDRESS}

# A POST with an Idempotency-Key is a command. Any other that a reader may use is here or in `Scene.bodies`.
WRITING_POSTS = re.compile(
    rf"{API}/(sessions|second-factor|invitations|me/password|me/contacts)(/.*)?"
    rf"|{API}/(accounts/[^/]+/invitations|messages/[^/]+/read|votes/[^/]+/ballots)"
    r"|/open311/v2/requests.*"
)
# Kinds of objects that the scene does not make. Any other unknown parameter is tried with every planted id.
NOT_PLANTED = {
    *("assembly_id", "hearing_id", "topic_id", "vote_id", "roll_id", "reorganisation_id"),
    *("export_id", "import_id", "upload_id", "message_id"),
}
# These only narrow or continue a list.
NARROWING = {"cursor", "since", "until", "on", "cut_on", "due_before", "state", "ever_in", "order"}
WORD_SEARCHES = ("q", "text")
_PARAMETER = re.compile(r"<(?:any\((?P<choices>[^)]*)\):|[^:>]+:)?(?P<name>\w+)>")
_LINK = re.compile(rf"{API}/files/[\w.~=-]+")
_INLINE_IMAGE = re.compile(r"data:image/\w+;base64,([\w+/=]+)")


class Words(NamedTuple):
    """The personal data in one text."""

    name: str
    flat: str
    number: str

    @property
    def text(self) -> str:
        return f"{self.name} {self.flat} {self.number} 门前的路灯不亮。"


def new_words() -> Words:
    return Words(
        new_name("欧阳"), f"{100 + secrets.randbelow(900)}栋{secrets.randbelow(9000)}室", new_phone()
    )


def new_name(surname: str) -> str:
    return surname + "".join(chr(0x9A00 + secrets.randbelow(0x400)) for _ in range(3))


def new_phone() -> str:
    return f"120{secrets.randbelow(10**8):08}"


class Route(NamedTuple):
    """A route that reads, with the parameters of its query."""

    method: str
    rule: str
    access: Access
    query: list[dict[str, Any]]


class Call(NamedTuple):
    """One request."""

    path: str
    query: dict[str, Any]
    body: dict[str, Any] | None = None


@cache
def reading_routes() -> list[Route]:
    """Return every route of the gateway that is not a command."""
    app = describe_only()
    document, found = json.loads(rendered(app)), []
    for method, rule, _ in routes_of(app):
        operation = document["paths"].get(_PARAMETER.sub(r"{\g<name>}", rule), {}).get(method.lower(), {})
        assert operation or not rule.startswith(API), f"{method} {rule} is not in the OpenAPI document"
        parameters = operation.get("parameters", [])
        is_command = "Idempotency-Key" in json.dumps(parameters) or WRITING_POSTS.fullmatch(rule)
        if method == "GET" or (method == "POST" and not is_command):
            query = [each for each in parameters if each.get("in") == "query"]
            found.append(Route(method, rule, POLICY.get((method, rule), PUBLIC), query))
    return found


def posted(person: Person, path: str, body: dict[str, Any]) -> dict[str, Any]:
    answer = person.post(path, body)
    assert answer.ok, f"{path}: {answer.text}"
    return dict(answer.json())


@dataclass
class Reader:
    """Somebody with the session that they first got, and everything that their event stream has brought."""

    person: Person
    account_id: str
    roles: frozenset[str]
    stream: socket.socket
    events: bytearray = field(default_factory=bytearray)

    def streamed(self) -> bytes:
        with suppress(BlockingIOError):
            while received := self.stream.recv(2**16):
                self.events += received
        return bytes(self.events)


class Scene:
    """A flat in which private things were said, and the people around it."""

    def __init__(self, district: District, streams: ExitStack) -> None:
        self.district, self._streams = district, streams
        self.clerk, self.operator = district.person(f"clerk-{COMMUNITY}"), district.person("operator")
        self.today: str = self.clerk.get("/round").json()["today"]
        self.words = {each: new_words() for each in (REPORT, ANSWER, MERGED, DIARY, ERRAND, HELP)}
        self.ids: dict[str, list[str]] = defaultdict(list)
        self.readers: dict[str, Reader] = {}
        self.searched: set[str] = set()
        for name in ("reporter", "principal", "flatmate"):
            self._add_resident(name, HOME)
        for name in ("neighbour", "supporter", "volunteer", "merged reporter", "leader"):
            self._add_resident(name, NEXT_DOOR)
        for name in ("worker", "colleague"):
            self._add_worker(name)
        self._add("committee", district.person(f"committee-{COMMUNITY}"))
        self._card = self.readers["worker"].person.get("/round/cards").json()["items"][-1]["code"]
        self._plant_reports()
        self._plant_diary()
        self._plant_request_for_help()
        clock.drain(district)

    def id_of(self, name: str) -> str:
        return self.readers[name].account_id

    def change(self, person: Person, path: str, body: dict[str, Any]) -> None:
        """Send a command, and wait until every service and every process of the gateway knows of it."""
        posted(person, path, body)
        clock.drain(self.district)
        time.sleep(CACHED_S)

    @property
    def values(self) -> dict[str, list[Any]]:
        """What is tried for a parameter, by its name."""
        return {
            **self.ids,
            **{name: [str(uuid4())] for name in NOT_PLANTED},
            **{name: ["none"] for name in ("name", "page", "table", "kind", "rest", "other")},
            "person_id": [self.id_of("reporter"), self.id_of("principal")],
            "account_id": [self.id_of("reporter")],
            "token": self.ids["number"],
            "code": [COMMUNITY, CATEGORY, self._card],
            "community": [COMMUNITY],
            "grid": [GRID],
            "place": [GRID, HOME],
            "parent": [f"{GRID}-s60-d6"],
            "group": [COMMUNITY],
            "household": [HOME],
            "category": [CATEGORY],
            "department": ["CGJ"],
            "lead": ["CGJ"],
            "figure": ["accepted"],
            "year": [self.today[:4]],
        }

    @property
    def bodies(self) -> dict[str, dict[str, Any]]:
        """The body of each POST that only reads."""
        reason = {"reason": "本人到窗口申请, 已核对身份证"}
        return {
            f"{API}/decision-rules/<code>/outcome": {"counts": {}},
            f"{API}/homes/search": {"address": ADDRESS},
            f"{API}/people/search": {"name": self.words[REPORT].name},
            f"{API}/people/<uuid:person_id>/data": reason,
            f"{API}/people/<uuid:person_id>/reveal": reason | {"fields": ["name", "phone", "address"]},
        }

    def _add(self, name: str, person: Person) -> None:
        account, address = person.get("/me").json()["account"], urlsplit(self.district.base)
        stream = self._streams.enter_context(socket.create_connection((address.hostname, address.port), 60))
        head = f"GET {CHANGES} HTTP/1.1\r\nHost: {address.netloc}\r\nAuthorization: Bearer {person.token}"
        stream.sendall(f"{head}\r\n\r\n".encode())
        assert stream.recv(12) == b"HTTP/1.1 200"
        stream.settimeout(0)
        self.readers[name] = Reader(person, account["account_id"], frozenset(account["roles"]), stream)

    def _add_resident(self, name: str, household: str) -> None:
        phone = new_phone()
        person = {"name": new_name("王"), "birthday": "1960-03-07", "phone": phone, "relation": "other"}
        posted(self.clerk, "/people", person | {"household": household, "since": "2012-06-01"})
        self._add(name, signed_in(self.district, phone))

    def _add_worker(self, name: str) -> None:
        login, base = f"worker.{uuid4().hex[:8]}", f"{self.district.base}{API}"
        appointment = {"roles": ["grid_worker"], "community": COMMUNITY, "grid": GRID}
        account = {"login": login, "display_name": "网格员", "appointments": [appointment]}
        token = posted(self.operator, "/accounts", account)["invitation"]["link"].partition("#")[2]
        accepting = {"token": token, "password": PASSWORD}
        http_client.post(f"{base}/invitations/accept", json=accepting).raise_for_status()
        self._add(name, self.district.person(login))

    def _photo(self, person: Person, of: str) -> list[str]:
        self.ids["media_id"].append(person.upload(a_photo(PHOTOS[f"{of}'s photo"])).json()["media_id"])
        return self.ids["media_id"][-1:]

    def _report(self, name: str, planted: str) -> str:
        person = self.readers[name].person
        words, photos = self.words[planted], self._photo(person, planted)
        report = a_report(grid=GRID, category=None, text=words.text, address=words.flat, evidence=photos)
        case = posted(person, "/cases", report)
        self.ids["case_id"].append(case["case_id"])
        self.ids["number"].append(case["number"])
        return str(case["case_id"])

    def _plant_reports(self) -> None:
        dispatcher, reporter = self.district.person("dispatcher"), self.readers["reporter"].person
        case, duplicate = self._report("reporter", REPORT), self._report("merged reporter", MERGED)
        posted(dispatcher, f"/cases/{case}/question", {"question": "请问是哪一盏路灯?"})
        answer = {"text": self.words[ANSWER].text, "evidence": self._photo(reporter, ANSWER)}
        posted(reporter, f"/cases/{case}/answer", answer)
        posted(dispatcher, f"/cases/{case}/classification", {"category": CATEGORY})
        posted(dispatcher, f"/cases/{duplicate}/merge", {"master": case})
        posted(self.readers["supporter"].person, f"/cases/{case}/support", {})
        # Progress makes messages and further entries in the timeline.
        self.district.handle("CGJ", case)
        dispatcher.case_when(case, "answered")
        orders = eventually(lambda: dispatcher.get(f"/cases/{case}/orders").json()["items"], bool)
        self.ids["order_id"] = [each["order_id"] for each in orders]

    def _plant_diary(self) -> None:
        worker, heard, errand = self.readers["worker"].person, self.words[DIARY].text, self.words[ERRAND]
        entry = {"household": HOME, "person_id": self.id_of("reporter"), "met": "spoke", "heard": heard}
        written = posted(worker, "/diary", entry | {"promise": heard, "promise_by": self.today})
        self.ids["entry_id"].append(written["entry_id"])
        terms = {"about": errand.text, "scope": errand.text, "deputy": errand.name, "until": self.today}
        signed = {"household": HOME, "person_id": self.id_of("principal"), "signed": True}
        self.ids["commitment_id"].append(posted(worker, "/round/errands", terms | signed)["commitment_id"])

    def _plant_request_for_help(self) -> None:
        team = posted(self.clerk, "/volunteers/teams", {"name": f"服务队{uuid4().hex[:6]}"})["team_id"]
        self.ids["team_id"].append(team)
        for name in ("leader", "volunteer"):
            posted(self.readers[name].person, f"/volunteers/teams/{team}/members", {})
        posted(self.clerk, f"/volunteers/teams/{team}/leader", {"person_id": self.id_of("leader")})
        request = {"place": HOME, "about": self.words[HELP].text, "on": self.today}
        self.task: str = posted(self.clerk, "/volunteers/tasks", request)["commitment_id"]
        self.ids["commitment_id"].append(self.task)
        posted(self.clerk, f"/volunteers/tasks/{self.task}/offer", {"team_id": team, "task": "帮老人换灯泡"})
        posted(self.readers["volunteer"].person, f"/volunteers/tasks/{self.task}/volunteers", {})


class Search:
    """Reads everything that one session, or nobody's, can read; notes where it finds what was planted."""

    def __init__(self, scene: Scene, name: str) -> None:
        self._scene, self._values = scene, scene.values
        self._reader = None if name == "public" else scene.readers[name]
        self._http = http_client.Client()
        if self._reader:
            self._http.headers["Authorization"] = f"Bearer {self._reader.person.token}"
        self.found: dict[str, set[str]] = defaultdict(set)

    def run(self, routes: list[Route]) -> dict[str, set[str]]:
        """Return the routes at which each planted thing was found."""
        with self._http, ThreadPoolExecutor(4) as threads:
            list(threads.map(self._search, [each for each in routes if each.rule != CHANGES]))
        if self._reader:
            self._inspect_text(self._reader.streamed(), CHANGES)
        return dict(self.found)

    def _search(self, route: Route) -> None:
        access, statuses = route.access, set()
        has_role = self._reader is not None and access.allows(self._reader.roles)
        # The public tries every variant of a public route. One shows whether a session adds anything.
        is_public = not access.signed_in
        if route.method == "POST" and (is_public or has_role):
            assert route.rule in self._scene.bodies, f"add {route.rule} to WRITING_POSTS or Scene.bodies"
        for call in islice(self._calls(route), 1 if is_public and self._reader else None):
            status = self._send(call, route.rule).status_code
            statuses.add(status)
            # The gateway refuses a session or a role before it looks at parameters.
            if status == 401 or (status == 403 and not is_public and not has_role):
                return
        assert statuses - {400, 422}, f"{route.rule} needs a value that the scene does not have"
        for name in {each["name"] for each in route.query}.intersection(WORD_SEARCHES):
            self._search_by_words(route, name)

    def _calls(self, route: Route) -> Iterator[Call]:
        """Yield every combination of what is required, and with it each optional value alone."""
        body = self._scene.bodies.get(route.rule, {}) if route.method == "POST" else None
        required = [each for each in route.query if each.get("required")]
        optional = [
            {each["name"]: value}
            for each in route.query
            if each not in required
            for value in self._tried(each["name"], each["schema"], is_optional=True)
        ]
        names = [each["name"] for each in required]
        longest = {each["name"]: each["schema"]["maximum"] for each in route.query if each["name"] == "limit"}
        for path in self._paths(route.rule):
            for values in product(*(self._tried(each["name"], each["schema"]) for each in required)):
                for option in ({}, *optional):
                    query = longest | dict(zip(names, values, strict=True)) | option
                    yield Call(path, query, body)

    def _paths(self, rule: str) -> list[str]:
        part = _PARAMETER.search(rule)
        if part is None:
            return [rule]
        values = part["choices"].split(", ") if part["choices"] else self._tried(part["name"], {})
        return [path for value in values for path in self._paths(rule.replace(part[0], value))]

    def _tried(self, name: str, schema: dict[str, Any], *, is_optional: bool = False) -> list[Any]:
        # One type, or a list of it and null.
        types = str(schema.get("type"))
        if is_optional and (name in {*NARROWING, *WORD_SEARCHES} or "integer" in types or "number" in types):
            return []
        choices = ["true", "false"] if "boolean" in types else schema.get("enum")
        if choices:
            default = str(schema.get("default")).lower() if is_optional else None
            return [each for each in choices if each != default]
        return self._values.get(name) or [HOME, *(each for ids in self._scene.ids.values() for each in ids)]

    def _search_by_words(self, route: Route, parameter: str) -> None:
        """Note a text whose words select a case that other words do not: that tells who has written it."""
        place = {"grid": GRID} if any(each["name"] == "grid" for each in route.query) else {}

        def cases_with(word: str) -> set[str]:
            texts = [
                self._send(Call(path, place | {parameter: word}), route.rule).text
                for path in self._paths(route.rule)
            ]
            return {case for case in self._scene.ids["case_id"] if any(case in text for text in texts)}

        anyway = set[str]().union(*map(cases_with, new_words()))
        for planted in (REPORT, ANSWER, MERGED):
            if any(cases_with(word) - anyway for word in self._scene.words[planted]):
                self.found[planted].add(f"{route.rule}?{parameter}=")

    def _send(self, call: Call, where: str) -> requests.Response:
        method, url = "GET" if call.body is None else "POST", f"{self._scene.district.base}{call.path}"
        answer = self._http.request(method, url, params=call.query, json=call.body, timeout=60)
        assert answer.status_code < 500, f"{call} was not searched: {answer.text}"
        assert answer.status_code != 429, f"{call} was not searched"
        if answer.headers.get("Content-Type", "").startswith("image/"):
            self._inspect_image(answer.content, where)
            return answer
        text = self._inspect_text(answer.content, where)
        for image in _INLINE_IMAGE.findall(text):
            self._inspect_image(base64.b64decode(image), where)
        if self._is_about_the_case(text):
            for link in set(_LINK.findall(text)):
                self._send(Call(link, {}), where)
        return answer

    def _is_about_the_case(self, text: str) -> bool:
        return any(each in text for name in ("case_id", "media_id") for each in self._scene.ids[name])

    def _inspect_text(self, content: bytes, where: str) -> str:
        text = html.unescape(content.decode(errors="replace"))
        for planted, words in self._scene.words.items():
            if any(
                word in text or json.dumps(word)[1:-1] in text or word.encode("gb18030") in content
                for word in words
            ):
                self.found[planted].add(where)
        # The flat's address is public; that help is needed there is not.
        if self._scene.task in text and (ADDRESS in text or HOME in text):
            self.found[HELP_ADDRESS].add(where)
        return text

    def _inspect_image(self, content: bytes, where: str) -> None:
        with Image.open(io.BytesIO(content)) as image:
            pixel = image.convert("RGB").resize((1, 1)).tobytes()
        for planted, colour in PHOTOS.items():
            if all(abs(seen - own) < 8 for seen, own in zip(pixel, ImageColor.getrgb(colour), strict=True)):
                self.found[planted].add(where)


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


def test_the_committee_finds_neither_diary_nor_errand_in_a_persons_file(scene: Scene) -> None:
    assert_finds(scene, "committee", OWN_CASE | MERGED_CASE)


def test_a_death_ends_the_session(scene: Scene) -> None:
    assert_finds(scene, "reporter", OWN_CASE | {DIARY})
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
