"""A flat in which private things were said: names, flats, numbers and photos that can be searched for."""

import io
import secrets
import socket
import time
import wave
from collections import defaultdict
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import dataclass, field
from datetime import date, timedelta
from typing import Any, NamedTuple
from urllib.parse import urlsplit
from uuid import uuid4

from contracts.registry.views.lists import ListColumn
from gateway.auth.sessions import CACHED_S
from tests.e2e import http_client
from tests.e2e.conftest import District
from tests.e2e.district import PASSWORD, Person, a_photo, a_report, eventually
from tests.e2e.neighbours import signed_in
from tests.support import clock

API, COMMUNITY, GRID, CATEGORY = "/api/v1", "c02", "c02-g06", "0202"
HOME, NEXT_DOOR = (f"{GRID}-s60-d6-h{flat}" for flat in (502, 501))
BUILDING, ADDRESS = (f"{GRID}-s60", "60号楼"), "60号楼6单元502"
CHANGES = f"{API}/changes"

# The other party of a mediation reads its agreement, which therefore has no planted words.
AGREEMENT = "双方约定晚上十点后保持安静。"
# What is planted. The neighbour's report is merged into the reporter's.
REPORT, ANSWER, MERGED = "report", "answer", "merged report"
DIARY, ERRAND, HELP = "diary entry", "errand", "request for help"
PHOTOS = {"report's photo": "#1b6f3a", "answer's photo": "#7a1fa2", "merged report's photo": "#0b57d0"}
APPLICATION, MEDIATION = "application", "mediation"
CONTACT = "emergency contact"
RECORDING = "report's recording"
HELP_ADDRESS = "address of the request for help"

# Kinds of objects that the scene does not make. Any other unknown parameter is tried with every planted id.
NOT_PLANTED = {
    *("assembly_id", "hearing_id", "topic_id", "vote_id", "roll_id", "reorganisation_id"),
    *("consultation_id", "small_hearing_id"),
    *("export_id", "import_id", "job_id", "upload_id", "message_id", "problem_id"),
}
# Only the scene of `private_matters.py` makes these.
_OF_PRIVATE_MATTERS = {"task_id", "incident_id", "election_id"}


class Words(NamedTuple):
    """The personal data in one text."""

    name: str
    flat: str
    number: str

    @property
    def text(self) -> str:
        return f"{self.name} {self.flat} {self.number} 门前的路灯不亮。"


# Texts are compared by pairs of characters, and these have few in common. Random numbers often resemble each
# other, and then another person's number rightly finds the case of the one who searches.
WORDS = {
    REPORT: Words("欧阳骁骅骐", "713栋8174室", "12034567891"),
    ANSWER: Words("欧阳骞骠骢", "826栋5294室", "12046835797"),
    MERGED: Words("欧阳骧骥骦", "937栋6385室", "12054321876"),
    CONTACT: Words("欧阳鹂鹄鹆", "285栋1649室", "12019283746"),
    DIARY: Words("欧阳馥馨馡", "548栋7496室", "12064753869"),
    ERRAND: Words("欧阳髫髯髻", "659栋4158室", "12074152637"),
    APPLICATION: Words("欧阳黉黍黏", "194栋2857室", "12025814736"),
    MEDIATION: Words("欧阳鼐鼎鼗", "608栋5719室", "12097531864"),
    HELP: Words("欧阳魁魄魏", "362栋9273室", "12084951603"),
}
UNWRITTEN = Words("欧阳鬯鬲鬻", "471栋3962室", "12093827165")


def new_name(surname: str) -> str:
    return surname + "".join(chr(0x9A00 + secrets.randbelow(0x400)) for _ in range(3))


