"""A roster by address creates buildings, doorways, homes and residents."""

from datetime import date
from uuid import uuid4

import pytest

from chassis.context import Context
from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.refusal import Forbidden
from contracts.registry.commands.facts import CorrectPersonFacts
from contracts.registry.queries.people import FindHomes, ListPersons
from contracts.registry.views.imports import ImportView
from contracts.registry.views.people import ImportKind
from contracts.tables import TableChoice
from contracts.vocabulary import Role
from services.registry.places.organisation.place import check_tree
from services.registry.places.organisation.repository import PlaceStore
from services.registry.privacy.deletion import delete_person
from services.registry.privacy.key_rotation import reseal
from services.registry.residents.imports.runner import IMPORTS
from services.registry.residents.people.homes import find_homes
from services.registry.residents.people.queries import list_persons
from services.registry.residents.people.settings import get_person_settings
from services.registry.service import COMMANDS
from tests.integration.registry.care.test_canvasses import today
from tests.integration.registry.care.test_care_needs import building
from tests.integration.registry.residents.importing import an_import, run_import
from tests.integration.registry.residents.test_import_jobs import seen, started
from tests.integration.registry.residents.test_imports import CLERK, HOME, HUSBAND, WIFE, a_csv, counts, taken
from tests.support.ledger import HEADINGS, untidy_ledger
from tests.support.messages import a_command, answer_of, rows, sent
from tests.unit.registry.neighbours import correcting, registering
from tools.bench.generated.roster import make_roster

OPERATOR = Principal(subject=str(uuid4()), roles=frozenset({Role.OPERATOR}))
NEW = "SELECT tier, count(*) FROM place WHERE name_zh LIKE '示例%' GROUP BY tier ORDER BY tier"
ASK = TableChoice(ask=True)
AT_HOME = "四矿小区1号楼1单元101"


def imported(database: Database, content: bytes, by: Principal = OPERATOR, **terms: object) -> ImportView:
    receipt = started(database, content, by, **terms)
    assert IMPORTS.run_next(database)
    return seen(database, receipt, by)


def test_an_operator_previews_and_imports_the_roster_of_the_district_once(founded: Database) -> None:
    content = make_roster(200, [("桥头", "第一网格"), ("段南沟社区", "2")])
    told, before = len(sent(founded)), counts(founded)[0]
    checked = imported(founded, content, dry_run=True)
    assert (checked.faults, checked.new, rows(founded, NEW)) == ((), 200, [])
    assert checked.new_places is not None
    assert [(each.community, each.name, each.homes) for each in checked.new_places.items] == [
        ("桥头社区", "示例花园1期1号楼", 50),
        ("段南沟社区", "示例花园1期2号楼", 50),
    ]
    assert imported(founded, content).new_places == checked.new_places
    again = imported(founded, content)
    assert (again.new, again.known, again.new_places) == (0, 200, None)
    assert rows(founded, NEW) == [("building", 2), ("doorway", 10), ("household", 100)]
    assert (counts(founded)[0] - before, len(sent(founded)) - told) == (200, 2)
    (home,) = find_homes(founded, CLERK, FindHomes(address="示例花园1期2-3-101")).items
    assert home.residents == 2
    assert rows(founded, "SELECT count(*) FROM resident_group WHERE name_zh LIKE '示例%'") == [(2,)]
    with founded.reading() as connection:
        check_tree(each.value for each in PlaceStore.read(connection, "", {}))


def test_an_operator_neither_reads_nor_corrects_the_register(estate: Database) -> None:
    content = a_csv(("住址", "姓名", "身份证号"), (AT_HOME, "王小花", WIFE))
    assert imported(estate, content).new == 1
    assert started(estate, content, OPERATOR, correct=True)["code"] == "forbidden"
    with pytest.raises(Forbidden):
        list_persons(estate, OPERATOR, ListPersons(place=HOME, cursor=None, limit=20))


