"""The district changes its own reference data, each change from a day on."""

import re
import time
from collections.abc import Callable
from datetime import UTC, date, datetime, timedelta
from typing import Any
from uuid import uuid4

import msgspec
import pytest

from chassis.context import Context
from chassis.data.clock import set_offset
from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.processing.commands import Request
from chassis.refusal import Refusal
from contracts.details import format_detail
from contracts.registry.commands.reference import (
    DefineCategory,
    DefineDepartment,
    DefinePlace,
    LoadReference,
    LoadYear,
    PublishYear,
    SetWorkingHours,
)
from contracts.registry.events import Tier
from contracts.registry.queries.people import GetCommunity
from contracts.registry.queries.reference import (
    CheckYear,
    ExportReference,
    GetCalendarYear,
    ListCategories,
    ListPlaces,
    ListReferenceChanges,
)
from contracts.registry.views.reference import CalendarView, EarlierName, ReferenceChanges, ReferenceKind
from contracts.vocabulary import Kind, Role, Urgency
from services.registry import seed
from services.registry.places.calendar.queries import get_calendar_year
from services.registry.places.organisation import queries as organisation
from services.registry.places.organisation.repository import list_all_categories
from services.registry.places.reference import handlers, queries
from services.registry.places.reference.tables import format_csv
from services.registry.service import COMMANDS
from tests.support.messages import a_command, data_of, rows, sent

OPERATOR = Principal(subject=str(uuid4()), roles=frozenset({Role.OPERATOR}))
DAY = timedelta(days=1)
TODAY = date(2026, 3, 2)


@pytest.fixture
def district(founded: Database) -> Database:
    """Give a registry with the reference data of the repository, on a certain day."""
    be_on(founded, TODAY)
    return founded


def start(database: Database) -> None:
    """Load the reference data as each start of a cell does."""
    with database.engine.begin() as connection:
        set_offset(connection, timedelta(0), mode="test")
    seed.seed(database, mode="production")
    be_on(database, TODAY)


def be_on(database: Database, day: date) -> None:
    """Set the cell clock to the morning of a day."""
    morning = datetime(day.year, day.month, day.day, 1, tzinfo=UTC)
    with database.engine.begin() as connection:
        set_offset(connection, morning - datetime.now(UTC), mode="test")


def change(database: Database, asked: Any, principal: Principal = OPERATOR) -> Any:
    """Carry out a command; return its receipt, or raise its refusal."""
    context = Context(principal=principal, correlation_id="t")
    (outcome,) = COMMANDS.run(database, [Request(asked.command_id, asked, context)])
    if isinstance(outcome, Refusal):
        raise outcome
    return msgspec.json.decode(outcome, type=type(asked).answer_type())


def told_since(database: Database, number: int) -> list[tuple[str, str]]:
    return [(event.type.split(".")[1], event.subject) for event in sent(database)[number:]]


def names(database: Database) -> dict[str, str]:
    return {each.code: each.name_zh for each in organisation.list_categories(database, ListCategories())}


def test_a_renamed_category_has_its_new_name_from_the_day_on_and_the_old_one_stays_on_record(
    district: Database,
) -> None:
    before = len(sent(district))
    command = DefineCategory(command_id=uuid4(), code="0101", on=TODAY + DAY, name_zh="垃圾暴露")
    receipt = change(district, command)
    assert (receipt.on, receipt.version, receipt.by) == (TODAY + DAY, None, OPERATOR.subject)
    assert [msgspec.to_builtins(each) for each in receipt.fields] == [
        {"field": "name_zh", "before": "暴露垃圾渣土", "after": "垃圾暴露"}
    ]
    assert handlers.apply_due(district) == 0
    assert names(district)["0101"] == "暴露垃圾渣土"
    be_on(district, TODAY + DAY)
    assert (handlers.apply_due(district), handlers.apply_due(district)) == (1, 0)
    assert names(district)["0101"] == "垃圾暴露"
    (event,) = sent(district)[before:]
    assert data_of(event)["name_zh"] == "垃圾暴露"
    # The department's task has not changed, so it has been the same since the beginning.
    assert data_of(event)["valid_from"] == "2012-06-01"
    (renamed,) = [
        each for each in organisation.list_categories(district, ListCategories()) if each.earlier_names
    ]
    (earlier,) = renamed.earlier_names
    assert isinstance(earlier, EarlierName)
    assert (renamed.code, earlier.name_zh, earlier.until) == ("0101", "暴露垃圾渣土", TODAY + DAY)


