"""The residents of a running test cell, signed in by the codes that it sends them."""

import json
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from itertools import islice
from typing import Any

from contracts.registry.events import Tier
from demo.district.people import FEW, Home, iter_homes
from services.registry.places import reference_data
from tests.e2e import http_client
from tests.e2e.district import Person, eventually
from tests.e2e.phone import Handset


def seeded() -> Iterator[Home]:
    """The households that a test cell begins with."""
    places = [
        each
        for each in reference_data.read().places
        if each.tier is Tier.HOUSEHOLD and each.code.startswith(FEW)
    ]
    return iter_homes(places)


def owners_of_a_flat(grid: str) -> tuple[str, str]:
    """The phones of a couple of a grid who own their flat together."""
    for home in seeded():
        phones = {each.person.person_id: each.person.phone for each in home.residents}
        owners = [phones.get(each.person_id) for each in home.ownerships]
        if home.unit.place.startswith(grid) and len(owners) == 2 and all(owners):
            return owners[0], owners[1]
    raise AssertionError(f"no couple owns a flat in {grid}")


def heads_of(grid: str, *, at_most: int) -> list[str]:
    """The phones of so many heads of households of a grid, as the cell was seeded."""
    heads = (home.residents[0] for home in seeded())
    phones = (
        each.person.phone
        for each in heads
        if each.residence and each.residence.household.startswith(grid) and each.person.phone
    )
    return list(islice(phones, at_most))


def all_signed_in(district: Any, phones: list[str]) -> list[Person]:
    """Sign several residents in at the same time: each waits for a code."""
    with ThreadPoolExecutor(8) as threads:
        return list(threads.map(lambda phone: signed_in(district, phone), phones))


def signed_in(district: Any, phone: str) -> Person:
    """Sign a resident in as they would, once for the whole run: a phone gets ten codes a day."""
    if phone not in district._people:
        district._people[phone] = _by_code(district, phone)
    return district._people[phone]


def _by_code(district: Any, phone: str) -> Person:
    """Sign a resident in by the code that a test cell writes into a file."""
    base = f"{district.base}/api/v1/sessions"
    asked = http_client.post(f"{base}/codes", json={"phone": phone})
    assert asked.status_code == 202, asked.text
    request_id = asked.json()["request_id"]
    said = {"request_id": request_id, "code": code_of(district, request_id)}
    opened = http_client.post(f"{base}/residents", json=said)
    assert opened.status_code == 201, opened.text
    return Person(district.base, opened.json()["token"], district._document)


def sign_in_by_code(phone: Handset, district: Any, number: str) -> None:
    """Sign a resident in on a phone, as they do it themselves."""
    page = phone.open()
    page.fill("#phone", number)
    with page.expect_response("**/sessions/codes") as asked:
        page.press("#phone", "Enter")
    page.fill("#code", code_of(district, asked.value.json()["request_id"]))
    page.locator("button.main").click()
    page.get_by_role("navigation").wait_for()


def code_of(district: Any, request_id: str) -> str:
    def sent() -> list[str]:
        lines = (district.cell.run / "codes.jsonl").read_text().splitlines()
        return [said["code"] for said in map(json.loads, lines) if said["request_id"] == request_id]

    (code,) = eventually(sent, bool, 60)
    return str(code)
