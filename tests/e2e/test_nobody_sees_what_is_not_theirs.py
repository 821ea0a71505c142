"""Every address that only reads, asked by every role about things of another community and department."""

import re
from itertools import chain
from uuid import uuid4

import pytest

from gateway.openapi import describe_all_routes
from tests.e2e.conftest import District
from tests.e2e.district import a_report, a_word, eventually
from tests.e2e.neighbours import seeded

pytestmark = pytest.mark.slow

THEIRS = "c02-g01"
WORDS = f"楼道的消防栓没有水, 记号 {a_word()}。"
NOTE = f"住户希望傍晚来, 记号 {a_word()}。"
# Who may see everything of the district, and who sees nothing of this community and its departments.
SEES_ALL = ("dispatcher", "inspector", "archivist")
OUTSIDERS = ("resident", "worker-c01-g01", "clerk-c01", "committee-c01", "officer-sfj", "operator")
PAGE = {"limit": 100}
HOME = f"{THEIRS}-s01-d5-h501"
QUERY = {
    "/figures/bulletin": {"since": "2026-01-01", "until": "2026-02-01"},
    "/figures/own": {"since": "2026-01-01", "until": "2026-02-01"},
    "/figures/bulletin.docx": {"since": "2026-01-01", "until": "2026-02-01"},
    "/figures/bulletin.xlsx": {"since": "2026-01-01", "until": "2026-02-01"},
    "/figures/procedures": {"since": "2026-01-01", "until": "2026-02-01"},
    "/hot-places": {"since": "2012-01-01", "until": "2100-01-01"},
    "/hot-places/cases": {"place": "c02", "since": "2012-01-01", "until": "2100-01-01"},
    "/homes": {"place": THEIRS},
    "/people": {"place": THEIRS},
    "/units": {"place": THEIRS},
    "/homes/details": {"place": HOME},
    "/homes/history": {"place": HOME},
    "/topics/raised": {"community": "c02"},
}
# Not about a thing of somebody: the value has only to be possible.
GIVEN = {
    "category": "0202",
    "code": "c02",
    "kind": "persons",
    "name": "late",
    "page": "disk-full",
    "table": "places",
    "year": "2026",
    "token": "none",
}


def addresses() -> list[str]:
    """Return the path of every route that reads, without the wait for changes and the API's own document."""
    paths = describe_all_routes()["paths"]
    reading = (path.removeprefix("/api/v1") for path, operations in paths.items() if "get" in operations)
    return [path for path in reading if path not in ("/changes", "/openapi.json")]


@pytest.fixture(scope="module")
def theirs(district: District) -> dict[str, str]:
    """The ids of things of another community, by the names that they have in addresses."""
    worker, clerk = district.person(f"worker-{THEIRS}"), district.person("clerk-c02")
    photo = worker.photo()
    case = worker.post("/cases", a_report(grid=THEIRS, text=WORDS, evidence=[photo])).json()
    [order] = eventually(
        lambda: district.person("dispatcher").get(f"/cases/{case['case_id']}/orders").json()["items"], bool
    )
    noted = clerk.post(f"/cases/{case['case_id']}/notes", {"text": NOTE})
    assert noted.ok, noted.text
    [somebody, *_] = clerk.get("/people", place=THEIRS).json()["items"]
    home, today = HOME, worker.get("/round").json()["today"]
    assert worker.post("/diary", {"household": home, "heard": NOTE, "promise": NOTE, "promise_by": today}).ok
    assert worker.post("/volunteers/tasks", {"place": home, "about": NOTE, "on": today}).ok
    return GIVEN | {
        "household": home,
        "case_id": case["case_id"],
        "number": case["number"],
        "order_id": order["order_id"],
        "media_id": photo,
        "person_id": somebody["person_id"],
        "account_id": worker.get("/me").json()["account"]["account_id"],
    }


def secrets() -> re.Pattern[str]:
    """Match the phone or the identity number of anybody whom the cell began with."""
    people = chain.from_iterable(home.residents for home in seeded())
    known = {text for each in people for text in (each.person.phone, each.person.id_number) if text}
    assert len(known) > 100
    return re.compile("|".join(map(re.escape, sorted(known))))


@pytest.mark.parametrize("login", [*SEES_ALL, *OUTSIDERS])
def test_reading_tells_nobody_more_than_is_theirs(
    district: District, theirs: dict[str, str], login: str
) -> None:
    who, hidden = district.person(login), secrets()
    told_a_number, told_of_others, failed, answered = [], [], [], 0
    for path in addresses():
        # An object that is not there is as foreign as one of others.
        asked = re.sub(r"\{(\w+)\}", lambda found: theirs.get(found[1]) or str(uuid4()), path)
        answer = who.get(asked, **QUERY.get(path, {} if "{" in path else PAGE))
        if answer.status_code == 400:
            answer = who.get(asked, **QUERY.get(path, {}))
        answered += answer.ok
        if answer.status_code >= 500:
            failed.append(path)
        if hidden.search(answer.text):
            told_a_number.append(path)
        if WORDS in answer.text or NOTE in answer.text:
            told_of_others.append(path)
    for q in (WORDS, NOTE, theirs["number"], "1号楼"):
        answer = who.post("/search", {"q": q, "community": "c02"})
        assert answer.status_code in {200, 403}, answer.text
        assert not hidden.search(answer.text)
        if WORDS in answer.text or NOTE in answer.text:
            told_of_others.append("/search")
    assert (failed, told_a_number) == ([], [])
    assert answered > 20
    if login in SEES_ALL:
        assert "/cases/{case_id}" in told_of_others, "what is searched for is found where it is told"
    else:
        assert told_of_others == []