def test_a_start_does_not_take_back_what_the_district_has_changed(district: Database) -> None:
    change(district, DefineCategory(command_id=uuid4(), code="0101", on=TODAY, name_zh="垃圾暴露"))
    before = len(sent(district))
    start(district)
    assert names(district)["0101"] == "垃圾暴露"
    assert len(sent(district)) == before


def test_a_new_responsible_department_is_told_with_the_day_from_which_it_counts(district: Database) -> None:
    change(district, DefineCategory(command_id=uuid4(), code="0101", on=TODAY, department="ZJJ"))
    data = data_of(sent(district)[-1])
    assert (data["department"], data["valid_from"]) == ("ZJJ", TODAY.isoformat())


def test_a_closed_category_keeps_its_name_and_can_be_opened_again(district: Database) -> None:
    change(district, DefineCategory(command_id=uuid4(), code="0101", on=TODAY, closed=True))
    assert data_of(sent(district)[-1])["valid_to"] == TODAY.isoformat()
    (closed,) = [each for each in organisation.list_categories(district, ListCategories()) if each.valid_to]
    assert (closed.code, closed.name_zh) == ("0101", "暴露垃圾渣土")
    be_on(district, TODAY + DAY)
    change(district, DefineCategory(command_id=uuid4(), code="0101", on=TODAY + DAY, closed=False))
    assert data_of(sent(district)[-1])["valid_to"] is None
    assert not any(each.valid_to for each in organisation.list_categories(district, ListCategories()))


def test_a_new_category_and_its_first_level_can_begin_on_the_same_day(district: Database) -> None:
    first = DefineCategory(command_id=uuid4(), code="77", on=TODAY + DAY, name_zh="低空", name_en="drones")
    second = DefineCategory(
        command_id=uuid4(),
        code="7701",
        on=TODAY + DAY,
        name_zh="无人机扰民",
        name_en="drone noise",
        kind=Kind.EVENT,
        department="CGJ",
        urgency=Urgency.NORMAL,
        limit="3wd",
    )
    with pytest.raises(Refusal) as refusal:
        change(district, second)
    assert (refusal.value.code, refusal.value.fields["item"]) == ("unfit_reference", "7701")
    # In one batch, the second command sees the first.
    batch = [a_command(each, OPERATOR) for each in (first, second)]
    assert all(b'"result"' in body for body in COMMANDS.process(district, batch))
    be_on(district, TODAY + DAY)
    assert handlers.apply_due(district) == 2
    assert names(district)["7701"] == "无人机扰民"


def test_a_new_community_has_its_bodies_and_a_grid(district: Database) -> None:
    community = DefinePlace(
        command_id=uuid4(),
        code="c99",
        on=TODAY,
        tier=Tier.COMMUNITY,
        parent="140303",
        name_zh="新社区",
        name_en="New community",
    )
    grid = msgspec.structs.replace(
        community, command_id=uuid4(), code="c99-g01", tier=Tier.GRID, parent="c99", name_zh="第一网格"
    )
    before = len(sent(district))
    for asked in (community, grid):
        assert change(district, asked).version
    assert told_since(district, before) == [("place", "place:c99"), ("place", "place:c99-g01")]
    assert len(organisation.get_community(district, GetCommunity(code="c99")).bodies) == 3
    found = organisation.list_places(district, ListPlaces(parent="c99"))
    assert [each.name_zh for each in found] == ["第一网格"]


def test_the_buildings_of_a_closed_grid_belong_to_its_successor(district: Database) -> None:
    closing = DefinePlace(command_id=uuid4(), code="c02-g01", on=TODAY, closed=True)
    with pytest.raises(Refusal) as refusal:
        change(district, closing)
    assert refusal.value.code == "unfit_reference"
    grids = ("c02-g01", "c02-g02")
    buildings = sum(len(organisation.list_places(district, ListPlaces(parent=each))) for each in grids)
    moved = msgspec.structs.replace(closing, command_id=uuid4(), successor="c02-g02")
    change(district, moved)
    grids = [each.code for each in organisation.list_places(district, ListPlaces(parent="c02"))]
    assert "c02-g01" not in grids
    assert "c02-g01" in [each.code for each in organisation.list_places(district, ListPlaces(ended=True))]
    assert len(organisation.list_places(district, ListPlaces(parent="c02-g02"))) == buildings
    assert "c02-g01" in [each.code for each in organisation.list_places(district, ListPlaces(on=TODAY - DAY))]


