"""An operator adds, renames and removes places and categories without a code, by hand and by a file."""

from datetime import date
from uuid import uuid4

import pytest

from chassis.context import Context
from chassis.jobs.runner import MAX_ATTEMPTS
from chassis.principal import Principal
from chassis.refusal import Forbidden, NotFound, Refusal
from contracts.registry.commands.reference import (
    DefineCategory,
    DefinePlace,
    LoadReference,
    RemovePlace,
    StartReferenceJob,
)
from contracts.registry.events import Tier
from contracts.registry.queries.people import GetCommunity
from contracts.registry.queries.reference import ExportCommunities, GetReferenceJob, ListPlaces
from contracts.registry.views.imports import ImportState
from contracts.registry.views.reference import CommunityAdditions
from contracts.vocabulary import Kind, Role, Urgency
from services.registry.places.organisation import queries as organisation
from services.registry.places.organisation.community import Group
from services.registry.places.organisation.department import Department
from services.registry.places.organisation.place import Place
from services.registry.places.organisation.repository import Communities, DepartmentStore, PlaceStore
from services.registry.places.reference import queries
from services.registry.reference_jobs import handlers as jobs
from services.registry.reference_jobs import repository, runner
from services.registry.reference_jobs.runner import REFERENCE_JOBS
from services.registry.residents.property.repository import units
from tests.integration.registry.places.test_reference_changes import OPERATOR, TODAY, be_on, change
from tests.support.messages import data_of, rows, sent

LIST = "街道,社区,网格,电话\n城关街道,东凤社区,1,13800000001\n城关街道,东凤,2,\n,新华社区,1,\n".encode()
HOME = """编码,层级,上级编码,中文名称,开始日期
c01-g01-b01,楼栋,c01-g01,1号楼,1990-01-01
c01-g01-b01-d1,单元,c01-g01-b01,1单元,1990-01-01
c01-g01-b01-d1-h101,户,c01-g01-b01-d1,101,1990-01-01
""".encode()


@pytest.fixture
def empty(database):
    """Give a registry that has only its district."""
    be_on(database, TODAY)
    names = {"name_zh": "河东区", "name_en": "Hedong", "fictional": False}
    district = Place(code="410102", tier=Tier.DISTRICT, parent=None, valid_from=date(2012, 6, 1), **names)
    with database.writing(Context.for_system()) as uow:
        uow.store(PlaceStore).define(district.code, district, district.to_event(), subject="place")
    return database


def do(database, command, **fields):
    return change(database, command(command_id=uuid4(), **fields))


def run(database, content, **how):
    job_id = do(database, StartReferenceJob, job_id=uuid4(), content=content, **how).job_id
    assert (REFERENCE_JOBS.run_next(database), REFERENCE_JOBS.run_next(database)) == (True, False)
    return jobs.get_job(database, OPERATOR, GetReferenceJob(job_id=job_id))


def names(database):
    found = organisation.list_places(database, ListPlaces())
    return {each.code: each.name_zh for each in found if each.tier != Tier.DISTRICT}


def test_more_places_than_fit_an_answer_are_asked_for_by_tier(empty, monkeypatch):
    run(empty, LIST)
    monkeypatch.setattr(organisation, "MAX_PLACES", len(organisation.list_places(empty, ListPlaces())) - 1)
    with pytest.raises(Refusal) as refusal:
        organisation.list_places(empty, ListPlaces())
    assert (refusal.value.code, refusal.value.fields) == (
        "invalid",
        {"field": "parent", "reason": "required"},
    )
    assert organisation.list_places(empty, ListPlaces(tier=Tier.GRID))


