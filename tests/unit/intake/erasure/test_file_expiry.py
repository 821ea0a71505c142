"""Which cases keep their files beyond the district's period."""

from datetime import timedelta

import pytest
from msgspec.structs import replace

from contracts.categories import Traits
from contracts.intake.views.applications import Application
from contracts.intake.views.proceedings import CaseProceeding
from contracts.procedures import Procedure
from contracts.vocabulary import MediaKind
from services.intake.case.model.danger import Danger
from services.intake.case.model.states import By, State
from services.intake.case.model.values import Accusation
from services.intake.erasure.expiry import needs_files
from tests.unit.intake.case.examples import ITEM
from tests.unit.intake.case.test_amending import FILES, NOW, a_case

EARLIER = NOW - timedelta(days=1)


@pytest.mark.parametrize(
    "change",
    [
        {"archived_at": NOW},
        {"state": State.CLOSED, "archived_at": None},
        {"state": State.REFUSED, "archived_at": None, "aside_at": EARLIER},
        {"cycle": 2},
        {"conferences": 1},
        {"danger": Danger(is_active=True)},
        {"accusation": Accusation()},
        {"stated_traits": Traits(procedure=Procedure.PETITION)},
        {"confidential_by": By.REPORTER},
        {"documents": (replace(FILES[0], kind=MediaKind.SOUND),)},
    ],
)
def test_only_an_uncontested_archived_case_gives_up_its_files(change):
    ordinary = a_case(state=State.ARCHIVED, archived_at=EARLIER)
    assert not needs_files(ordinary, before=NOW)
    assert needs_files(ordinary.with_changes(**change), before=NOW)


def test_an_applicants_papers_expire_even_if_she_has_withdrawn():
    record = CaseProceeding(application=Application(item=ITEM, taken_on=EARLIER.date()))
    withdrawn = a_case(state=State.CANCELLED, aside_at=EARLIER, proceeding=record)
    assert not needs_files(withdrawn, before=NOW)
    assert needs_files(withdrawn, before=EARLIER)
    assert needs_files(withdrawn.with_changes(state=State.REPORTED, aside_at=None), before=NOW)
