"""The HTTP requests that take a case from report to archive."""

from datetime import UTC, datetime
from typing import Any
from uuid import uuid4

from demo.http_client import Client
from tools.bench.participants import Participants


def report(client: Client, participants: Participants, grid: str) -> dict[str, Any]:
    """Have the grid worker report a street lamp; return the receipt."""
    return client.post(
        "/api/v1/cases",
        {
            "grid": grid,
            "category": "0202",
            "text": f"路灯不亮, 夜间行走不便, 请尽快维修。{uuid4().hex[:12]}",
            "occurred_at": datetime.now(UTC).isoformat(),
            "channel": "app",
            "evidence": [participants.photos[grid]],
        },
        token=participants.workers[grid],
    )


def hand_in(client: Client, participants: Participants, order_id: str) -> dict[str, Any]:
    """Hand in the department's result; return the receipt that is needed to complete the order."""
    return client.post(
        f"/api/v1/department/orders/{order_id}/results",
        {
            "text": "已更换灯泡和镇流器, 路灯恢复正常。",
            "contact": {"at": datetime.now(UTC).isoformat(), "channel": "phone", "note": ""},
            "evidence": [participants.department_photo],
        },
        token=participants.department,
    )


def list_answered_cases(client: Client, participants: Participants, grid: str) -> list[dict[str, Any]]:
    """Return the cases that wait for a grid worker's check."""
    page = client.get(f"/api/v1/cases?state=answered&grid={grid}&limit=100", token=participants.workers[grid])
    return list(page["items"])


def check(client: Client, participants: Participants, case: dict[str, Any]) -> dict[str, Any]:
    """Have the grid worker confirm the result with a photo; return the receipt."""
    grid = case["grid"]
    body = {"evidence": [participants.photos_after[grid]]}
    return client.post(f"/api/v1/cases/{case['case_id']}/checks", body, token=participants.workers[grid])


def record_return_visit(client: Client, participants: Participants, case: dict[str, Any]) -> dict[str, Any]:
    """Have the clerk record that the reporter is satisfied; return the receipt."""
    return client.post(
        f"/api/v1/cases/{case['case_id']}/visits/satisfied",
        {"resolved": True, "score": 5, "channel": "phone"},
        token=participants.clerks[case["community"]],
    )


def archive(client: Client, participants: Participants, case: dict[str, Any]) -> dict[str, Any]:
    """Have the archivist archive a closed case; return the receipt."""
    return client.post(f"/api/v1/cases/{case['case_id']}/archive", {}, token=participants.archivist)
