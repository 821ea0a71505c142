"""The labels and street offices that release 0.5 has stored become streets, and every service is told."""

import json
from datetime import date

import pytest
import sqlalchemy as sa

from chassis.context import Context
from chassis.data.migrate import migrate
from contracts import envelope
from contracts.registry.events import DepartmentDefined, PlaceDefined
from services.registry.places.organisation.department import check_departments
from services.registry.places.organisation.repository import list_all_departments
from services.registry.places.organisation.version import check_versions
from services.registry.places.organisation.version_repository import list_versions, load_current_definitions
from tests.support.messages import sent
from tests.support.patience import patient_database

MIGRATIONS = "services.registry.migrations"
PLACES = """
INSERT INTO place
    (code, tier, parent, name_zh, name_en, fictional, valid_from, street_office, street, emitted)
VALUES ('d', 'district', NULL, '河东区', '-', false, '2000-01-01', false, NULL, 1),
    ('s01', 'community', 'd', '城关街道办事处', '-', false, '2020-01-01', true, NULL, 1),
    ('c1', 'community', 'd', '东风社区', '-', false, '2012-01-01', false, '城关街道', 2),
    ('c2', 'community', 'd', '王村', '-', false, '2012-01-01', false, '北山镇', 1),
    ('c3', 'community', 'd', '李村', '-', false, '2012-01-01', false, '北山镇', 1),
    ('c4', 'community', 'd', '直管社区', '-', false, '2012-01-01', false, NULL, 1)
"""
OFFICE = """
INSERT INTO department (code, name_zh, name_en, former, remit, emitted)
VALUES (:code, :code, '-', '', :remit, 1)
"""
PLANNED_CATEGORY = """
INSERT INTO reference_version (kind, code, since, definition, by)
VALUES ('category', '01', '2999-01-01', :definition, 'operator')
"""
VERSION = """
INSERT INTO reference_version (kind, code, since, definition, by, number)
SELECT 'place', code, :since, (to_jsonb(place) - 'emitted') || CAST(:changes AS jsonb), 'operator', :number
FROM place WHERE code = :code
"""


@pytest.fixture
def url(databases):
    name = "test_registry_earlier_streets"
    yield databases.copy("template1", name, owner="registry")
    databases.drop(name)


@pytest.fixture
def upgraded(url):
    migrate(url, MIGRATIONS, to="0108")
    database = patient_database(url, source="registry", pool_size=2)
    with database.engine.begin() as connection:
        connection.execute(sa.text(PLACES))
        for code, places in (("ALL", ["c2", "c3", "c4"]), ("PART", ["c2"])):
            remit = {"kind": "street", "supervisor": "DDC", "places": places, "categories": []}
            connection.execute(sa.text(OFFICE), {"code": code, "remit": json.dumps(remit)})
        for code, since, changes, number in (
            ("s01", "2020-01-01", {}, 1),
            ("c1", "2021-01-01", {"street": "旧城街道"}, 2),
            ("c1", "2022-01-01", {}, 3),
            ("c4", "2999-01-01", {"street": "新城街道"}, None),
        ):
            version = {"code": code, "since": since, "changes": json.dumps(changes), "number": number}
            connection.execute(sa.text(VERSION), version)
    migrate(url, MIGRATIONS, to="0109")
    yield database
    database.close()


def test_labels_and_offices_become_streets_in_the_tree_its_versions_and_its_events(upgraded):
    with upgraded.writing(Context.for_system()) as uow:
        present, versions = load_current_definitions(uow), list_versions(uow.connection)
    places = present.places
    check_versions(present._replace(departments={}), versions, since=date(2026, 1, 1))
    assert {
        code: (each.name_zh, bool(each.valid_to)) for code, each in places.items() if each.tier == "street"
    } == {
        "s01": ("城关街道", False),
        "s02": ("旧城街道", True),
        "s03": ("北山镇", False),
        "s04": ("新城街道", False),
    }
    assert [places[each].parent for each in ("c1", "c2", "c3", "c4")] == ["s01", "s03", "s03", "d"]
    assert [each.definition.parent for each in versions] == ["d", "s02", "s01", "s04"]
    assert versions[0].definition == places["s01"]
    assert [present.departments[each].remit.places for each in ("ALL", "PART")] == [("c4", "s03"), ("c2",)]

    *of_places, of_office = sent(upgraded)
    assert [(each.subject.removeprefix("place:"), each.sequence) for each in of_places] == [
        *(("s01", 2), ("s02", 1), ("s03", 1), ("s04", 1)),
        *(("c1", 3), ("c2", 2), ("c3", 2)),
    ]
    told = [envelope.decode_data(each.data, PlaceDefined) for each in of_places]
    assert told == [places[each.code].to_event() for each in told]
    assert (of_office.subject, of_office.sequence) == ("department:ALL", 2)
    assert envelope.decode_data(of_office.data, DepartmentDefined) == present.departments["ALL"].to_event()


@pytest.mark.parametrize(
    ("street_leads", "added"), [(False, {"城关街道办事处": ("s01",), "新城街道办事处": ("s04",)}), (True, {})]
)
def test_streets_get_offices_unless_cases_would_go_to_them_unasked(url, upgraded, street_leads, added):
    planned = {"code": "01", "name_zh": "-", "name_en": "-", "street_leads": street_leads}
    with upgraded.engine.begin() as connection:
        connection.execute(sa.text("DELETE FROM outbox"))
        connection.execute(sa.text(PLANNED_CATEGORY), {"definition": json.dumps(planned)})
    migrate(url, MIGRATIONS, to="0111")
    with upgraded.writing(Context.for_system()) as uow:
        new = [each for each in list_all_departments(uow.connection) if each.code not in ("ALL", "PART")]
    check_departments(new)
    assert {each.name_zh: each.remit.places for each in new} == added
    told = [envelope.decode_data(each.data, DepartmentDefined) for each in sent(upgraded)]
    assert told == [each.to_event() for each in new]