def test_a_list_is_checked_then_loaded_and_changes_nothing_a_second_time(empty):
    checked = run(empty, LIST, dry_run=True)
    assert checked.outcome.communities == (
        CommunityAdditions(
            name_zh="东凤社区", street="城关街道", is_new=True, grids=("东凤社区第一网格", "东凤社区第二网格")
        ),
        CommunityAdditions(name_zh="新华社区", street=None, is_new=True, grids=("新华社区第一网格",)),
    )
    assert checked.outcome.unused_columns == ("电话",)
    assert (names(empty), len(sent(empty))) == ({}, 1)
    assert run(empty, LIST).outcome == checked.outcome
    told = [(data_of(each)["code"], data_of(each).get("parent")) for each in sent(empty)[1:]]
    assert told == [
        ("s01", "410102"),
        ("c01", "s01"),
        ("c02", "410102"),
        ("c01-g01", "c01"),
        ("c01-g02", "c01"),
        ("c02-g01", "c02"),
        ("CGJDBS", None),
    ]
    assert len(organisation.get_community(empty, GetCommunity(code="c02")).bodies) == 3
    template = queries.export_communities(empty, OPERATOR, ExportCommunities()).content.encode()
    assert [run(empty, each).outcome.changed for each in (LIST, template)] == [0, 0]
    assert len(sent(empty)) == 1 + len(told)


def test_homes_of_a_new_community_are_older_than_it(empty):
    run(empty, LIST)
    assert run(empty, HOME).outcome.changed == 3


def test_a_refused_file_changes_nothing_and_keeps_its_cause(empty):
    refused = run(empty, LIST + "南湖,东?,3,\n".encode())
    assert (refused.state, refused.refusal.fields["why"], names(empty)) == (
        ImportState.REFUSED,
        "character_lost",
        {},
    )


def test_a_job_is_its_operators_alone_and_keeps_no_readable_file(empty):
    asked = StartReferenceJob(command_id=uuid4(), job_id=uuid4(), content=LIST)
    other = Principal(subject=str(uuid4()), roles=frozenset({Role.CLERK}))
    with pytest.raises(Forbidden):
        change(empty, StartReferenceJob(command_id=uuid4(), job_id=uuid4(), content=LIST), other)
    change(empty, asked)
    with pytest.raises(NotFound):
        jobs.get_job(empty, other, GetReferenceJob(job_id=asked.job_id))
    assert b"13800000001" not in bytes(rows(empty, "SELECT content FROM reference_job")[0][0])
    REFERENCE_JOBS.run_queued(empty)
    assert rows(empty, "SELECT content FROM reference_job") == [(None,)]
    be_on(empty, date(2026, 3, 4))
    repository.delete_expired(empty)
    assert rows(empty, "SELECT 1 FROM reference_job") == []


def test_a_job_tells_its_progress_and_is_given_up_if_it_always_breaks_off(empty, monkeypatch):
    def break_off(*_):
        raise ConnectionError

    monkeypatch.setattr(runner, "summarise_changes", break_off)
    query = GetReferenceJob(job_id=do(empty, StartReferenceJob, job_id=uuid4(), content=LIST).job_id)
    with pytest.raises(ConnectionError):
        REFERENCE_JOBS.run_queued(empty)
    seen = jobs.get_job(empty, OPERATOR, query)
    assert (seen.state, seen.rows) == (ImportState.WRITING, 7)
    for _ in range(MAX_ATTEMPTS - 1):
        with pytest.raises(ConnectionError):
            REFERENCE_JOBS.run_queued(empty)
    REFERENCE_JOBS.run_queued(empty)
    assert (jobs.get_job(empty, OPERATOR, query).state, names(empty)) == (ImportState.FAILED, {})


def test_a_misspelt_community_is_renamed_with_its_grids_and_bodies(empty):
    run(empty, LIST)
    do(empty, DefinePlace, code="c01", on=TODAY, name_zh="东风社区")
    found = {each.code: each for each in organisation.list_places(empty, ListPlaces())}
    assert (found["c01"].name_en, found["c01-g02"].name_en) == ("东风社区", "东风社区第二网格")
    assert "东风社区党委" in [
        each.name_zh for each in organisation.get_community(empty, GetCommunity(code="c01")).bodies
    ]


