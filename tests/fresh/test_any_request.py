"""Requests that Schemathesis makes up. They spoil the cell: its reference data, and the tries of a login."""

import re
from collections.abc import Iterator
from typing import Any

import pytest
import schemathesis
from hypothesis import HealthCheck, Phase, given, settings
from schemathesis import GenerationMode

from contracts.vocabulary import Role
from gateway.openapi import describe_all_routes
from gateway.policy import POLICY
from tests.e2e.conftest import District
from tests.support.cells import own_cell, start

pytestmark = [pytest.mark.extended, pytest.mark.timeout(900)]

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


@pytest.fixture(scope="module")
def district(tmp_path_factory: pytest.TempPathFactory) -> Iterator[District]:
    with own_cell("requests") as cell:
        start(cell, mode="demo")
        made = District(cell, tmp_path_factory.mktemp("photos"))
        for login in LOGINS.values():
            made.person(login)
        yield made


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