def test_a_renamed_department_keeps_its_former_name_and_only_the_command_line_adds_one(
    district: Database,
) -> None:
    change(district, DefineDepartment(command_id=uuid4(), code="YJJ", on=TODAY, name_zh="应急局"))
    data = data_of(sent(district)[-1])
    assert (data["name_zh"], data["former"]) == ("应急局", "安监局 AJJ (to 2019), 应急管理局")
    with pytest.raises(Refusal) as refusal:
        change(district, DefineDepartment(command_id=uuid4(), code="NEW", on=TODAY, name_zh="新"))
    assert refusal.value.code == "unknown_department"


def test_working_hours_change_on_a_day_and_are_told(district: Database) -> None:
    summer = "08:30-12:00,14:30-18:00"
    change(district, SetWorkingHours(command_id=uuid4(), on=TODAY + DAY, hours=summer))
    assert get_calendar_year(district, GetCalendarYear(year=2026)).working_hours == "08:30-12:00,14:00-18:00"
    be_on(district, TODAY + DAY)
    handlers.apply_due(district)
    assert get_calendar_year(district, GetCalendarYear(year=2026)).working_hours == summer
    assert data_of(sent(district)[-1]) == {"hours": summer}


def test_a_calendar_year_is_published_from_the_notice(district: Database) -> None:
    days = {"holidays": (date(2027, 2, 8),), "working_weekends": (date(2027, 2, 20),)}
    view = change(district, PublishYear(command_id=uuid4(), year=2027, **days))
    assert isinstance(view, CalendarView)
    assert (view.provisional, view.working_days) == (False, 261)
    with pytest.raises(Refusal) as refusal:
        change(
            district,
            PublishYear(command_id=uuid4(), year=2027, holidays=(date(2027, 2, 7),), working_weekends=()),
        )
    assert refusal.value.fields["field"] == "holidays"


def load(database: Database, text: str, *, on: date | None = None) -> Any:
    return change(database, LoadReference(command_id=uuid4(), content=text.encode(), on=on))


def check(database: Database, content: bytes) -> ReferenceChanges:
    with database.transaction(Context(principal=OPERATOR, correlation_id="t")) as uow:
        return handlers.load(LoadReference(command_id=uuid4(), content=content), uow)


def test_a_file_is_loaded_as_a_spreadsheet_saves_it_and_only_what_differs_is_changed(
    district: Database,
) -> None:
    with district.reading() as connection:
        text = format_csv(ReferenceKind.CATEGORY, list_all_categories(connection))
    assert check(district, text.encode("utf-8-sig")).items == ()
    # Spreadsheets drop the first zero of codes, and write dates in their own way.
    edited = text.replace("暴露垃圾渣土", "垃圾暴露").replace("2012-06-01", "2012/6/1").replace("\n0", "\n")
    before = len(sent(district))
    looked = check(district, edited.encode("gb18030"))
    assert [(each.code, each.name_zh) for each in looked.items] == [("0101", "垃圾暴露")]
    assert len(sent(district)) == before
    assert names(district)["0101"] == "暴露垃圾渣土"
    assert queries.list_changes(district, OPERATOR, ListReferenceChanges()).items == ()
    assert [each.code for each in load(district, edited).items] == ["0101"]
    assert told_since(district, before) == [("category", "category:0101")]
    assert load(district, edited).items == ()


def test_a_file_with_two_columns_gives_tasks_to_another_department(district: Database) -> None:
    done = load(district, "编码,责任部门\n0101,ZJJ\n0102,ZJJ\n", on=TODAY + DAY)
    assert [each.code for each in done.items] == ["0101", "0102"]
    assert {(each.field, each.after) for item in done.items for each in item.fields} == {
        ("department", "ZJJ")
    }
    be_on(district, TODAY + DAY)
    handlers.apply_due(district)
    data = data_of(sent(district)[-1])
    assert (data["department"], data["valid_from"]) == ("ZJJ", (TODAY + DAY).isoformat())


def test_capitals_make_no_difference_in_codes_and_limits(district: Database) -> None:
    load(district, "code,dept,kind,urgency,limit\n0101,zjj,e,n,3WD\n")
    with district.reading() as connection:
        found = next(each for each in list_all_categories(connection) if each.code == "0101")
    assert (found.department, found.kind, found.urgency, str(found.limit)) == (
        "ZJJ",
        Kind.EVENT,
        Urgency.NORMAL,
        "3wd",
    )