def test_a_street_is_added_renamed_and_removed_once_its_communities_have_moved(empty):
    run(empty, LIST)
    be_on(empty, later := date(2026, 3, 9))
    code = do(empty, DefinePlace, on=later, tier=Tier.STREET, name_zh="北山乡人民政府").code
    do(empty, DefinePlace, code="c01", on=later, parent=code)
    do(empty, DefinePlace, code=code, on=later, name_zh="北山镇")
    moved = organisation.list_places(empty, ListPlaces(parent=code))
    assert [(each.code, each.street) for each in moved] == [("c01", "北山镇")]
    with pytest.raises(Refusal, match="has communities"):
        do(empty, RemovePlace, code=code)
    do(empty, DefinePlace, code="c01", on=later, parent="410102")
    do(empty, RemovePlace, code=code)
    assert code not in names(empty)


def offices(database):
    found = rows(
        database, "SELECT name_zh, remit -> 'places' FROM department WHERE remit ? 'kind' AND NOT removed"
    )
    return dict(map(tuple, found))


def test_every_street_has_an_office_that_follows_it_and_that_a_list_of_units_finds(empty):
    centre = Department(code="DDC", name_zh="区指导中心", name_en="Centre")
    with empty.writing(Context.for_system()) as uow:
        uow.store(DepartmentStore).define("DDC", centre, centre.to_event(), subject="department")
    run(empty, LIST)
    code = do(empty, DefinePlace, on=TODAY, tier=Tier.STREET, name_zh="北山乡").code
    assert offices(empty) == {"城关街道办事处": ["s01"], "北山乡人民政府": [code]}
    do(empty, DefinePlace, code=code, on=TODAY, name_zh="北山街道")
    assert offices(empty)["北山街道办事处"] == [code]
    do(empty, RemovePlace, code=code)
    assert offices(empty) == {"城关街道办事处": ["s01"]}
    run(empty, "单位名称\n河东区城关街道办\n南湖镇\n".encode())
    code = do(empty, DefinePlace, on=TODAY, tier=Tier.STREET, name_zh="南湖镇").code
    assert offices(empty) == {"河东区城关街道办": ["s01"], "南湖镇": [code]}


def test_namesakes_are_shown_with_their_streets_and_never_share_one(empty):
    villages = ("北山镇,王村,410102100200", "北山镇,李村,410102100201", "南湖乡,王村,410102200200")
    run(empty, "\n河东区,".join(("县（区）,镇（街道）,村（社区）,统计用区划代码", *villages)).encode())
    found = {each.code: each.qualifier or None for each in organisation.list_places(empty, ListPlaces())}
    assert [found[each] for each in ("c01", "c02", "c03", "c03-g01")] == ["北山镇", None, "南湖乡", "南湖乡"]
    with pytest.raises(Refusal, match="exists already"):
        do(empty, DefinePlace, code="c03", on=TODAY, parent="s01")


def test_a_table_with_codes_may_name_a_communitys_street(empty):
    run(empty, LIST)
    run(empty, "编码,上级编码,街道\nc01,410102,城关街道\nc02,410102,南湖乡\n".encode())
    found = organisation.list_places(empty, ListPlaces(tier=Tier.COMMUNITY))
    assert [each.street for each in found] == ["城关街道", "南湖乡"]


def test_a_place_is_added_by_its_name_once_and_removed_on_the_same_day(empty):
    code = do(empty, DefinePlace, on=TODAY, tier=Tier.COMMUNITY, name_zh="东风社区").code
    grid = {"on": TODAY, "tier": Tier.GRID, "parent": code}
    do(empty, DefinePlace, **grid, name_zh="第一网格")
    with pytest.raises(Refusal, match="exists already"):
        do(empty, DefinePlace, **grid, name_zh="1")
    assert names(empty) == {"c01": "东风社区", "c01-g01": "东风社区第一网格"}
    do(empty, RemovePlace, code=code)
    assert names(empty) == {}
    assert do(empty, DefinePlace, on=TODAY, tier=Tier.COMMUNITY, name_zh="东风").code == "c02"


