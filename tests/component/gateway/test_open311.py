import dataclasses
import json
from datetime import datetime, timedelta
from typing import Any
from uuid import UUID
from xml.etree import ElementTree as ET

import pytest
from hypothesis import given
from hypothesis import strategies as st
from werkzeug.test import TestResponse

from chassis.rpc_client import RemoteRefusal
from contracts.intake.views.cases import PublishedCase, PublishedCases
from contracts.registry.views.people import CallerNoted
from contracts.registry.views.reference import CategoryView, GridFound, PlaceView
from contracts.vocabulary import Name
from gateway.app_services import app_services_of, install
from gateway.auth.limits import limiter
from gateway.auth.session_values import PROGRAM
from gateway.auth.sessions import Sessions
from gateway.caches.cached import Cached
from gateway.clock import SystemClock
from gateway.open311.rendering import encode
from gateway.tokens import build_program_account
from tests.component.gateway.cell import THEN, Cell, a_receipt, code_of
from tests.component.gateway.open311_examples import EXAMPLES, NUMBER, REPORT, V2, Example
from tests.support.named_places import PLACES as NAMED

CALLER = UUID("33333333-3333-5333-8333-333333333333")
LAMP = CategoryView(
    code="0202",
    parent="02",
    name_zh="路灯故障",
    name_en="street lamp",
    kind="C",
    department="CGJ",
    urgency="N",
    limit="3wd",
    small=False,
)
GROUP = CategoryView(
    code="02",
    parent=None,
    name_zh="市政部件",
    name_en="Municipal components",
    kind=None,
    department=None,
    urgency=None,
    limit=None,
    small=False,
)
CASE = PublishedCase(
    number=NUMBER,
    state="in_progress",
    open=True,
    category="0202",
    community="c01",
    grid="c01-g01",
    lead="CGJ",
    reported_at=THEN,
    updated_at=THEN,
    due_at=THEN + timedelta(days=3),
)


def a_place(code: str, tier: str, parent: str, name: str) -> PlaceView:
    return PlaceView(
        code=code,
        tier=tier,
        parent=parent,
        name_zh=name,
        name_en=code,
        fictional=True,
        valid_from=THEN.date(),
        valid_to=None,
        longitude_deg=113.57,
        latitude_deg=37.87,
    )


ASKED = ("service_request_id", "service_code", "start_date", "end_date", "status", "page", "page_size")
SAID = st.text() | st.sampled_from(
    ["0202", NUMBER, "open", "2026-03-02", "9999-12-31T23:59:59Z", "-1", "1e9"]
)
NAMES = {
    "c01": Name(zh="桥头社区", en="Qiaotou community"),
    "c01-g01": Name(zh="桥头第一网格", en="Qiaotou grid 1"),
    "02": Name(zh=GROUP.name_zh, en=GROUP.name_en),
    "0202": Name(zh=LAMP.name_zh, en=LAMP.name_en),
    "CGJ": Name(zh="城市管理局", en="Urban management"),
}
PLACES = {
    "community": (),
    "grid": (a_place("c01-g01", "grid", "c01", "桥头第一网格"),),
    "building": (
        a_place("c01-g01-b01", "building", "c01-g01", "桥头一区1号楼"),
        a_place("c01-g02-b11", "building", "c01-g02", "桥头一区11号楼"),
    ),
}


def change(cell: Cell, **services: Any) -> None:
    """Replace some of the objects that routes share."""
    install(cell.app, dataclasses.replace(app_services_of(cell.app), **services))


@pytest.fixture
def district(cell: Cell) -> Cell:
    """A gateway whose services know one lamp, one case and a few places."""
    registry = {
        "categories": (GROUP, LAMP),
        "places": lambda asked: PLACES.get(asked.query.tier, ()),
        "find_grid": lambda asked: GridFound(grid="c01-g01" if asked.query.points else None),
        "note_caller": CallerNoted(caller=CALLER, kept_until=THEN),
    }
    for method, answer in registry.items():
        cell.rpc.tell("registry", method, answer)
    change(cell, names=Cached(lambda: NAMES))
    known = lambda asked: PublishedCases(items=() if asked.query.case_ids else (CASE,))  # noqa: E731
    cell.rpc.tell("intake", "published_cases", known)
    cell.rpc.tell("intake", "report_case", a_receipt())
    cell.rpc.tell(
        "intake",
        "recognise_dangers",
        lambda asked: tuple(at for at, text in enumerate(asked.query.texts) if "着火" in text),
    )
    return cell


def a_key(cell: Cell, program: str = "city-app") -> str:
    sessions = Sessions(cell.session_rows, lifetime=timedelta(hours=1))
    return sessions.open(account=build_program_account(program), kind=PROGRAM)[0]


