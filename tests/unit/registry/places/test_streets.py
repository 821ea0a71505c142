"""Streets tell namesakes apart, and are founded and dissolved like communities."""

from datetime import date

import pytest

from chassis.tables.reader import read
from contracts.registry.events import Tier
from contracts.registry.remits import Remit, RemitKind
from contracts.registry.views.organisation import Ending, Founding, Moving, ReorganisationPlan
from contracts.vocabulary import Role
from demo.district.before_reform import NEW, OFFICE, OLD, list_old_places
from services.registry.accounts.staffing.directory import Directory
from services.registry.accounts.staffing.faults import RowError
from services.registry.accounts.staffing.rows import LAYOUT, parse_row
from services.registry.places import reference_data
from services.registry.places.organisation.department import Department
from services.registry.places.organisation.place import UNITS, Place
from services.registry.places.organisation.street_offices import follow_streets
from services.registry.places.outlines.reading.layer import Feature
from services.registry.places.outlines.reading.matching import Matcher
from services.registry.reorganisation.outcome import District, Outcome
from services.registry.reorganisation.remits import redraw_remits
from services.registry.reorganisation.reversal import reverse_plan
from services.registry.residents.imports.addresses import directory as homes
from services.registry.residents.imports.addresses.areas import Areas
from services.registry.residents.imports.addresses.placing import Written, resolve_homes
from services.registry.residents.imports.columns import Faults

SINCE, ON, LATER = date(2020, 1, 1), date(2026, 3, 2), date(2026, 6, 1)
PLACES = {
    code: Place(
        code=code,
        tier=Tier(tier),
        parent=parent,
        name_zh=name,
        name_en=name,
        fictional=False,
        valid_from=SINCE,
    )
    for code, tier, parent, name in (
        ("d", "district", None, "河东区"),
        ("s1", "street", "d", "北山镇"),
        ("s2", "street", "d", "南湖乡"),
        ("c1", "community", "s1", "王村"),
        ("c2", "community", "s2", "王村"),
        ("c3", "community", "s2", "李村"),
        ("g1", "grid", "c1", "王村第一网格"),
        ("g2", "grid", "c2", "王村第一网格"),
        ("g3", "grid", "c3", "李村第一网格"),
        ("b1", "building", "g1", "1号楼"),
    )
}
ALL = list(PLACES.values())
OFFICES = [*follow_streets(ALL, {}, {}), Department(code="CGJ", name_zh="城市管理局", name_en="-")]
NORTH, SOUTH = (each.code for each in OFFICES[:2])


def post_of(row):
    content = f"姓名,岗位,镇（街道）,村（社区）,网格,单位\n张三,{row}\n".encode()
    (line,) = read(content, LAYOUT, max_rows=9, max_bytes=999).lines
    try:
        (appointment,) = parse_row(line, Directory(ALL, OFFICES)).appointments
    except RowError as error:
        return error.code
    if appointment.roles[0] in (Role.CLERK, Role.COMMITTEE):
        return f"{appointment.roles[0]} {appointment.community}"
    return appointment.grid or appointment.department or appointment.roles[0]


@pytest.mark.parametrize(
    ("row", "post"),
    [
        ("网格员,南湖乡,王村,1", "g2"),
        ("网格员,北山,,王村第一网格", "g1"),
        ("网格员,,南湖乡王村,1", "g2"),
        ("网格员,,王村,1", "several_places"),
        ("网格员,北山镇,李村,1", "unknown_community"),
        ("网格员,南湖乡,王村", "g2"),
        ("村支书,南湖乡,王村", "committee c2"),
        ("村主任,,,,北山镇王村", "committee c1"),
        ("文书,北山镇,,,王村村委会", "clerk c1"),
        ("调度员,,李村", "clerk c3"),
        ("村干部,北山镇", "community_missing"),
    ],
)
def test_a_staff_list_settles_a_village_by_its_town_or_is_refused(row, post):
    assert post_of(row) == post


@pytest.mark.parametrize(
    ("row", "post"),
    [
        ("街道调度员,南湖乡", SOUTH),
        ("调度员,北山", NORTH),
        ("副镇长,,,,北山镇", NORTH),
        ("镇经办人,,,,河东区北山镇政府", NORTH),
        ("北山镇调度员", NORTH),
        ("乡镇干部,,李村", SOUTH),
        ("调度员,,,,南湖乡综治中心", SOUTH),
        ("热线员,南湖乡,,,综治中心", SOUTH),
        ("书记,南湖乡,,,党政办", SOUTH),
        ("街道调度员", "street_missing"),
        ("调度员,西山镇", "unknown_street"),
        ("调度员,,,,北山镇卫生院", "unknown_unit"),
        ("经办人,北山镇,,,城管局", "CGJ"),
        ("调度员,北山镇,,,区综治中心", "dispatcher"),
        ("调度员,区直", "dispatcher"),
    ],
)
def test_a_streets_posts_lead_to_its_office_and_never_to_the_centre(row, post):
    assert post_of(row) == post


