"""A danger reaches the dispatchers once, however it comes to the hotline and whatever else is wrong."""

from collections.abc import Iterator
from datetime import UTC, datetime
from typing import Any
from uuid import uuid4

import pytest
import requests

from tests.e2e.conftest import District
from tests.e2e.district import CLERK
from tests.e2e.walking import Trail
from tools.bench.generated.tickets import make_workbook

FIRE, LAMP, HOME = "家里着火了，老人出不来", "楼道灯坏了", "四矿小区11号楼"


class Desks:
    """The hotline with one ticket, and the dispatcher with the dangers that a test has raised."""

    def __init__(self, district: District) -> None:
        self.hotline, self.dispatcher = district.person("hotline"), district.person("dispatcher")
        self.number = f"DH{uuid4().hex[:8].upper()}"
        self.address = f"{HOME} {'x'.join(self.number)}"
        self.earlier: set[str] = set()
        self.earlier = {each["case_id"] for each in self.dangers()}

    def dangers(self) -> list[dict[str, Any]]:
        listed = self.dispatcher.get("/desks/dangers").json()["items"]
        return [each for each in listed if each["case_id"] not in self.earlier]

    def hand_in(self, *changes: dict[str, str], **form: str) -> Any:
        rows = [
            {"工单编号": self.number, "诉求内容": LAMP, "事发地址": self.address} | each for each in changes
        ]
        file = make_workbook([list(rows[0]), *(list(each.values()) for each in rows)])
        answer = self.hotline.hand_in("/city-tickets/imports", file, **form)
        assert answer.ok, answer.text
        return answer.json()

    def tickets(self) -> list[dict[str, Any]]:
        listed = self.hotline.get("/city-tickets").json()["items"]
        return [each for each in listed if each["ticket"].startswith(self.number)]

    def check_raised_once(self, *rows: dict[str, str]) -> Any:
        assert len(self.hand_in(*rows, dry_run="true")["waiting_dangers"]) == 1
        assert self.dangers() == []
        report = self.hand_in(*rows)
        (danger,) = self.dangers()
        assert FIRE in danger["text"]
        assert ([each["case_id"] for each in report["dangers"]], report["faulty"]) == ([danger["case_id"]], 0)
        assert self.hand_in(*rows, dry_run="true")["waiting_dangers"] == []
        again = self.hand_in(*rows)
        assert (again["new"], again["dangers"], self.dangers()) == (0, [], [danger])
        return report


@pytest.fixture
def desks(district: District) -> Iterator[Desks]:
    made = Desks(district)
    yield made
    # Other tests work through the same desks.
    for case_id in {each["case_id"] for each in (*made.dangers(), *made.tickets())}:
        Trail(district).take(
            "dispatcher", case_id, "refusal", {"reason": "other_district", "channel": "hotline_12345"}
        )


@pytest.mark.parametrize(
    ("cells", "warnings"),
    [
        ({"事发地址": "粮站后面"}, set()),
        ({"办理期限": "2小时", "来电时间": "刚才", "联系电话": "139****0001"}, {"due", "reported"}),
        ({"工单编号": ""}, {"no_number"}),
        ({"工单编号": "2.02603E+17"}, {"number"}),
        ({"诉求内容": "如题", "标题": FIRE}, set()),
        ({"诉求内容": "", "坐席意见": FIRE}, {"no_text"}),
        ({"诉求内容": "如题", "来电人": FIRE}, set()),
        ({"诉求内容": f"{LAMP}。" * 900 + FIRE}, {"too_long"}),
    ],
)
def test_no_faulty_cell_holds_up_a_danger(desks: Desks, cells: dict[str, str], warnings: set[str]) -> None:
    report = desks.check_raised_once({"诉求内容": FIRE} | cells)
    assert {each["cause"] for each in report["warnings"]} == warnings
    assert (desks.dangers()[0]["grid"] == "unknown") == ("事发地址" in cells)


