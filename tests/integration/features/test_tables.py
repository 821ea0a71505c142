"""The tables that the features declare are those that the migrations create."""

import re

import psycopg
import pytest

from chassis.features.tables import PersonalData
from tests.support.features import SERVICES, list_features, list_tables

COLUMNS = """
SELECT table_name, column_name FROM information_schema.columns
JOIN information_schema.tables USING (table_schema, table_name)
WHERE table_schema = 'public' AND table_type = 'BASE TABLE' AND table_name <> 'alembic_version'
"""
ABOUT_A_PERSON = re.compile(
    r"(^|_)(person|account|caller|guest|reporter|actor|author|principal|member|phone|by)s?(_ids?)?$"
)
# These are about offices and departments.
FALSE_ALARMS = {("district_profile", "phones"), ("figure_case", "missed_by")}


@pytest.fixture(scope="module", params=SERVICES)
def service(request):
    return request.param


@pytest.fixture(scope="module")
def columns(service, shared_database):
    with psycopg.connect(shared_database(service)) as connection:
        return set(connection.execute(COLUMNS))


def test_every_table_has_an_owner_and_every_declared_table_exists(service, columns):
    assert {table for table, _ in columns} == set(list_tables(list_features(service)))


def test_no_impersonal_table_has_a_column_about_a_person(service, columns):
    impersonal = list_tables(list_features(service), PersonalData.NONE)
    found = {
        (table, column) for table, column in columns if table in impersonal and ABOUT_A_PERSON.search(column)
    }
    assert found - FALSE_ALARMS == set()
