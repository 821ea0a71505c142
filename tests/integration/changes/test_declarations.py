"""Every feature that names a person or a home says what each change does to its matters."""

from collections import Counter

import pytest

from chassis.features.tables import PersonalData
from contracts.changes import Change
from tests.integration.changes.probe import load_probes
from tests.support.features import SERVICES, list_features, list_tables
from tools.generate.changes import list_matters

# A table about homes may be declared as impersonal; `tests/integration/features` checks those about persons.
_TABLES_ABOUT_HOMES = """
SELECT table_name FROM information_schema.columns WHERE table_schema = 'public' AND column_name = 'household'
"""


@pytest.mark.parametrize("service", SERVICES)
def test_a_feature_that_names_a_person_or_a_home_has_an_entry(world, service):
    features = list_features(service)
    naming = {each.table_name for each in world.rows(service, _TABLES_ABOUT_HOMES)}
    naming |= set(list_tables(features)) - set(list_tables(features, PersonalData.NONE))
    silent = [sorted(naming & set(list_tables([each]))) for each in features if each.matters == ()]
    assert [tables for tables in silent if tables] == []


@pytest.mark.parametrize("matter", list_matters(), ids=lambda matter: matter.name)
def test_a_matter_has_one_effect_for_each_change(matter):
    assert Counter(change for change, _ in matter.list_effects()) == Counter(Change)


def test_every_matter_has_a_name_of_its_own_and_a_probe():
    assert sorted(each.name for each in list_matters()) == sorted(load_probes())