@pytest.mark.parametrize(
    ("cells", "is_same_case"),
    [
        ({"诉求内容": f"{LAMP}。市民再次来电：{FIRE}"}, True),
        ({"备注": FIRE, "办理期限": "立即"}, True),
        ({"诉求内容": FIRE}, True),
        ({"诉求内容": FIRE, "事发地址": "桥头一区2栋"}, False),
    ],
)
def test_a_danger_under_a_known_number_is_raised(
    desks: Desks, cells: dict[str, str], *, is_same_case: bool
) -> None:
    desks.hand_in({})
    desks.check_raised_once(cells)
    assert desks.tickets()[0]["danger"] is is_same_case


@pytest.mark.parametrize("secret", ["是", "否"])
def test_a_danger_in_a_confidential_or_withdrawn_ticket_is_reported_at_its_place(
    desks: Desks, district: District, secret: str
) -> None:
    desks.hand_in({"是否保密": secret})
    if secret == "否":
        Trail(district).take("hotline", desks.tickets()[0]["case_id"], "withdrawal")
    desks.check_raised_once({"备注": FIRE, "事发地址": ""})
    assert [(each["address"], each["withheld"]) for each in desks.dangers()] == [
        (desks.address, secret == "是")
    ]


def test_a_danger_in_a_repeated_row_goes_in_before_the_rows_above_it(desks: Desks) -> None:
    desks.check_raised_once({}, {"诉求内容": FIRE, "事发地址": ""})
    (danger,) = desks.dangers()
    assert danger["number"] < desks.tickets()[0]["number"]
    assert danger["address"] == desks.address


def test_a_danger_in_a_row_that_is_no_ticket_is_raised(desks: Desks) -> None:
    stray = {"工单编号": "", "诉求内容": "", "事发地址": "", "附言": f"{desks.address}，{FIRE}"}
    assert desks.check_raised_once({"附言": ""}, stray)["rows"] == 2


def test_a_row_that_gets_its_number_later_and_stands_twice_keeps_its_one_case(desks: Desks) -> None:
    desks.hand_in({"工单编号": "", "标题": FIRE})
    raised = desks.dangers()
    assert desks.hand_in({"标题": FIRE}, {"标题": FIRE})["dangers"] == []
    assert (desks.dangers(), desks.tickets()[0]["case_id"]) == (raised, raised[0]["case_id"])


@pytest.mark.parametrize("remarks", ["", FIRE])
def test_a_later_file_makes_a_ticket_confidential_for_good(desks: Desks, remarks: str) -> None:
    desks.hand_in({})
    assert [desks.hand_in({"是否匿名": each, "备注": remarks})["updated"] for each in "是是否"] == [1, 0, 0]
    assert desks.tickets()[0]["withheld"]


def test_the_dispatcher_sees_the_citys_latest_urgency(desks: Desks) -> None:
    assert [desks.hand_in({"紧急程度": each})["updated"] for each in ("一般", "一般", "特急", "")] == [
        0,
        0,
        1,
        0,
    ]
    (ticket,) = desks.tickets()
    assert desks.dispatcher.get(f"/cases/{ticket['case_id']}").json()["city_ticket"]["urgency"] == "特急"


@pytest.mark.parametrize("login", ["hotline", CLERK])
@pytest.mark.parametrize("place", ["", HOME])
def test_a_danger_in_an_answered_question_is_reported(
    desks: Desks, district: District, login: str, place: str
) -> None:
    desk = district.person(login)
    assert "case" not in desk.post("/questions", {"text": "几点开门", "answer": "燃气泄漏请打119"}).json()
    case = desk.post("/questions", {"text": f"{place}{FIRE}，该找谁", "answer": "请打119"}).json()["case"]
    assert [each["case_id"] for each in desks.dangers()] == [case["case_id"]]


def test_a_danger_that_a_program_cannot_place_gets_no_made_up_place(desks: Desks, district: District) -> None:
    report = {"address": "粮站后面", "channel": "hotline", "occurred_at": datetime.now(UTC).isoformat()}
    assert desks.hotline.post("/cases", report | {"text": FIRE}).status_code == 201
    form = {
        "api_key": district.issue_open311_key("city-app"),
        "description": FIRE,
        "address_string": "粮站后面",
    }
    for _ in range(2):
        assert requests.post(
            f"{district.base}/open311/v2/requests.json", form | {"phone": "1"}, timeout=60
        ).ok
    assert [(each["address"], each["grid"]) for each in desks.dangers()] == [("粮站后面", "unknown")] * 2
