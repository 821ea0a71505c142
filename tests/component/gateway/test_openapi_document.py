import json
import re
from typing import Any

import pytest
from openapi_schema_validator import OAS31Validator, oas31_format_checker

from contracts.errors import CODES
from gateway import openapi
from gateway.openapi import describe_all_routes
from gateway.policy import POLICY
from tests.component.gateway.cell import Cell

# Answers to requests that no route takes, and a refusal of the bus.
SAID_ELSEWHERE = {"method_not_allowed", "unsigned_sender"}


@pytest.fixture
def document() -> dict[str, Any]:
    return describe_all_routes()


def operations(document: dict[str, Any]) -> dict[tuple[str, str], dict[str, Any]]:
    return {
        (method.upper(), path): operation
        for path, methods in document["paths"].items()
        for method, operation in methods.items()
        if method != "parameters"
    }


def test_the_file_is_current_and_is_served_to_anybody(cell: Cell) -> None:
    assert openapi.PATH.read_bytes() == cell.get("/openapi.json").data, "run: python -m gateway.openapi"


def test_every_route_is_described_with_its_session_and_its_problems(document: dict[str, Any]) -> None:
    described = operations(document)
    assert len(described) == len(POLICY)
    for (method, path), operation in described.items():
        where = f"{method} {path}"
        assert operation["summary"], where
        assert operation["operationId"], where
        unauthenticated = '"unauthenticated"' in json.dumps(operation["responses"])
        assert unauthenticated == bool(operation["security"]), where
        for status, response in operation["responses"].items():
            if int(status) >= 400 and "application/problem+json" in response["content"]:
                for code in response["content"]["application/problem+json"]["examples"]:
                    assert str(CODES[code].status) == status, where


