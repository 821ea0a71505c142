"""Every part of a service belongs to one listed feature, and every table says what a deletion does to it."""

import re
from collections import Counter
from importlib import import_module
from pkgutil import walk_packages

import pytest
import sqlalchemy as sa

from chassis.features import Feature
from chassis.features.tables import PersonalData
from contracts.retention import RETENTION
from services.blackout import TextTable
from services.registry import hooks
from tests.support.features import SERVICES, find_changed_tables, list_features, list_tables

pytestmark = pytest.mark.parametrize("service", SERVICES)

# The store of cases rewrites the search index whenever a case's text changes.
ERASED_BY_A_STORE = {"case_words"}
NOT_FOR_DELETION = {hooks.DELETE_PLACE_ROWS, hooks.DELETE_UNREADABLE, hooks.SIGN_OUT}


def list_definitions(service):
    """Return the module, name and value of everything at the top level of a service's modules."""
    package = import_module(f"services.{service}")
    names = [each.name for each in walk_packages(package.__path__, f"{package.__name__}.")]
    modules = [import_module(each) for each in names if not re.search(r"\.migrations\b|_program$", each)]
    return [(each.__name__, name, value) for each in modules for name, value in vars(each).items()]


def list_tables_with_a_rule(service):
    """Return the tables of the retention rules, with those that a rule names in its text."""
    rules = [each for each in RETENTION if each.database == service]
    return {name for each in rules for name in (each.table, *re.findall(r"`(\w+)`", each.holds))}


def test_the_service_lists_every_feature(service):
    features = [each for each in list_definitions(service) if isinstance(each[2], Feature)]
    assert features
    assert [(module, name) for module, name, value in features if value not in list_features(service)] == []


@pytest.mark.parametrize("kind", ["commands", "queries", "events"])
def test_every_table_of_handlers_is_in_a_feature(service, kind):
    declared = {id(route) for feature in list_features(service) for route in getattr(feature, kind)}
    tables = {
        module: set(map(id, routes))
        for module, name, routes in list_definitions(service)
        if name == kind.upper() and isinstance(routes, tuple)
    }
    assert tables
    assert [module for module, routes in tables.items() if not routes <= declared] == []


def test_no_table_has_two_owners(service):
    owners = Counter(list_tables(list_features(service)))
    assert [table for table, count in owners.items() if count > 1] == []


def test_every_table_that_has_a_model_has_an_owner(service):
    """`tests/integration/features` also finds the tables that only a migration names."""
    models = {value.name for _, _, value in list_definitions(service) if isinstance(value, sa.Table)}
    assert models
    assert models - set(list_tables(list_features(service))) == set()


def test_a_table_with_a_retention_rule_is_declared_as_personal(service):
    features = list_features(service)
    personal = {*list_tables(features, PersonalData.ERASED), *list_tables(features, PersonalData.KEPT)}
    assert list_tables_with_a_rule(service) - personal == set()


def test_a_table_that_outlasts_a_deletion_has_a_reason(service):
    groups = [each for feature in list_features(service) for each in feature.tables]
    unexplained = {
        name
        for each in groups
        if each.personal_data is PersonalData.KEPT and not each.why
        for name in each.names
    }
    assert unexplained - list_tables_with_a_rule(service) == set()


def test_the_owner_of_an_erased_table_attaches_its_erasure_to_a_hook(service):
    """What a function erases only shows on a database; see the users of `find_missed_tables`."""
    missed = set()
    for feature in list_features(service):
        attached = [
            value for each in feature.hooks if each.hook not in NOT_FOR_DELETION for value in each.values
        ]
        statements = [each for each in attached if isinstance(each, str)]
        texts = {each.name for each in attached if isinstance(each, TextTable)}
        if not any(map(callable, attached)):
            missed |= (
                set(list_tables([feature], PersonalData.ERASED)) - find_changed_tables(statements) - texts
            )
    assert missed - ERASED_BY_A_STORE == set()
