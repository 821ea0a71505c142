"""The categories of an earlier release get the traits that their codes stood for."""

import json

import sqlalchemy as sa

from chassis.data.migrate import migrate
from contracts.categories import Flag, Purpose, Traits
from contracts.procedures import Procedure
from ops.servers.databases import Databases
from services.registry.places.organisation.repository import list_all_categories
from services.registry.places.organisation.version_repository import list_versions
from tests.support.patience import patient_database

BEFORE = """
INSERT INTO department (code, name_zh, name_en, former, emitted) VALUES ('RQS', '燃气公司', 'gas', '', 1);
INSERT INTO category (code, parent, name_zh, name_en, kind,
                     department, urgency, "limit", small, valid_from, emitted)
VALUES ('04', NULL, '公共安全', '-', NULL, NULL, NULL, NULL, false, '2012-06-01', 0),
       ('0402', '04', '燃气泄漏事故', '-', 'E', 'RQS', 'U', '2h', false, '2012-06-01', 1),
       ('0403', '04', '图书馆开放', '-', 'S', 'RQS', 'N', '2h', false, '2012-06-01', 1)
"""
PLANNED = """
INSERT INTO reference_version (kind, code, since, definition, by)
SELECT 'category', code, '2030-01-01', to_jsonb(category) || CAST(:planned AS jsonb), 'system'
FROM category WHERE code = '0403'
"""


def test_stored_and_planned_categories_keep_behaving_as_their_codes_made_them(databases: Databases) -> None:
    url = databases.copy("template1", "test_category_upgrade", owner="registry")
    migrate(url, "services.registry.migrations", to="0088")
    database = patient_database(url, source="registry", pool_size=2)
    try:
        with database.engine.begin() as connection:
            for statement in BEFORE.split(";"):
                connection.execute(sa.text(statement))
            connection.execute(sa.text(PLANNED), {"planned": json.dumps({"kind": "D"})})
        migrate(url, "services.registry.migrations")
        with database.reading() as connection:
            stored, (planned,) = list_all_categories(connection), list_versions(connection)
    finally:
        database.close()
    assert [each.traits for each in stored] == [
        Traits(),
        Traits(purposes=(Purpose.GAS_LEAK,), flags=(Flag.PUBLISHABLE, Flag.OUTAGE), resembles="0402"),
        Traits(flags=(Flag.OUTAGE,)),
    ]
    assert getattr(planned.definition, "traits", None) == Traits(procedure=Procedure.DISPUTE)