def test_whatever_changes_something_names_its_key(document: dict[str, Any]) -> None:
    unkeyed = {
        ("POST", "/api/v1/sessions"),
        ("POST", "/api/v1/sessions/codes"),
        ("POST", "/api/v1/sessions/provider"),
        ("POST", "/api/v1/sessions/provider/accept"),
        ("POST", "/api/v1/sessions/residents"),
        ("POST", "/api/v1/sessions/window"),
        ("POST", "/api/v1/sessions/guests"),
        ("POST", "/api/v1/sessions/lookup"),
        ("POST", "/api/v1/sessions/current/private-matters"),
        ("POST", "/api/v1/sessions/wechat"),
        ("POST", "/api/v1/operations/test-messages"),
        ("POST", "/api/v1/people/{person_id}/window-codes"),
        ("POST", "/api/v1/sessions/residents/persons"),
        ("POST", "/api/v1/accounts/{account_id}/invitations"),
        ("POST", "/api/v1/elections/{election_id}/term/posts/{person_id}/invitations"),
        ("POST", "/api/v1/votes/{vote_id}/boxes/signing-list"),
        ("POST", "/api/v1/invitations/accept"),
        ("POST", "/api/v1/invitations/preview"),
        ("POST", "/api/v1/invitation-slips"),
        ("POST", "/api/v1/staff-lists"),
        ("POST", "/api/v1/me/password"),
        ("POST", "/api/v1/me/contacts/{channel}/link"),
        ("POST", "/api/v1/me/contacts/{channel}/accept"),
        ("POST", "/api/v1/second-factor"),
        ("POST", "/api/v1/second-factor/accept"),
        ("POST", "/api/v1/messages/{message_id}/read"),
        ("POST", "/api/v1/people/{person_id}/facts/reveal"),
        ("POST", "/api/v1/people/{person_id}/reveal"),
        ("POST", "/api/v1/people/{person_id}/data"),
        ("POST", "/api/v1/announcements/preview"),
        ("POST", "/api/v1/danger-rules/trial"),
        ("POST", "/api/v1/round/residents/search"),
        ("POST", "/api/v1/round/residents/{person_id}/phone"),
        ("POST", "/api/v1/people/callers"),
        ("POST", "/api/v1/people/search"),
        ("POST", "/api/v1/people/names"),
        ("POST", "/api/v1/residents/counts"),
        ("POST", "/api/v1/residents/list"),
        ("POST", "/api/v1/tasks/{task_id}/names"),
        ("POST", "/api/v1/rolls/{roll_id}/names"),
        ("POST", "/api/v1/homes/search"),
        ("POST", "/api/v1/electors/search"),
        ("POST", "/api/v1/elections/{election_id}/rulings/names"),
        ("POST", "/api/v1/elections/{election_id}/committee/{person_id}/invitations"),
        ("POST", "/api/v1/watches/{commitment_id}/contacts"),
        ("POST", "/api/v1/reference/places/search"),
        ("POST", "/api/v1/search"),
        ("POST", "/api/v1/cases/search"),
        ("POST", "/api/v1/department/orders/search"),
        ("POST", "/api/v1/me/deletion"),
        ("POST", "/api/v1/calls/search"),
        ("POST", "/api/v1/calls/progress"),
        ("POST", "/api/v1/sign-ins/search"),
        ("POST", "/api/v1/questions/search"),
        ("POST", "/api/v1/answers/search"),
        ("POST", "/api/v1/history/search"),
        ("POST", "/api/v1/decided-work/search"),
        ("POST", "/api/v1/topics/subjects/search"),
        ("POST", "/api/v1/city-tickets/results"),
        ("POST", "/api/v1/cases/nearby"),
        ("POST", "/api/v1/cases/table"),
        ("POST", "/api/v1/cases/table/rows"),
        ("POST", "/api/v1/desks/triage/search"),
        ("POST", "/api/v1/cases/{case_id}/contact"),
        ("POST", "/api/v1/cases/{case_id}/persons"),
        ("POST", "/api/v1/cases/{case_id}/danger/contact"),
        ("POST", "/api/v1/cases/{case_id}/question/contact"),
        ("POST", "/api/v1/cases/{case_id}/outcome/contact"),
        ("POST", "/api/v1/incidents/{incident_id}/roll-call/lookup"),
        ("POST", "/api/v1/cases/{case_id}/ticket/contact"),
        ("POST", "/api/v1/questions/{question_id}/contact"),
        ("POST", "/api/v1/department/orders/{order_id}/contact"),
        ("POST", "/api/v1/decision-rules/{code}/outcome"),
        # Nothing of a ballot is kept beside it, not even under which key it came.
        ("POST", "/api/v1/votes/{vote_id}/ballots"),
    }
    for (method, path), operation in operations(document).items():
        names = {each.get("name") for each in operation["parameters"]}
        assert ("Idempotency-Key" in names) == (method == "POST" and (method, path) not in unkeyed)


def test_every_body_has_an_example_and_the_example_is_taken(document: dict[str, Any]) -> None:
    """An example that the schema refuses would be refused by the cell as well."""
    without = []
    for (method, path), operation in operations(document).items():
        content = operation.get("requestBody", {}).get("content", {}).get("application/json")
        if content is None:
            continue
        schema = content["schema"]
        if "example" in content:
            validator = OAS31Validator(
                {**schema, "components": document["components"]}, format_checker=oas31_format_checker
            )
            assert [error.message for error in validator.iter_errors(content["example"])] == [], path
        elif schema != {"$ref": "#/components/schemas/Nothing"}:
            without.append(f"{method} {path}")
    assert without == []


def test_every_public_code_is_named_by_a_route_or_said_on_the_bus_alone(document: dict[str, Any]) -> None:
    named = set(re.findall(r"#/components/examples/(\w+)", json.dumps(document["paths"])))
    assert set(CODES) - named == SAID_ELSEWHERE


def test_no_two_operations_share_a_name(document: dict[str, Any]) -> None:
    names = [operation["operationId"] for operation in operations(document).values()]
    assert len(names) == len(set(names))