def send(cell: Cell, form: str = "json", **changes: Any) -> TestResponse:
    sent = {"api_key": a_key(cell), **REPORT, **changes}
    return cell.client.post(f"{V2}/requests.{form}", data={k: v for k, v in sent.items() if v is not None})


def get(cell: Cell, address: str, **asked: str) -> TestResponse:
    return cell.client.get(address, query_string=asked or None, headers={"Accept-Language": "en"})


def last(cell: Cell, method: str) -> Any:
    asked = next(each for each in reversed(cell.rpc.asked) if each.method == method)
    return asked.command or asked.query


def error_of(response: TestResponse) -> tuple[int, str]:
    (error,) = response.get_json()
    assert error["code"] == response.status_code
    return error["code"], error["description"]


def answered(cell: Cell, example: Example, form: str) -> TestResponse:
    address, _, wrong = example.address.partition("?")
    if example.method == "GET":
        response = get(cell, f"{address}.{form}")
    else:
        response = send(cell, form, **({"api_key": "qt_guessed"} if wrong else {}))
    assert response.status_code == example.status, response.data
    kind = {"json": "application/json", "xml": "text/xml"}[form]
    assert response.content_type == f"{kind}; charset=utf-8"
    return response


def as_in_xml(value: Any) -> str | None:
    return str(value).lower() if isinstance(value, bool) else None if value is None else str(value)


@pytest.mark.parametrize("example", EXAMPLES, ids=lambda example: example.name)
def test_an_answer_has_the_fields_the_nesting_and_the_types_of_the_standards_example(
    district: Cell, example: Example
) -> None:
    found: Any = answered(district, example, "json").get_json()
    root = ET.fromstring(answered(district, example, "xml").data)  # noqa: S314 - our own answer
    assert root.tag == example.path[0]
    item = root if len(example.path) == 1 else root.find("/".join(example.path[1:]))
    for name in example.path[1:]:
        found = found[0] if isinstance(found, list) else found[name]
    found = found[0] if isinstance(found, list) else found
    assert item is not None
    assert [*found] == [*example.fields] == [each.tag for each in item]
    for name, kind in example.fields.items():
        is_like_it = type(found[name]) is kind and found[name] != []
        assert is_like_it == (name not in example.deviations), (name, found[name])
        if not isinstance(found[name], list):
            assert item.findtext(name) == (as_in_xml(found[name]) or ""), name


def test_a_request_says_what_is_published_of_a_case_and_where_its_grid_is(district: Cell) -> None:
    (found,) = get(district, f"{V2}/requests/{NUMBER}.json").get_json()
    assert found["status_notes"] == "In progress"
    assert found["requested_datetime"] == "2026-03-02T19:30:00+08:00"
    assert found["service_notice"] == "To be handled by 2026-03-05 19:30"
    assert (found["lat"], found["long"]) == (37.87, 113.57)
    assert found["address"] == "Qiaotou grid 1, Qiaotou community"


def test_a_service_names_its_group_its_department_and_its_limit(district: Cell) -> None:
    (found,) = get(district, f"{V2}/services.json").get_json()
    assert found["description"] == "Handled within 3 working days by: Urban management"
    assert found["keywords"] == "路灯故障, street lamp, 市政部件, Municipal components"
    chinese = district.client.get(f"{V2}/services.json").get_json()
    assert chinese[0]["description"] == "由城市管理局在3个工作日内办理"


def test_requests_are_filtered_as_the_standard_says(district: Cell) -> None:
    asked = {"start_date": "2026-01-01T00:00:00Z", "end_date": "2026-02-01T00:00:00+08:00"}
    get(
        district,
        f"{V2}/requests.json",
        service_code="0202,0101",
        status="open",
        **asked,
        page="3",
        page_size="50",
    )
    query = last(district, "published_cases")
    assert (query.categories, query.open, query.offset, query.limit) == (("0202", "0101"), True, 100, 50)
    assert (query.since, query.until) == (
        datetime.fromisoformat("2026-01-01T00:00:00+00:00"),
        datetime.fromisoformat("2026-01-31T16:00:00+00:00"),
    )
    get(district, f"{V2}/requests.json", status="open,closed", start_date="", jurisdiction_id="city.gov")
    query = last(district, "published_cases")
    assert (query.open, query.until - query.since, query.limit) == (None, timedelta(days=90), 1000)
    assert abs(query.until - THEN) < timedelta(minutes=1)
    get(district, f"{V2}/requests.json", service_request_id=f"{NUMBER}, x", status="closed")
    assert last(district, "published_cases").numbers == (NUMBER, "x")