def new_phone() -> str:
    return f"120{secrets.randbelow(10**8):08}"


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
    """A flat in which private things were said, and the people around it.

    A case or an order in `files` is asked for these files alone. The building of a case in `at_home` is as
    private as the planted address that is named there.
    """

    searchable: tuple[str, ...] = (REPORT, ANSWER, MERGED)
    task = recording_sha256 = application = dispute = ""

    def __init__(self, district: District, streams: ExitStack) -> None:
        self.district, self._streams = district, streams
        self.clerk, self.operator = district.person(f"clerk-{COMMUNITY}"), district.person("operator")
        self._first_day = self.today
        self.words: dict[str, tuple[str, ...]] = dict(WORDS)
        self.photos = dict(PHOTOS)
        self.files: dict[str, list[str]] = {}
        self.at_home: dict[str, str] = {}
        self.ids: dict[str, list[str]] = defaultdict(list)
        self.readers: dict[str, Reader] = {}
        self.searched: set[str] = set()
        self._card = district.person(f"worker-{GRID}").get("/round/cards").json()["items"][-1]["code"]
        self.plant()
        clock.drain(district)

    @property
    def today(self) -> str:
        """Asked anew each time, since planting may run across midnight."""
        return str(self.clerk.get("/round").json()["today"])

    def plant(self) -> None:
        for name in ("reporter", "principal", "flatmate"):
            self._add_resident(name, HOME)
        for name in ("neighbour", "supporter", "follower", "volunteer", "merged reporter", "leader"):
            self._add_resident(name, NEXT_DOOR)
        for name in ("worker", "colleague"):
            self._add_worker(name)
        self._add("committee", self.district.person(f"committee-{COMMUNITY}"))
        self._add("clerk", self.clerk)
        self._plant_reports()
        self._plant_facts()
        self._plant_diary()
        self._plant_canvass()
        self._plant_request_for_help()
        self._plant_proceedings()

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
            **{name: [str(uuid4())] for name in NOT_PLANTED | _OF_PRIVATE_MATTERS},
            **self.ids,
            **{name: ["none"] for name in ("name", "page", "table", "kind", "rest", "other")},
            "person_id": [self.id_of(each) for each in ("reporter", "principal") if each in self.readers],
            "account_id": [self.id_of("reporter")],
            "token": self.ids["number"],
            "code": [COMMUNITY, CATEGORY, self._card],
            "community": [COMMUNITY],
            "grid": [GRID],
            "place": [COMMUNITY, GRID, BUILDING[0], HOME],
            "parent": [f"{GRID}-s60-d6"],
            "group": [COMMUNITY],
            "household": [HOME],
            "category": [CATEGORY],
            "department": ["CGJ"],
            "lead": ["CGJ"],
            "since": [self._first_day],
            "until": [str(date.fromisoformat(self._first_day) + timedelta(days=1))],
            "figure": ["completion"],
            "year": [self._first_day[:4]],
        }

    @property
    def bodies(self) -> dict[str, dict[str, Any]]:
        """The body of each POST that only reads."""
        reason = {"reason": "本人到窗口申请, 已核对身份证"}
        # That column is true or false, and needs a service to be named.
        columns = [each for each in ListColumn if each is not ListColumn.APPROVED]
        return {
            f"{API}/search": {"q": WORDS[REPORT].name, "community": COMMUNITY},
            f"{API}/cases/search": {"q": WORDS[REPORT].name},
            f"{API}/department/orders/search": {"q": WORDS[REPORT].name},
            f"{API}/calls/search": {"q": WORDS[REPORT].name},
            f"{API}/calls/progress": {"number": self.ids["number"][0]},
            f"{API}/questions/search": {"q": WORDS[REPORT].name},
            f"{API}/answers/search": {"text": WORDS[REPORT].name},
            f"{API}/history/search": {"q": WORDS[REPORT].name},
            f"{API}/topics/subjects/search": {"text": "库房给谁用"},
            f"{API}/decided-work/search": {"q": WORDS[REPORT].name},
            f"{API}/cases/nearby": {"text": WORDS[REPORT].name, "grid": GRID},
            f"{API}/cases/table": {"q": WORDS[REPORT].name},
            f"{API}/sign-ins/search": {},
            f"{API}/tasks/<uuid:task_id>/names": {},
            f"{API}/cases/table/rows": {"case_ids": self.ids["case_id"]},
            f"{API}/desks/triage/search": {"q": WORDS[REPORT].name},
            f"{API}/cases/<uuid:case_id>/danger/contact": {},
            f"{API}/cases/<uuid:case_id>/question/contact": {},
            f"{API}/cases/<uuid:case_id>/outcome/contact": {},
            f"{API}/cases/<uuid:case_id>/ticket/contact": {},
            f"{API}/questions/<uuid:question_id>/contact": {},
            f"{API}/decision-rules/<code>/outcome": {"counts": {}},
            f"{API}/department/orders/<uuid:order_id>/contact": {},
            f"{API}/reference/places/search": {"text": ADDRESS},
            f"{API}/watches/<uuid:commitment_id>/contacts": {},
            f"{API}/incidents/<uuid:incident_id>/roll-call/lookup": {"building": f"{GRID}-s60"},
            f"{API}/danger-rules/trial": {"text": ADDRESS},
            f"{API}/cases/<uuid:case_id>/contact": {},
            f"{API}/cases/<uuid:case_id>/persons": {},
            f"{API}/announcements/preview": {"places": [GRID], "text": "今晚停水两小时，请提前储水。"},
            f"{API}/people/callers": {"phone": WORDS[REPORT].number},
            f"{API}/homes/search": {"address": ADDRESS},
            f"{API}/elections/<uuid:election_id>/rulings/names": {},
            f"{API}/electors/search": {"community": COMMUNITY, "q": WORDS[REPORT].name},
            f"{API}/round/residents/search": {"household": HOME, "with_facts": True},
            f"{API}/round/residents/<uuid:person_id>/phone": {},
            f"{API}/rolls/<uuid:roll_id>/names": {},
            f"{API}/votes/<uuid:vote_id>/boxes/signing-list": {"box": 1},
            f"{API}/residents/counts": {"filter": {}},
            f"{API}/residents/list": {"filter": {}, "columns": columns, "purpose": "visits"},
            f"{API}/people/names": {"person_ids": [self.id_of("reporter")]},
            f"{API}/people/search": {"name": WORDS[REPORT].name},
            f"{API}/people/<uuid:person_id>/facts/reveal": {},
            f"{API}/people/<uuid:person_id>/data": reason,
            f"{API}/people/<uuid:person_id>/reveal": reason | {"fields": ["name", "phone", "address"]},
        }

    def _add(self, name: str, person: Person) -> None:
        account, address = person.get("/me").json()["account"], urlsplit(self.district.base)
        stream = self._streams.enter_context(socket.create_connection((address.hostname, address.port), 60))
        head = f"GET {CHANGES} HTTP/1.1\r\nHost: {address.netloc}\r\nAuthorization: Bearer {person.token}"
        stream.sendall(f"{head}\r\n\r\n".encode())
        assert stream.recv(12) == (b"HTTP/1.1 403" if account.get("by_window_code") else b"HTTP/1.1 200")
        stream.settimeout(0)
        self.readers[name] = Reader(person, account["account_id"], frozenset(account["roles"]), stream)

    def registered(self, household: str) -> tuple[str, str]:
        """Put somebody on the register; return their id and their phone number."""
        phone = new_phone()
        person = {"name": new_name("王"), "birthday": "1960-03-07", "phone": phone, "relation": "other"}
        entered = posted(self.clerk, "/people", person | {"household": household, "since": "2012-06-01"})
        return entered["person_id"], phone

    def _add_resident(self, name: str, household: str) -> None:
        self._add(name, signed_in(self.district, self.registered(household)[1]))

    @contextmanager
    def in_a_street(self) -> Iterator[str]:
        """Put the community under a street, whose officer is the reader `street`; yield its office's code."""
        move = {"code": COMMUNITY, "on": self.today}
        self.change(self.operator, "/reference/places", move | {"parent": "s02"})
        try:
            self._add("street", self.district.person("officer-yljd"))
            yield "YLJD"
        finally:
            district = self.ids["number"][0].partition("-")[0]
            self.change(self.operator, "/reference/places", move | {"parent": district})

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

    def _recording(self, person: Person) -> str:
        """Upload a second of noise, and note the hash by which it is recognised."""
        file = io.BytesIO()
        with wave.open(file, "wb") as sound:
            sound.setparams((1, 2, 8000, 0, "NONE", ""))
            sound.writeframes(secrets.token_bytes(16_000))
        stored = person.upload(file.getvalue(), "voice.wav").json()
        self.recording_sha256 = stored["sha256"]
        self.ids["media_id"].append(stored["media_id"])
        return str(stored["media_id"])

    def _report(self, name: str, planted: str) -> str:
        person = self.readers[name].person
        words, photos = WORDS[planted], self._photo(person, planted)
        if planted == REPORT:
            photos.append(self._recording(person))
        report = a_report(grid=GRID, category=None, text=words.text, address=words.flat, evidence=photos)
        case = posted(person, "/cases", report)
        self.ids["case_id"].append(case["case_id"])
        self.ids["number"].append(case["number"])
        return str(case["case_id"])

    def _plant_reports(self) -> None:
        dispatcher, reporter = self.district.person("dispatcher"), self.readers["reporter"].person
        case, duplicate = self._report("reporter", REPORT), self._report("merged reporter", MERGED)
        posted(dispatcher, f"/cases/{case}/question", {"question": "请问是哪一盏路灯?"})
        answer = {"text": WORDS[ANSWER].text, "evidence": self._photo(reporter, ANSWER)}
        posted(reporter, f"/cases/{case}/answer", answer)
        posted(reporter, f"/cases/{case}/additions", {"text": WORDS[REPORT].text})
        posted(dispatcher, f"/cases/{case}/classification", {"category": CATEGORY})
        posted(dispatcher, f"/cases/{duplicate}/merge", {"master": case})
        posted(self.readers["supporter"].person, f"/cases/{case}/support", {})
        posted(self.readers["follower"].person, f"/nearby/{case}/following", {})
        # Progress makes messages and further entries in the timeline.
        self.district.handle("CGJ", case)
        dispatcher.case_when(case, "answered")
        orders = eventually(lambda: dispatcher.get(f"/cases/{case}/orders").json()["items"], bool)
        self.ids["order_id"] = [each["order_id"] for each in orders]

    def _plant_proceedings(self) -> None:
        """Take an application and mediate a dispute for one resident; the neighbour is the other party."""
        self._add_resident("applicant", HOME)
        applicant, said = self.id_of("applicant"), WORDS[MEDIATION].text
        application = {"item": "old-age", "applicant": applicant, "text": WORDS[APPLICATION].text}
        taken = posted(self.clerk, "/applications", application | {"household": HOME, "received": ["身份证"]})
        parties = [applicant, self.id_of("neighbour")]
        dispute = {
            "category": "0602",
            "text": said,
            "occurred_at": a_report()["occurred_at"],
            "parties": parties,
        }
        case = posted(self.clerk, "/disputes", dispute | {"household": HOME, "violence": False})["case_id"]
        clock.drain(self.district)
        consents = [{"person_id": each, "agrees": True} for each in parties]
        posted(self.clerk, f"/cases/{case}/mediation", {"parties": consents, "violence": False})
        posted(self.clerk, f"/cases/{case}/mediation/meetings", {"on": self.today, "text": said})
        posted(self.clerk, f"/cases/{case}/conclusion", {"finding": "agreed_orally", "text": AGREEMENT})
        self.ids["case_id"] += [taken["case_id"], case]
        self.application, self.dispute = taken["case_id"], case

    def _plant_facts(self) -> None:
        name, _, number = WORDS[CONTACT]
        facts = {"needs_power": True, "emergency_name": name, "emergency_phone": number}
        posted(self.clerk, f"/people/{self.id_of('reporter')}/facts", facts)

    def _plant_diary(self) -> None:
        worker, heard, errand = self.readers["worker"].person, WORDS[DIARY].text, WORDS[ERRAND]
        entry = {"household": HOME, "person_id": self.id_of("reporter"), "met": "spoke", "heard": heard}
        written = posted(worker, "/diary", entry | {"promise": heard, "promise_by": self.today})
        self.ids["entry_id"].append(written["entry_id"])
        update = {"kind": "move_out", "household": HOME, "person_id": self.id_of("reporter"), "note": heard}
        posted(worker, "/register-updates", {"details": update | {"on": self.today}})
        terms = {"about": errand.text, "scope": errand.text, "deputy": errand.name, "until": self.today}
        signed = {"household": HOME, "person_id": self.id_of("principal"), "signed": True}
        self.ids["commitment_id"].append(posted(worker, "/round/errands", terms | signed)["commitment_id"])

    def _plant_canvass(self) -> None:
        """Answer for the reporter in the diary's words, since the same people may read both."""
        terms = {"title": "取暖排查", "subject": "people", "questions": ["暖气正常"], "due_on": self.today}
        canvass = posted(self.clerk, "/canvasses", terms | {"people": {"place": HOME}})["canvass_id"]
        self.ids["canvass_id"].append(canvass)
        targets = self.clerk.get(f"/canvasses/{canvass}").json()["targets"]
        target = next(each for each in targets if each["person"]["person_id"] == self.id_of("reporter"))
        given = {"target_id": target["target_id"], "answer_id": str(uuid4()), "result": "passed"}
        posted(
            self.readers["worker"].person,
            f"/canvasses/{canvass}/answers",
            given | {"note": WORDS[DIARY].text},
        )

    def _plant_request_for_help(self) -> None:
        team = posted(self.clerk, "/volunteers/teams", {"name": f"服务队{uuid4().hex[:6]}"})["team_id"]
        self.ids["team_id"].append(team)
        for name in ("leader", "volunteer"):
            posted(self.readers[name].person, f"/volunteers/teams/{team}/members", {})
        posted(self.clerk, f"/volunteers/teams/{team}/leader", {"person_id": self.id_of("leader")})
        request = {"place": HOME, "about": WORDS[HELP].text, "on": self.today}
        self.task: str = posted(self.clerk, "/volunteers/tasks", request)["commitment_id"]
        self.ids["commitment_id"].append(self.task)
        posted(self.clerk, f"/volunteers/tasks/{self.task}/offer", {"team_id": team, "task": "帮老人换灯泡"})
        posted(self.readers["volunteer"].person, f"/volunteers/tasks/{self.task}/volunteers", {})
