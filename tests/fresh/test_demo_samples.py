"""A new demo takes all its sample data, and then requests that Schemathesis makes up from the document.

Those come last, as they may change reference data and use up the tries of a login.
"""

import re
from collections.abc import Iterator
from contextlib import closing
from typing import Any

import pytest
import schemathesis
from hypothesis import HealthCheck, Phase, given, settings
from schemathesis import GenerationMode

from contracts.vocabulary import Role
from demo import first_cases, present
from demo.plans.history import plan_history
from demo.plans.moments import Moments
from demo.plans.sample_case import Turn
from demo.users import API, Users
from gateway.openapi import describe_all_routes
from gateway.policy import POLICY
from ops.runtime.first_cases import request
from services.registry.demo import RESIDENT, WORKER
from services.registry.places.reference_data import ReferenceData
from tests.e2e.conftest import District
from tests.support.cells import own_cell, start

pytestmark = [pytest.mark.extended, pytest.mark.timeout(900)]

LISTS = {
    RESIDENT: ("/cases", "/me/votes", "/announcements/public", "/incidents/public"),
    WORKER: ("/desks/checks", "/round/errands"),
    "inspector": ("/recurring-problems",),
    "operator": ("/history/imports",),
}
LOGINS = {
    Role.RESIDENT: "resident",
    Role.GRID_WORKER: "worker-c01-g01",
    Role.CLERK: "clerk-c01",
    Role.HOTLINE: "hotline",
    Role.COMMITTEE: "committee-c01",
    Role.DISPATCHER: "dispatcher",
    Role.DEPARTMENT: "officer-cgj",
    Role.ARCHIVIST: "archivist",
    Role.INSPECTOR: "inspector",
    Role.OPERATOR: "operator",
}
# These would end the session with which the next request is sent, wait for changes, or take raw bytes.
LEFT_OUT = re.compile(r"/me/(sessions|password)|/sessions/current|/changes$|/uploads")
EXAMPLES = 2
SERVER_FAULT = 500


def plan_few(moments: Moments, data: ReferenceData) -> Iterator[Turn]:
    """Yield one drawn case of each procedure and reporter, which saves most of the time."""
    first: dict[object, str] = {}
    for turn in plan_history(moments, data):
        case = turn.case
        kind = (case.matter.traits.procedure, case.matter.visible, case.reporter, turn.steps == ("spot",))
        if first.setdefault(kind, case.key) == case.key:
            yield turn


@pytest.fixture(scope="module")
def district(tmp_path_factory: pytest.TempPathFactory) -> Iterator[District]:
    with own_cell("samples") as cell:
        start(cell, mode="demo")
        made = District(cell, tmp_path_factory.mktemp("photos"))
        for login in LOGINS.values():
            made.person(login)
        yield made


def test_every_sample_is_accepted_and_the_first_screens_have_something(
    district: District, monkeypatch: pytest.MonkeyPatch
) -> None:
    """`up` only warns about a sample that is refused."""
    monkeypatch.setattr(first_cases, "plan_history", plan_few)
    request(district.cell)
    first_cases.main(district.cell.folder)
    present.main(district.cell.folder)
    with closing(Users(*district.cell.gateway, departments={}, retry_for_s=60)) as users:

        def read(login: str, path: str) -> list[dict[str, object]]:
            return list(users.client.get(API + path, token=users.token(login))["items"])

        assert [path for login, paths in LISTS.items() for path in paths if not read(login, path)] == []
        assert not any(each["provisional"] for each in read("dispatcher", "/cases?limit=100"))
        assert read("hotline", "/desks/todos")
        departments = read("officer-skwy", "/reference/departments")
        assert [each["code"] for each in departments if each.get("is_local")] == ["SKWY"]
        assert users.client.get(f"{API}/setup", token=users.token("operator"))["ticked"]


def operations() -> Iterator[tuple[Any, str | None]]:
    """Each operation of the document, with the login of somebody who may use it."""
    accesses = {
        (method, re.sub(r"<(?:[^:>]*:)?(\w+)>", r"{\1}", route)): access
        for (method, route), access in POLICY.items()
    }
    schema = schemathesis.openapi.from_dict(describe_all_routes())
    for found in schema.get_all_operations():
        operation = found.ok()
        if LEFT_OUT.search(operation.path):
            continue
        access = accesses[operation.method.upper(), operation.path]
        login = next(login for role, login in LOGINS.items() if access.allows(frozenset({role})))
        yield operation, login if access.signed_in else None


@pytest.mark.parametrize("mode", list(GenerationMode), ids=str)
def test_no_request_that_the_document_leads_to_ends_in_a_fault(district: District, mode: Any) -> None:
    faults, answered = [], 0

    def ask(operation: Any, login: str | None) -> None:
        headers = {"Authorization": f"Bearer {district.person(login).token}"} if login else {}

        @settings(
            max_examples=EXAMPLES,
            phases=[Phase.generate],
            derandomize=True,
            database=None,
            deadline=None,
            suppress_health_check=list(HealthCheck),
        )
        @given(case=operation.as_strategy(mode))
        def send(case: Any) -> None:
            nonlocal answered
            answer = case.call(base_url=district.base, headers=headers, timeout=60)
            answered += 1
            if answer.status_code >= SERVER_FAULT:
                faults.append((answer.status_code, answer.text[:300], case.as_curl_command()[:600]))

        send()

    for operation, login in operations():
        ask(operation, login)
    assert answered > EXAMPLES * 100
    assert faults == []
