"""Two HTTP requests that the benchmarks share: reporting a case, and handing in an order's result."""

from datetime import UTC, datetime
from typing import Any
from uuid import uuid4

from bench.participants import Participants
from demo.http_client import Client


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