@pytest.mark.parametrize(
    ("address", "status", "says"),
    [
        (f"{V2}/requests.json?start_date=yesterday", 400, "2026-01-01T00:00:00Z"),
        (f"{V2}/requests.json?start_date=0001-01-01", 400, "2026-01-01T00:00:00Z"),
        (f"{V2}/requests.json?start_date=2026-01-01&end_date=2026-12-01", 400, "90 days"),
        (f"{V2}/requests.json?status=late", 400, "status"),
        (f"{V2}/services/02.json", 404, "service_code"),
        (f"{V2}/services/nothing.json", 404, "service_code"),
    ],
)
def test_a_question_that_makes_no_sense_is_answered_in_the_standards_form(
    district: Cell, address: str, status: int, says: str
) -> None:
    code, description = error_of(get(district, address))
    assert code == status
    assert says in description


def test_an_address_without_a_format_is_answered_in_xml(district: Cell) -> None:
    response = get(district, f"{V2}/services")
    assert response.status_code == 404
    assert ET.fromstring(response.data).findtext("error/code") == "404"  # noqa: S314 - our own answer


def test_what_does_not_exist_is_404(district: Cell) -> None:
    district.rpc.tell("intake", "published_cases", PublishedCases(items=()))
    assert get(district, f"{V2}/requests.json").get_json() == []
    for address in ("requests/1", "tokens/1"):
        assert error_of(get(district, f"{V2}/{address}.json"))[0] == 404


def test_a_program_can_try_again_when_a_service_is_away(district: Cell) -> None:
    district.rpc.is_away = True
    response = get(district, f"{V2}/services.json")
    assert error_of(response)[0] == 503
    assert response.headers["Retry-After"]


def test_a_report_becomes_a_case_with_somebody_to_call(district: Cell) -> None:
    assert send(district).get_json()[0]["service_request_id"] == NUMBER
    noted, command = last(district, "note_caller"), last(district, "report_case")
    assert (noted.phone, noted.name) == ("13900139000", "John Smith")
    assert (command.caller, command.anonymous, command.channel) == (CALLER, False, "hotline")
    assert (command.category, command.found_grid, command.address) == ("0202", "c01-g01", "桥头街 8 号")
    assert command.text.startswith(REPORT["description"])
    assert command.text.endswith("not checked: http://example.org/2002/1.jpg")


def test_a_report_without_a_phone_is_anonymous_and_one_without_words_says_its_category(
    district: Cell,
) -> None:
    send(district, phone=None, description=None, media_url=None)
    assert "note_caller" not in {each.method for each in district.rpc.asked}
    command = last(district, "report_case")
    assert (command.anonymous, command.text) == (True, "Open311: 路灯故障 street lamp")


def test_a_name_in_chinese_is_written_as_in_chinese(district: Cell) -> None:
    send(district, first_name="小明", last_name="王")
    assert last(district, "note_caller").name == "王小明"


def test_a_repeat_within_an_hour_makes_no_second_case(district: Cell) -> None:
    sent = []
    for changes in ({}, {}, {"description": "Another sinkhole is destroying the street"}):
        send(district, **changes)
        sent.append(last(district, "report_case"))
    assert sent[0] == sent[1]
    assert sent[0].command_id != sent[2].command_id
    # The hour changes between the report and its repeat.
    made = last(district, "report_case").case_id
    change(district, clock=SystemClock(lambda: THEN + timedelta(minutes=40)))
    district.rpc.asked.clear()
    district.rpc.tell("intake", "published_cases", PublishedCases(items=(CASE,)))
    again = send(district, description="Another sinkhole is destroying the street")
    assert again.get_json()[0]["service_request_id"] == NUMBER
    assert last(district, "published_cases").case_ids == (made,)
    assert "report_case" not in {each.method for each in district.rpc.asked}


@pytest.mark.parametrize(
    ("changes", "status", "says"),
    [
        ({"api_key": None}, 403, "api_key"),
        ({"service_code": None}, 400, "service_code"),
        ({"service_code": "0999"}, 404, "service_code"),
        ({"lat": None}, 400, "lat and long"),
        ({"lat": "nan"}, 400, "lat and long"),
        ({"lat": "91"}, 400, "lat and long"),
        ({"description": "x" * 4_950}, 400, "5,000 characters"),
    ],
)
def test_a_report_that_cannot_be_used_is_refused_before_anything_is_stored(
    district: Cell, changes: dict[str, Any], status: int, says: str
) -> None:
    sent = {"api_key": a_key(district), **REPORT, **changes}
    response = district.client.post(
        f"{V2}/requests.json",
        data={name: value for name, value in sent.items() if value is not None},
        headers={"Accept-Language": "en"},
    )
    code, description = error_of(response)
    assert code == status
    assert says in description
    assert not {"note_caller", "report_case"} & {each.method for each in district.rpc.asked}


