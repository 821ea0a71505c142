"""What is done with a window code is marked, and it takes back no earlier danger."""

import pytest
from msgspec.structs import replace

from chassis.principal import WINDOW
from contracts.intake.commands.danger import StateDanger
from contracts.intake.queries import GetTimeline
from services.intake.case.queries.cases import get_timeline
from tests.integration.intake.case.test_reporters_words import CLERK, RESIDENT, code_of, do, receipt, reported

BY_CODE = replace(RESIDENT, scope={**RESIDENT.scope, WINDOW: ""})


@pytest.mark.parametrize("secrecy", [{}, {"anonymous": True}, {"confidential": True}], ids=str)
def test_the_clerk_sees_the_mark_unless_it_would_tell_her_a_secret_reporter(intake, secrecy):
    case = reported(intake, BY_CODE, **secrecy)
    first, *_ = get_timeline(intake.database, CLERK, GetTimeline(case_id=case.case_id)).entries
    assert ("window_code" in first.detail) == (not secrecy)


def test_it_can_confirm_the_danger_in_an_earlier_report_but_not_deny_it(intake):
    case = reported(intake, text="楼道里好像有点煤气味", category=None)
    assert code_of(do(intake, StateDanger, case, BY_CODE, in_danger=False)) == "forbidden"
    assert receipt(do(intake, StateDanger, case, BY_CODE, in_danger=True)).danger
