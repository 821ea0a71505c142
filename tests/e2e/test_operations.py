"""What the operations page learns from the running services."""

import pytest

from tests.e2e.conftest import District
from tests.e2e.district import a_report, eventually
from tests.e2e.planting import posted

pytestmark = pytest.mark.extended


def test_an_operator_sees_which_services_a_case_went_through(district: District) -> None:
    number = posted(district.person("resident"), "/cases", a_report())["number"]

    def list_receivers() -> set[str]:
        messages = district.person("operator").get(f"/operations/cases/{number}/messages").json()["items"]
        (reported,) = (each for each in messages if each["type"] == "intake.case.reported.v1")
        return {each["service"] for each in reported["received"] if each["state"] == "applied"}

    eventually(list_receivers, lambda services: services == {"dispatch", "governance", "notify"})