def test_a_row_that_is_left_out_adds_no_place(founded: Database) -> None:
    heading = ("网格", "住址", "姓名", "身份证号")
    content = a_csv(heading, (1, "示例里1-1-101", "王小花", WIFE), (1, "示例里2-1-101", "李建国", "1"))
    assert imported(founded, content, CLERK, skip_faulty=True).faulty == 1
    assert rows(founded, NEW) == [("building", 1), ("doorway", 1), ("household", 1)]


def test_a_vacant_flat_is_added_without_a_resident_but_a_forgotten_name_is_a_fault(founded: Database) -> None:
    heading = ("网格", "住址", "姓名", "身份证号")
    flats = (1, "示例里1-101", "空户", ""), (1, "示例里1-102", "", ""), (1, "示例里1-201", "", WIFE)
    found = imported(founded, a_csv(heading, *flats), CLERK, skip_faulty=True)
    assert (found.new, found.known, found.passed_over) == (0, 0, (2, 3))
    assert [(each.row, each.column, each.code) for each in found.faults] == [(4, "name", "required")]
    assert rows(founded, NEW) == [("building", 1), ("doorway", 1), ("household", 2)]


def test_a_code_counts_before_an_address_and_a_rosters_own_number_does_not(estate: Database) -> None:
    heading = ("户编号", "住址", "姓名", "身份证号")
    people = (HOME, "别处9-9-9", "王小花", WIFE), ("017", AT_HOME, "李建国", HUSBAND)
    assert taken(estate, a_csv(heading, *people))["new"] == 2
    assert taken(estate, a_csv(heading, (AT_HOME, "", "王小花", WIFE)))["known"] == 1
    assert rows(estate, "SELECT DISTINCT household FROM residence") == [(HOME,)]


def test_a_roster_without_relations_corrects_none(estate: Database) -> None:
    taken(estate, a_csv(("住址", "关系", "姓名", "身份证号"), (AT_HOME, "户主", "王小花", WIFE)))
    content = a_csv(("住址", "姓名", "身份证号"), (AT_HOME, "王小花", WIFE))
    command = an_import(content, correct=True)
    assert (run_import(estate, command, CLERK)["known"], rows(estate, "SELECT relation FROM residence")) == (
        1,
        [("head",)],
    )


def test_people_may_have_lived_there_before_the_home_was_on_record(estate: Database) -> None:
    taken(estate, a_csv(("住址", "姓名", "身份证号", "入住日期"), (AT_HOME, "王小花", WIFE, "1998-03-01")))
    ((person_id, since),) = rows(estate, "SELECT person_id, valid_from FROM residence")
    assert since == date(1998, 3, 1)
    for command in (correcting(person_id, since=date(1997, 3, 1)), registering(HOME, since=date(2001, 1, 1))):
        (body,) = COMMANDS.process(estate, [a_command(command, CLERK)])
        assert "code" not in answer_of(body)


def test_flats_and_their_owners_are_imported_by_address(founded: Database) -> None:
    heading = ("网格", "房屋坐落", "建筑面积", "产权单位", "取得日期")
    owners = [(1, "示例里1栋101", "68.25", name, "1999-01-01") for name in ("甲公司", "乙公司")]
    assert taken(founded, a_csv(heading, *owners), ImportKind.UNITS)["new"] == 1
    assert taken(founded, a_csv(heading, *owners), ImportKind.UNITS)["known"] == 1
    found = "SELECT name_zh, u.valid_from FROM property_unit u JOIN place p ON p.code = u.place"
    assert rows(founded, found) == [("示例里1号楼101", date(1999, 1, 1))]