def test_a_place_with_buildings_is_not_removed(empty):
    run(empty, LIST)
    run(empty, HOME)
    with pytest.raises(Refusal, match="has buildings"):
        do(empty, RemovePlace, code="c01")
    assert [each.code for each in do(empty, RemovePlace, code="c01-g02").items] == ["c01-g02"]


SECOND = """编码,层级,上级编码,中文名称,开始日期
c01-g01-b02,楼栋,c01-g01,锦秀1号楼,1990-01-01
c01-g01-b02-d1,单元,c01-g01-b02,锦秀1号楼1单元,1990-01-01
c01-g01-b02-d1-h101,户,c01-g01-b02-d1,锦秀1号楼1单元101,1990-01-01
""".encode()
STANDING = "SELECT name_zh FROM {} WHERE code LIKE 'c01-g01-b02%' AND valid_to IS NULL ORDER BY code"


def standing(database):
    return [
        name for table in ("place", "resident_group") for (name,) in rows(database, STANDING.format(table))
    ]


@pytest.fixture
def misspelt(empty):
    for content in (LIST, HOME, SECOND):
        run(empty, content)
    names = {"name_zh": "锦秀1号楼居民小组", "name_en": "-"}
    group = Group(
        code="c01-g01-b02-rg", community="c01", valid_from=TODAY, households=("c01-g01-b02-d1-h101",), **names
    )
    with empty.writing(Context.for_system()) as uow:
        uow.store(Communities).append(group)
    return empty


def test_a_renamed_building_renames_its_homes_and_takes_no_neighbours_name(misspelt):
    do(misspelt, DefinePlace, on=TODAY, code="c01-g01-b02", name_zh="锦绣1号楼")
    assert standing(misspelt) == [f"锦绣1号楼{rest}" for rest in ("", "1单元", "1单元101", "居民小组")]
    with pytest.raises(Refusal, match="exists already"):
        do(misspelt, DefinePlace, on=TODAY, code="c01-g01-b02", name_zh="1号楼")


def test_an_empty_building_is_removed_with_its_homes_and_its_group(misspelt):
    do(misspelt, RemovePlace, code="c01-g01-b02")
    assert standing(misspelt) == []


def test_a_building_with_property_is_not_removed(misspelt):
    with misspelt.engine.begin() as connection:
        unit = {"code": "u", "place": "c01-g01-b02-d1-h101", "use": "dwelling", "area_hundredths_m2": 1}
        connection.execute(units.insert(), {"unit_id": uuid4(), "valid_from": TODAY, **unit})
    with pytest.raises(Refusal, match="has residents or property"):
        do(misspelt, RemovePlace, code="c01-g01-b02")
    assert len(standing(misspelt)) == 4


def test_a_category_needs_no_code_and_its_file_may_name_the_department(founded):
    be_on(founded, TODAY)
    first = do(founded, DefineCategory, on=TODAY, name_zh="低空经济").code
    task = {"kind": Kind.EVENT, "department": "CGJ", "urgency": Urgency.NORMAL, "limit": "3个工作日"}
    added = do(founded, DefineCategory, on=TODAY, parent=first, name_zh="无人机", **task)
    assert (added.code, added.name_en) == (f"{first}01", "无人机")
    ((department,),) = rows(founded, "SELECT name_zh FROM department WHERE code = 'ZJJ'")
    do(founded, LoadReference, content=f"编码,责任部门\n{added.code},{department}\n".encode())
    assert rows(founded, """SELECT department, "limit" FROM category WHERE name_zh = '无人机'""") == [
        ("ZJJ", "3wd")
    ]