def test_a_file_divides_a_grid_whose_buildings_follow(district: Database) -> None:
    text = (
        "编码,层级,上级编码,中文名称,英文名称,结束日期,接替编码\n"
        "c02-g98,网格,c02,第九十八网格,Grid 98,,\n"
        "c02-g01,网格,c02,第一网格,Grid 1,2026-03-03,c02-g98\n"
    )
    load(district, text, on=TODAY + DAY)
    buildings = len(organisation.list_places(district, ListPlaces(parent="c02-g01")))
    be_on(district, TODAY + DAY)
    handlers.apply_due(district)
    assert len(organisation.list_places(district, ListPlaces(parent="c02-g98"))) == buildings > 0


def test_what_is_planned_is_not_taken_back_by_what_was_planned_before_it(district: Database) -> None:
    change(district, DefineCategory(command_id=uuid4(), code="0101", on=TODAY + DAY, name_zh="垃圾暴露"))
    change(district, DefineCategory(command_id=uuid4(), code="0101", on=TODAY, department="ZJJ"))
    be_on(district, TODAY + DAY)
    handlers.apply_due(district)
    data = data_of(sent(district)[-1])
    assert (data["name_zh"], data["department"]) == ("垃圾暴露", "ZJJ")
    assert data["valid_from"] == TODAY.isoformat()


def test_each_change_that_comes_into_force_makes_a_version(district: Database) -> None:
    for on, name in ((TODAY + DAY, "later"), (TODAY, "now")):
        change(district, DefineCategory(command_id=uuid4(), code="0101", on=on, name_en=name))
    listed = queries.list_changes(district, OPERATOR, ListReferenceChanges())
    assert (listed.version, [each.version for each in listed.items]) == (1, [None, 1])
    be_on(district, TODAY + DAY)
    handlers.apply_due(district)
    listed = queries.list_changes(district, OPERATOR, ListReferenceChanges())
    assert (listed.version, [each.name_en for each in listed.items]) == (2, ["later", "now"])
    # It replaces the change that made the second version, which no other change may be called.
    change(district, DefineCategory(command_id=uuid4(), code="0101", on=TODAY + DAY, name_en="last"))
    listed = queries.list_changes(district, OPERATOR, ListReferenceChanges())
    assert (listed.version, [each.name_en for each in listed.items]) == (3, ["last", "now"])


@pytest.mark.usefixtures("published_until_2026")
def test_a_year_is_read_from_a_file_and_counts_once_it_is_loaded(district: Database) -> None:
    content = "日期,是否上班\n2027-01-01,否\n2027-02-20,是\n".encode("gb18030")
    context = Context(principal=OPERATOR, correlation_id="t")
    read = queries.check_year(district, context, CheckYear(content=content))
    assert [(each.day, each.works) for each in read.changes] == [(date(2027, 2, 20), True)]
    assert (date(2027, 10, 1) in read.holidays, read.is_partial) == (True, True)
    assert get_calendar_year(district, GetCalendarYear(year=2027)).version != read.version
    assert change(district, LoadYear(command_id=uuid4(), content=content)) == read
    assert get_calendar_year(district, GetCalendarYear(year=2027)).version == read.version
    with pytest.raises(Refusal) as refused:
        change(district, LoadYear(command_id=uuid4(), content="日期,是否上班\n2027-13-01,否\n".encode()))
    assert (refused.value.code, refused.value.fields) == (
        "unfit_reference",
        {"item": "row 2", "2.date": "not_a_date"},
    )


@pytest.mark.parametrize(
    "kind", [ReferenceKind.CATEGORY, ReferenceKind.DEPARTMENT, ReferenceKind.PLACE], ids=str
)
def test_the_table_of_what_there_is_changes_nothing_when_it_is_loaded(
    district: Database, kind: ReferenceKind
) -> None:
    table = queries.export_reference(district, OPERATOR, ExportReference(kind=kind)).content
    assert check(district, table.encode("utf-8-sig")).items == ()


def test_a_change_that_changes_nothing_tells_nobody(district: Database) -> None:
    before = len(sent(district))
    same = change(district, DefineCategory(command_id=uuid4(), code="0101", on=TODAY, name_zh="暴露垃圾渣土"))
    assert (same.fields, len(sent(district))) == ((), before)


