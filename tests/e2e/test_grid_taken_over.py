"""A grid worker leaves with a check still open, and a colleague from another grid does it on the same day."""

import time
from typing import Any
from uuid import uuid4

import requests

from tests.e2e import http_client
from tests.e2e.conftest import District
from tests.e2e.district import Document, Person, a_report, eventually

LEFT, OWN = "c01-g07", "c01-g06"
PASSWORD = "a sentence that nobody guesses"


def a_worker(district: District, grid: str) -> tuple[str, Person]:
    """Invite a grid worker who sets a password; return the account's id and the person, signed in."""
    login = f"worker.{uuid4().hex[:8]}"
    appointment = {"roles": ["grid_worker"], "community": "c01", "grid": grid}
    body = {"login": login, "display_name": "网格员", "appointments": [appointment]}
    invited = district.person("operator").post("/accounts", body).json()
    token = invited["invitation"]["link"].partition("#")[2]
    base = f"{district.base}/api/v1"
    accepted = http_client.post(f"{base}/invitations/accept", json={"token": token, "password": PASSWORD})
    assert accepted.status_code == 200, accepted.text
    opened = http_client.post(f"{base}/sessions", json={"login": login, "password": PASSWORD}).json()
    return invited["account"]["account_id"], Person(district.base, opened["token"], Document())


def ids(answer: requests.Response) -> list[Any]:
    return [each["case_id"] for each in answer.json()["items"]]


def test_a_successor_checks_in_the_grid_taken_over_and_in_their_own(district: District) -> None:
    leaver_id, _ = a_worker(district, LEFT)
    successor_id, successor = a_worker(district, OWN)
    reports = [a_report(grid=grid) for grid in (LEFT, OWN)]
    cases = [district.person("resident").post("/cases", each).json()["case_id"] for each in reports]
    for case_id in cases:
        district.handle("CGJ", case_id)
        district.person("dispatcher").case_when(case_id, "answered")
    assert cases[0] not in ids(successor.get("/desks/checks", limit="100"))

    operator = district.person("operator")
    closed = operator.post(f"/accounts/{leaver_id}/close", {"successor": successor_id, "appoint": True})
    assert closed.status_code == 200, closed.text
    # Each process of the gateway knows a session for up to two seconds.
    account = eventually(
        lambda: successor.get("/me").json()["account"], lambda found: bool(found["further_grids"])
    )
    assert (account["grid"], account["further_grids"]) == (OWN, [LEFT])
    time.sleep(2)
    assert set(cases) <= set(ids(successor.get("/desks/checks", limit="100")))
    for case_id in cases:
        checked = successor.post(f"/cases/{case_id}/checks", {"evidence": [successor.photo()]})
        assert checked.status_code == 200, checked.text
