"""What a canvass finds becomes a case, across all services."""

from uuid import uuid4

import pytest

from services.registry.demo import CLERK, HOME_GRID, WORKER
from tests.integration.loop import test_stopped_writes
from tests.integration.loop.test_stopped_writes import DISPATCHER, NEXT_WEEK

pytestmark = pytest.mark.extended
desk = test_stopped_writes.desk


def test_a_persons_failed_answer_is_one_confidential_case(desk):
    terms = {"title": "高龄老人取暖", "subject": "people", "questions": ["屋里够暖和"], "category": "0202"}
    terms |= {"places": [f"{HOME_GRID}-s11"], "people": {"min_age": 80}, "due_on": NEXT_WEEK}
    path = f"/canvasses/{desk.post(CLERK, '/canvasses', terms)['canvass_id']}"
    failure = {
        "target_id": desk.get(CLERK, path)["targets"][0]["target_id"],
        "result": "failed",
        "failed": [0],
    }
    for login in (CLERK, WORKER):
        desk.post(login, f"{path}/answers", failure | {"answer_id": str(uuid4())})
    (case,) = desk.post(DISPATCHER, "/cases/search", {"q": "屋里够暖和"})["items"]
    assert case["category"] == "0202"
    assert desk.get(DISPATCHER, f"/cases/{case['case_id']}")["confidential"]