@pytest.mark.parametrize(
    ("text", "named"),
    [
        ("code,zh,en\nCGJ,,x\n", "CGJ"),
        ("code,zh,en\nNEW,新局,New\n", "NEW"),
        ("编码,中文名称,英文名称\nCGJ,城管,x\nCGJ,城管,y\n", "row 3"),
        ("code,valid_to\n0101,2026-01-01\n", "0101"),
        ("code,valid_to\n0101,next year\n", "row 2"),
        ("code,small\n0101,perhaps\n", "row 2"),
        ("code,zh\n0101,\n", "0101"),
        ("code,zh\n0101,\x1b[32m垃圾\x1b[0m\n", "0101"),
        ("code,zh\nrubbish,垃圾\n", "row 2"),
    ],
)
def test_a_broken_file_changes_nothing_and_its_row_is_named(
    district: Database, text: str, named: str
) -> None:
    with pytest.raises(Refusal) as refusal:
        load(district, text)
    assert (refusal.value.code, refusal.value.fields["item"]) == ("unfit_reference", named)
    assert re.fullmatch(
        r"第[23]行.*：.*[一-龥]{2}.*",
        format_detail("unfit_reference", "", refusal.value.fields, chinese=True),
    )
    assert rows(district, "SELECT 1 FROM reference_version") == []


@pytest.mark.parametrize(
    ("asked", "field"),
    [
        (lambda: DefineCategory(command_id=uuid4(), code="0101", on=TODAY - DAY, name_zh="x"), "on"),
        (lambda: DefineCategory(command_id=uuid4(), code="0199", on=TODAY, name_zh="x"), "kind"),
        (lambda: DefinePlace(command_id=uuid4(), code="c01-g01", on=TODAY, parent="c02"), "parent"),
        (lambda: SetWorkingHours(command_id=uuid4(), on=TODAY, hours="14:00-12:00"), "hours"),
    ],
)
def test_a_change_that_makes_no_sense_is_refused_by_field(
    district: Database, asked: Callable[[], Any], field: str
) -> None:
    with pytest.raises(Refusal) as refusal:
        change(district, asked())
    assert (refusal.value.code, refusal.value.fields["field"]) == ("invalid", field)


def test_only_operators_change_reference_data_and_read_who_did(district: Database) -> None:
    command = DefineCategory(command_id=uuid4(), code="0101", on=TODAY, name_zh="垃圾暴露")
    clerk = Principal(subject=str(uuid4()), roles=frozenset({Role.CLERK}))
    with pytest.raises(Refusal) as refusal:
        change(district, command, clerk)
    assert refusal.value.code == "forbidden"
    change(district, command)
    listed = queries.list_changes(district, OPERATOR, ListReferenceChanges())
    assert [(each.code, each.by) for each in listed.items] == [("0101", OPERATOR.subject)]
    with pytest.raises(Refusal):
        queries.list_changes(district, clerk, ListReferenceChanges())


@pytest.mark.parametrize(
    ("written", "limit"),
    [
        ("3个工作日", "3wd"),
        ("三个工作日内", "3wd"),
        ("４ 工作小时", "4wh"),
        ("两小时", "2h"),
        ("30天", "30d"),
    ],
)
def test_a_limit_is_understood_in_chinese(district, written, limit):
    (found,) = check(district, f"编码,时限\n0101,{written}\n".encode()).items
    assert [(each.field, each.after) for each in found.fields] == [("limit", limit)]


def test_a_place_without_an_english_name_goes_by_its_chinese_one(district):
    load(district, "编码,层级,上级编码,中文名称\nc01-g91,网格,c01,示例网格\n")
    renamed = check(district, "编码,中文名称\nc01-g91,河畔网格\nc01-g01,河东网格\n".encode()).items
    assert [each.name_en == each.name_zh for each in renamed] == [True, False]


def flats(mark, count):
    homes = (f"{mark}-h{each},household,{mark},{each}室\n" for each in range(count))
    return f"code,tier,parent,zh\n{mark},doorway,c01-g01-b01,一单元\n{''.join(homes)}"


def test_checking_flats_costs_little_more_when_many_were_entered_before(district):
    def cost_s():
        began = time.process_time()
        assert len(check(district, flats("new", 3000).encode()).items) == 3001
        return time.process_time() - began

    at_first = cost_s()
    load(district, flats("old", 3000))
    assert cost_s() < 5 * at_first