@pytest.mark.parametrize(("attributes", "code"), [({"镇": "南湖乡"}, "c2"), ({}, None)])
def test_an_outline_is_settled_by_its_town_or_left_unmatched(attributes, code):
    feature = Feature(1, {"社区名称": "王村", **attributes}, ())
    match = Matcher(ALL, [feature]).match(feature)
    assert (match.place and match.place.code) == code


def test_a_roster_settles_a_village_by_its_town_or_is_refused():
    sites = [homes.Site(each.code, each.tier, each.parent or "", each.name_zh, "-", SINCE) for each in ALL]
    directory, faults = homes.Directory(Areas(ALL), sites, PLACES, today=ON), Faults()
    rows = {1: Written("王村", home="甲小区1-1-101"), 2: Written("南湖乡王村", home="甲小区1-1-101")}
    rows[3] = Written("王村", home="甲小区1-1-101", street="北山镇")
    found = resolve_homes(rows, directory, faults, community=None)
    assert {row: directory.find_community(directory.sites[home]) for row, home in found.items()} == {
        2: "c2",
        3: "c1",
    }
    assert [(each.row, each.code) for each in faults.found] == [(1, "street_needed")]


def enact(places, plan, on):
    outcome = Outcome(District(places, {}, {}, {}, {}), plan, on, {})
    return outcome, {**places, **outcome.tree.changed}


def parents(outcome):
    return {code: each.parent for code, each in outcome.tree.after.items() if each.tier is Tier.COMMUNITY}


@pytest.mark.parametrize(
    ("plan", "after"),
    [
        (ReorganisationPlan(ended=(Ending(place="s1", heir="c1"),)), {"c1": "d", "c2": "s2", "c3": "s2"}),
        (ReorganisationPlan(ended=(Ending(place="s2", heir="s1"),)), {"c1": "s1", "c2": "s1", "c3": "s1"}),
        (
            ReorganisationPlan(
                founded=(Founding(code="c4", name_zh="新村", name_en="-"),),
                ended=(Ending(place="c2", heir="c4"), Ending(place="c3", heir="c4")),
            ),
            {"c1": "s1", "c4": "s2"},
        ),
        (
            ReorganisationPlan(
                founded=(Founding(code="s3", name_zh="新城街道", name_en="-", street_office=True),),
                moved=(Moving(place="c3", to="s3"),),
            ),
            {"c1": "s1", "c2": "s2", "c3": "s3"},
        ),
    ],
)
def test_a_reorganisation_gives_each_community_its_street_and_can_be_undone(plan, after):
    outcome, places = enact(PLACES, plan, ON)
    assert parents(outcome) == after
    undone, _ = enact(places, reverse_plan(outcome), LATER)
    assert undone.tree.after.keys() == PLACES.keys()
    assert parents(undone) == {"c1": "s1", "c2": "s2", "c3": "s2"}


@pytest.mark.parametrize(("ended", "places"), [("s1", [("c1",)]), ("s2", [])])
def test_a_remit_keeps_a_street_that_goes_on_and_the_communities_of_one_that_ends(ended, places):
    remit = Remit(kind=RemitKind.PROPERTY, supervisor="DDC", places=("s1",), categories=())
    company = Department(code="BS", name_zh="北山物业", name_en="-", remit=remit)
    outcome, _ = enact(PLACES, ReorganisationPlan(ended=(Ending(place=ended, heir="c3"),)), ON)
    assert [each.remit.places for each in redraw_remits([company], outcome.tree)] == places


def test_the_articles_reform_abolishes_the_street_and_undoing_it_brings_the_street_back():
    today = [each for each in reference_data.read().places if each.tier in (Tier.DISTRICT, *UNITS, Tier.GRID)]
    before = {each.code: each for each in list_old_places(today)}
    heirs = {OFFICE: NEW[0], **{code: heir for code, (*_, heir) in OLD.items()}}
    plan = ReorganisationPlan(
        founded=tuple(Founding(code=code, name_zh=code, name_en=code) for code in NEW),
        moved=tuple(Moving(place=each.code, to=each.parent) for each in today if each.parent in NEW),
        ended=tuple(Ending(place=code, heir=heir) for code, heir in heirs.items()),
    )
    outcome, places = enact(before, plan, ON)
    assert parents(outcome) == {each.code: each.parent for each in today if each.tier is Tier.COMMUNITY}
    undone, _ = enact(places, reverse_plan(outcome), LATER)
    assert {code for code, parent in parents(undone).items() if parent == OFFICE} == OLD.keys()