def test_a_ledgers_columns_are_asked_for_once_and_its_words_are_stored_encrypted(founded: Database) -> None:
    content, ask = untidy_ledger(), TableChoice(ask=True)
    first = imported(founded, content, CLERK, choice=ask).match
    assert first is not None
    assert (first.sheets, first.sheet, first.missing) == (("说明", "东院", "西院"), 1, ("name", "home"))
    terms = {"choice": TableChoice(ask=True, sheet=1, columns=HEADINGS), "grid": "c02-g03"}
    (mention,) = imported(founded, content, CLERK, dry_run=True, **terms).mentions
    assert (mention.row, mention.name, mention.words) == (5, "司马春", "父亲已故")
    stored = rows(founded, "SELECT import_job::text, excerpts FROM import_job")
    assert not any("司马".encode() in text.encode() + excerpts for text, excerpts in stored)
    done = imported(founded, content, CLERK, present_rows=(5,), **terms)
    assert (done.new, done.vacant, [each.code for each in done.warnings]) == (
        2,
        1,
        ["date_left_out", "remark_left_out"],
    )
    again = imported(founded, content, CLERK, choice=ask).match
    assert again is not None
    assert (again.sheet, again.missing) == (None, ())
    west = imported(founded, content, CLERK, choice=TableChoice(ask=True, sheet=2), grid="c02-g03")
    assert (west.faults, west.new) == ((), 1)
    assert started(founded, content)["fields"]["file"] == "several_sheets"


def test_a_flat_is_marked_as_empty_only_while_nobody_lives_there(estate: Database) -> None:
    assert imported(estate, a_csv(("住址", "姓名"), (AT_HOME, "")), CLERK).vacant == 0
    empty = a_csv(("住址", "姓名", "备注"), (AT_HOME, "", "空置"))
    assert [imported(estate, empty, CLERK).vacant for _ in range(2)] == [1, 0]
    assert building(estate).vacant == (HOME,)
    imported(estate, a_csv(("住址", "姓名", "身份证号"), (AT_HOME, "王小花", WIFE)), CLERK)
    assert [each.code for each in imported(estate, empty, CLERK).warnings] == ["vacancy_left_out"]
    assert building(estate).vacant == ()


def test_a_community_adds_missing_facts_and_overwrites_none(estate: Database) -> None:
    def saying(*facts: str) -> bytes:
        return a_csv(("住址", "姓名", "身份证号", "独居", "低保"), (AT_HOME, "王小花", WIFE, *facts))

    imported(estate, saying("是", ""))
    assert [imported(estate, saying("否", "是"), by).completed for by in (OPERATOR, CLERK, CLERK)] == [
        0,
        1,
        0,
    ]
    assert imported(estate, saying("是", "是"), CLERK, correct=True).corrected == 0


def her_row(heading: str, cell: str) -> bytes:
    return a_csv(("住址", "姓名", "身份证号", heading), (AT_HOME, "王小花", WIFE, cell))


def test_an_erased_fact_does_not_come_back(estate: Database) -> None:
    imported(estate, her_row("低保", "是"), CLERK)
    ((person_id,),) = rows(estate, "SELECT person_id FROM residence")
    erasure = CorrectPersonFacts(command_id=uuid4(), person_id=person_id, on_allowance=None)
    COMMANDS.process(estate, [a_command(erasure, CLERK)])
    assert [
        imported(estate, her_row(each, "是"), CLERK, choice=ASK).completed for each in ("低保", "独居")
    ] == [0, 1]


def test_a_chosen_status_column_is_read_with_its_heading(estate: Database) -> None:
    for heading, cell, codes in (
        ("已死亡", "是", ["gone"]),
        ("死亡标识", "1", ["may_be_gone"]),
        ("是否已故", "否", []),
        ("健在", "否", ["gone"]),
        ("健在", "是", []),
        ("有效", "否", ["may_be_gone"]),
        ("情形", "正常", []),
    ):
        choice = TableChoice(ask=True, columns={"status": heading})
        found = imported(estate, her_row(heading, cell), CLERK, choice=choice, dry_run=True)
        assert [each.code for each in found.faults] == codes, heading


def test_an_unclear_moving_in_date_means_today(estate: Database) -> None:
    imported(estate, her_row("入住日期", "去年年底"), CLERK)
    assert rows(estate, "SELECT valid_from FROM residence") == [(today(estate),)]


def test_each_form_keeps_the_columns_that_people_chose(estate: Database) -> None:
    forms = {"其他": {"remark": "其他"}, "杂项": {"remark": "杂项"}, "电话": {"phone": ""}}
    for heading, columns in forms.items():
        imported(estate, her_row(heading, "无"), CLERK, choice=TableChoice(ask=True, columns=columns))
    imported(estate, her_row("其他", "无"), CLERK, choice=TableChoice(columns={"address": "其他"}))
    again = (imported(estate, her_row(each, "无"), CLERK) for each in forms)
    assert [each.columns[-1].read_as for each in again] == ["remark", "remark", None]