def test_what_a_service_refuses_is_told_in_the_standards_form(district: Cell) -> None:
    refusal = RemoteRefusal("invalid", "", {"field": "phone", "reason": "not_a_phone"})
    district.rpc.tell("registry", "note_caller", refusal)
    assert error_of(send(district, phone="1")) == (
        400,
        "有些内容填写有误，请检查：手机号：应为手机号，或带区号的固定电话",
    )


@pytest.mark.parametrize(
    "fault",
    [
        {"lat": "north"},
        {"service_code": None},
        {"service_code": "9999"},
        {"phone": "1"},
        {"description": "长" * 6_000 + "家里着火了"},
    ],
)
def test_a_danger_is_taken_whatever_else_is_wrong(district: Cell, fault: dict[str, Any]) -> None:
    district.rpc.tell("registry", "note_caller", RemoteRefusal("invalid", "", {"field": "phone"}))
    sent = {"description": "家里着火了", "address_string": "粮站后面", "phone": None} | fault
    (made,) = send(district, **sent).get_json()
    assert "119" in made["service_notice"]
    command = last(district, "report_case")
    assert (command.text[-5:], command.address, bool(command.danger)) == ("家里着火了", "粮站后面", False)
    assert command.grid_code == (None if "lat" in fault else "c01-g01")


def test_an_address_leads_to_the_building_that_it_names(district: Cell) -> None:
    send(district, lat=None, long=None, address_string="桥头第一网格旁, 桥头一区 11号楼 门口")
    command = last(district, "report_case")
    assert (command.found_grid, command.point) == ("c01-g02", None)


def test_a_key_is_for_reports_alone_and_nobody_elses_token_is_a_key(district: Cell) -> None:
    assert code_of(district.get("/me", token=a_key(district))) == "unauthenticated"
    assert code_of(district.get("/me")) == "unauthenticated"
    assert send(district, api_key=district.token("hotline")).status_code == 403


@pytest.mark.parametrize("path", [f"requests/{NUMBER}.json", f"tokens/{NUMBER}.json", "requests.json"])
def test_a_program_reads_as_itself_only_with_its_key_in_the_header(district: Cell, path: str) -> None:
    def read_as(key: str) -> Any:
        assert district.client.get(f"{V2}/{path}", headers={"X-API-Key": key}).status_code == 200
        return next(
            each for each in reversed(district.rpc.asked) if each.method == "published_cases"
        ).context.principal

    program = read_as(a_key(district))
    assert (program.is_program, program.subject) == (True, build_program_account("city-app").account_id)
    assert read_as("") is None
    refused = district.client.get(f"{V2}/{path}", headers={"X-API-Key": district.token("hotline")})
    assert error_of(refused)[0] == 403


def test_a_program_that_reports_without_end_is_slowed_down(district: Cell) -> None:
    answers = [send(district, api_key="qt_guessed") for _ in range(121)]
    assert {each.status_code for each in answers[:-1]} == {403}
    assert error_of(answers[-1])[0] == 429


@given(
    asked=st.dictionaries(st.sampled_from(ASKED), SAID, max_size=3),
    sent=st.dictionaries(st.sampled_from([*REPORT, "address_id"]), SAID, max_size=3),
)
def test_whatever_a_program_sends_is_taken_or_refused_in_the_standards_form(
    district: Cell, asked: dict[str, str], sent: dict[str, str]
) -> None:
    limiter.reset()
    for response in (get(district, f"{V2}/requests.json", **asked), send(district, **sent)):
        assert response.status_code == 200 or error_of(response)[0] in (400, 404)


def test_text_stays_text_in_xml() -> None:
    written = "<b>&\x0b\ud83d 灯 😀"
    found = ET.fromstring(encode("errors", [{"description": written}], "xml"))  # noqa: S314 - our own answer
    assert found.findtext("error/description") == "<b>& 灯 😀"
    assert json.loads(encode("errors", [{"description": "<b>"}], "json")) == [{"description": "<b>"}]


def test_a_report_without_a_position_gets_the_place_that_its_words_name_as_a_mention(district: Cell) -> None:
    district.rpc.tell(
        "registry", "places", lambda asked: [each for each in NAMED if each.tier == asked.query.tier]
    )
    send(district, lat=None, long=None, address_string=None, description="桥头一区二栋路灯不亮")
    command = last(district, "report_case")
    assert (command.grid_code, command.mention.code) == (None, "g3")
