"""What waits for each member of staff as a case goes round the loop, across the gateway and the services."""

from datetime import UTC, datetime

from services.registry.demo import CLERK, COMMITTEE, HOME_GRID, WORKER
from tests.integration.loop import test_stopped_writes
from tests.integration.loop.test_stopped_writes import DISPATCHER, OFFICER, get_order

desk = test_stopped_writes.desk
INSPECTOR, HOTLINE, ARCHIVIST, CITY_OFFICER = "inspector", "hotline", "archivist", "officer-cgj"
STAFF = (
    DISPATCHER,
    INSPECTOR,
    HOTLINE,
    ARCHIVIST,
    CLERK,
    COMMITTEE,
    WORKER,
    OFFICER,
    CITY_OFFICER,
    "operator",
)


def list_todos(desk, login):
    page = desk.get(login, "/desks/todos?limit=100")
    assert page["missing"] == []
    assert sum(each["waiting"] for each in page["counts"]) == len(page["items"])
    assert sum(each["late"] for each in page["counts"]) == sum(each["late"] for each in page["items"])
    assert desk.get(login, "/desks/todos?limit=0")["counts"] == page["counts"]
    return page["items"]


def find(desk, login, path):
    found = [each for each in list_todos(desk, login) if path.endswith(f"/{each['key']}")]
    assert len(found) <= 1
    return found[0] if found else None


def owners(desk, path):
    """Return the kind under which a matter waits, for everybody who has it."""
    return {login: todo["kind"] for login in STAFF if (todo := find(desk, login, path))}


def report(desk, text="南门的路灯不亮了。", login=HOTLINE, **more):
    body = {
        "text": text,
        "grid": HOME_GRID,
        "occurred_at": datetime.now(UTC).isoformat(),
        "channel": "hotline",
    }
    return f"/cases/{desk.post(login, '/cases', body | more)['case_id']}"


def dispatch(desk, case=None):
    case = case or report(desk)
    desk.post(DISPATCHER, f"{case}/classification", {"category": "0202"})
    return case, f"/orders/{get_order(desk, case)['order_id']}"


def test_a_report_waits_for_the_dispatcher_and_then_for_its_department(desk):
    case = report(desk)
    assert owners(desk, case) == {DISPATCHER: "triage"}
    assert find(desk, DISPATCHER, case)["title"] == "南门的路灯不亮了。"
    _, order = dispatch(desk, case)
    assert owners(desk, case) == {CITY_OFFICER: "order"}
    assert order.endswith(find(desk, CITY_OFFICER, case)["order_id"])


def test_a_returned_order_waits_for_the_dispatcher_with_a_time_limit(desk):
    case, order = dispatch(desk)
    desk.post(
        CITY_OFFICER,
        f"/department{order}/return",
        {"text": "不属我局职责。", "legal_basis": "职责清单第三条"},
    )
    assert owners(desk, case) == {DISPATCHER: "redirect"}
    todo = find(desk, DISPATCHER, case)
    assert (f"/orders/{todo['order_id']}", todo["state"], "due_at" in todo) == (order, "returned", True)
    desk.post(DISPATCHER, f"{order}/redirection", {"department": "MZJ"})
    assert owners(desk, case) == {OFFICER: "order"}


def test_pages_follow_each_other_in_the_order_of_the_whole_list(desk):
    for _ in range(3):
        report(desk)
    whole, paged, cursor = list_todos(desk, DISPATCHER), [], ""
    while cursor is not None:
        page = desk.get(DISPATCHER, f"/desks/todos?limit=2{cursor and f'&cursor={cursor}'}")
        paged, cursor = paged + page["items"], page["next_cursor"]
    assert paged == whole