def test_a_birthday_is_enough_for_children_and_elders(estate: Database) -> None:
    people = (AT_HOME, "李小宝", "2020-05-01", ""), (AT_HOME, "李老太", "1935-05-01", "儿子19900000009")
    content = a_csv(("住址", "姓名", "出生日期", "电话"), *people)
    assert (imported(estate, content, CLERK).new, imported(estate, content, CLERK).known) == (2, 2)
    assert rows(estate, "SELECT DISTINCT phone FROM person") == [(None,)]


def test_names_in_questions_survive_a_new_key_and_go_with_deletion(
    estate: Database, monkeypatch: pytest.MonkeyPatch
) -> None:
    imported(estate, her_row("备注", ""), CLERK)
    ((person_id,),) = rows(estate, "SELECT person_id FROM residence")
    people = (AT_HOME, "王 小花", WIFE, "父亲已故"), (AT_HOME, "李建国", HUSBAND, "母亲已故")
    receipt = started(
        estate, a_csv(("住址", "姓名", "身份证号", "备注"), *people), CLERK, choice=ASK, dry_run=True
    )
    IMPORTS.run_next(estate)
    try:
        for keys in (f"1:{'1' * 64},2:{'2' * 64}", f"2:{'2' * 64}"):
            monkeypatch.setenv("QIAOTOU_SEALING_KEYS", keys)
            get_person_settings.cache_clear()
            reseal(estate)
        assert len(seen(estate, receipt, CLERK).mentions) == 2
        with estate.writing(Context(principal=CLERK, correlation_id="t")) as uow:
            delete_person(uow, person_id, at=uow.now)
        assert [each.name for each in seen(estate, receipt, CLERK).mentions] == ["李建国"]
    finally:
        monkeypatch.undo()
        get_person_settings.cache_clear()


class TestAPredecessorsLedger:
    HEADING = ("住址", "姓名", "出生日期", "与户主关系")

    @pytest.mark.parametrize(
        ("head", "his", "hers", "codes"),
        [
            ("赵玉梅", ("1940-03-05", "户主"), "老伴", ["household_has_head", "another_head"]),
            ("赵玉梅", ("属龙", "户主"), "老伴", ["not_a_date", "another_head"]),
            ("赵玉梅", ("1940-03-05", "其他"), "老伴", ["another_head"]),
            ("赵玉梅", ("1940-03-05", "其他"), "其他", []),
            ("郝守田", ("属龙", "户主"), "老伴", ["not_a_date"]),
        ],
    )
    def test_a_wife_keeps_her_address_and_is_no_strangers_spouse(
        self, estate: Database, head: str, his: tuple[str, str], hers: str, codes: list[str]
    ) -> None:
        imported(estate, a_csv(self.HEADING, (AT_HOME, head, "1950-01-01", "户主")), CLERK)
        others = [(f"四矿小区1-1-90{n}", f"李{x}", "1970-02-01", "其他") for n, x in enumerate("甲乙丙丁")]
        content = a_csv(self.HEADING, (AT_HOME, "郝守田", *his), ("", "乔改兰", "1942-06-01", hers), *others)
        found = imported(estate, content, CLERK, choice=ASK, skip_faulty=True)
        assert ([each.code for each in found.faults], found.new) == (codes, 6 - len(codes))

    def test_new_flats_in_a_known_building_are_named(self, estate: Database) -> None:
        content = a_csv(self.HEADING, ("四矿小区1-1-3011", "蔚来福", "1941-02-03", "户主"))
        places = imported(estate, content, CLERK, dry_run=True).new_places
        assert places is not None
        assert [each.flats for each in places.items] == [("1单元3011",)]

    def test_a_relatives_phone_becomes_the_emergency_contact(self, estate: Database) -> None:
        imported(estate, her_row("备注", ""), CLERK)
        found = imported(estate, her_row("电话", "19912345678（女儿）"), CLERK)
        assert (found.completed, [each.code for each in found.warnings]) == (1, ["phone_as_contact"])
        (person,) = list_persons(estate, CLERK, ListPersons(place=HOME, cursor=None, limit=20)).items
        assert person.phone is None

    @pytest.mark.parametrize("since", ["", "2021-05-06"])
    def test_a_missing_moving_in_date_is_marked_as_assumed(self, estate: Database, since: str) -> None:
        imported(estate, her_row("入住日期", since), CLERK)
        (person,) = list_persons(estate, CLERK, ListPersons(place=HOME, cursor=None, limit=20)).items
        assert person.since_assumed is (not since)


