"""An assembly appraises every member of the committee, and its corrections stay on record."""

import pytest

from chassis.refusal import IllegalTransition, Invalid
from contracts.governance.commands.assemblies import MemberVotes, RecordAppraisal
from services.governance.assembly.appraisal import record_appraisal
from services.refusals import TextTooShort
from tests.unit.governance.assembly.test_assemblies import HELD_AT, IT, an_open_one, called, published
from tests.unit.governance.neighbours import THE_COMMITTEE


def appraising(*names, votes=(170, 10, 7), **given):
    grades = dict(zip(("competent", "basically_competent", "incompetent"), votes, strict=True))
    return RecordAppraisal(**IT, members=tuple(MemberVotes(name=each, **grades) for each in names), **given)


def appraised(assembly, *names, **given):
    return record_appraisal(assembly, appraising(*names, **given), by=THE_COMMITTEE, now=HELD_AT)


def test_a_correction_needs_a_reason_and_keeps_the_earlier_votes():
    first = appraised(published(), "周晓峰")
    with pytest.raises(TextTooShort):
        appraised(first, "周晓峰", votes=(187, 0, 0))
    second = appraised(first, "周晓峰", votes=(107, 10, 70), reason="抄错了数字")
    assert [(each.members[0].incompetent, each.reason) for each in second.appraisals] == [
        (7, None),
        (70, "抄错了数字"),
    ]


@pytest.mark.parametrize("votes", [(0, 0, 0), (180, 7, 1)])
def test_the_votes_fit_those_present(votes):
    with pytest.raises(Invalid, match="at least one vote"):
        appraised(an_open_one(present=187), "周晓峰", votes=votes)


def test_no_member_in_office_is_left_out_not_even_a_namesake():
    in_office = ("周晓峰", "王伟", "王伟")
    with pytest.raises(Invalid, match="every member"):
        appraised(an_open_one(), "周晓峰", "王伟", found_members=in_office)
    assert appraised(an_open_one(), *in_office, "李红梅", found_members=in_office).appraisals


def test_an_assembly_that_has_not_met_appraises_nobody():
    with pytest.raises(IllegalTransition):
        appraised(called(), "周晓峰")