class TestOnThePage:
    def test_a_misspelt_estate_is_read_as_the_chosen_one(self, estate: Database) -> None:
        content = a_csv(("网格", "住址", "姓名", "身份证号"), (1, "四旷小区1-1-101", "王小花", WIFE))
        places = imported(estate, content, CLERK, dry_run=True).new_places
        assert places is not None
        assert [(each.estate, each.resembles) for each in places.items] == [("四旷小区", "四矿小区")]
        assert imported(estate, content, CLERK, estates={"四旷小区": "四矿小区"}).new_places is None
        assert rows(estate, "SELECT household FROM residence") == [(HOME,)]

    def test_a_remark_gives_only_the_persons_own_care_needs(self, estate: Database) -> None:
        imported(estate, her_row("残疾", ""), CLERK)
        for heading, remark, completed, codes in (
            ("备注", "独居 钥匙在对门", 1, ["remark_left_out"]),
            ("备注", "配偶残疾", 0, ["care_left_out"]),
            ("备注", "残疾（儿子）", 0, ["care_left_out"]),
            ("配偶健康状况", "残疾", 0, ["care_left_out"]),
            ("备注", "低保 已取消", 0, ["care_left_out"]),
            ("备注", "低保", 1, []),
        ):
            found = imported(estate, her_row(heading, remark), CLERK)
            assert (found.completed, [each.code for each in found.warnings]) == (completed, codes), remark

    def test_joining_people_whom_the_file_omits_is_pointed_out(self, estate: Database) -> None:
        imported(estate, her_row("备注", ""), CLERK)
        his = ("住址", "姓名", "身份证号"), (AT_HOME, "李建国", HUSBAND)
        for content, codes in (
            (a_csv(*his), ["home_occupied"]),
            (a_csv(*his, (AT_HOME, "王小花", WIFE)), []),
        ):
            found = imported(estate, content, CLERK, choice=ASK, dry_run=True)
            assert [each.code for each in found.warnings] == codes

    def test_a_birth_month_or_a_damaged_number_keeps_nobody_out(self, estate: Database) -> None:
        people = (AT_HOME, "白秀英", "1941.10", ""), (AT_HOME, "马强", "1990/1/2", "1.40303E+17")
        content = a_csv(("住址", "姓名", "出生年月", "身份证号"), *people, (AT_HOME, "牛德旺", "1940.1", ""))
        found = imported(estate, content, CLERK, choice=ASK, skip_faulty=True)
        assert (found.new, [each.code for each in found.warnings]) == (2, ["day_assumed", "number_left_out"])
        assert imported(estate, content, CLERK, choice=ASK, correct=True).faulty == 2

    def test_a_fault_is_quoted_until_its_person_is_deleted(self, estate: Database) -> None:
        imported(estate, her_row("备注", ""), CLERK)
        ((person_id,),) = rows(estate, "SELECT person_id FROM residence")
        receipt = started(estate, her_row("死亡日期", "前年"), CLERK, choice=ASK)
        IMPORTS.run_next(estate)
        assert [(each.name, each.words) for each in seen(estate, receipt, CLERK).quotes] == [
            ("王小花", "前年")
        ]
        with estate.writing(Context(principal=CLERK, correlation_id="t")) as uow:
            delete_person(uow, person_id, at=uow.now)
        assert seen(estate, receipt, CLERK).quotes == ()
