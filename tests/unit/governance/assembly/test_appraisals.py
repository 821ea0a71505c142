"""An assembly appraises every member of the committee, and its corrections stay on record."""

from datetime import date, timedelta
from uuid import uuid4

import pytest
from msgspec import UNSET
from msgspec.structs import replace

from chassis.refusal import Conflict, IllegalTransition, Invalid
from contracts.governance.commands.assemblies import MemberVotes, RecordAppraisal
from contracts.governance.views.assemblies import AssemblyState
from contracts.registry.views.committees import OfficeHolder
from contracts.vocabulary import Role
from services.governance.assembly.appraisal import build_event, record_appraisal
from services.refusals import TextTooShort
from tests.unit.governance.assembly.test_assemblies import HELD_AT, IT, an_open_one, called, published
from tests.unit.governance.neighbours import A_RESIDENT

DISTRICT = A_RESIDENT._replace(role=Role.DISPATCHER)


def appraising(*names, votes=(170, 10, 7), **given):
    grades = dict(zip(("competent", "basically_competent", "incompetent"), votes, strict=True))
    return RecordAppraisal(**IT, members=tuple(MemberVotes(name=each, **grades) for each in names), **given)


def appraised(assembly, *names, by=A_RESIDENT, days=0, **given):
    return record_appraisal(assembly, appraising(*names, **given), by=by, now=HELD_AT + timedelta(days=days))


def holder(name, **changes):
    given = {"is_by_election": False, "first_day": date(2020, 1, 1), "is_serving": True} | changes
    return OfficeHolder(person_id=uuid4(), account_id=uuid4(), name=name, election_id=uuid4(), **given)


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
    names = ("周晓峰", "王伟", "王伟")
    in_office = tuple(map(holder, names))
    with pytest.raises(Invalid, match="every member"):
        appraised(an_open_one(), "周晓峰", "王伟", found_holders=in_office)
    assert appraised(an_open_one(), *names, "李红梅", found_holders=in_office).appraisals
    with pytest.raises(Invalid, match="once"):
        appraised(an_open_one(), *names, "周晓峰", found_holders=in_office)


def test_an_assembly_that_has_not_met_appraises_nobody():
    with pytest.raises(IllegalTransition):
        appraised(called(), "周晓峰")


@pytest.mark.parametrize(("votes", "has_failed"), [((0, 0, 93), False), ((93, 0, 94), True)])
def test_article_37_a_member_fails_by_the_majority_of_those_present(votes, has_failed):
    member, later = holder("周晓峰", is_serving=False), holder("李红梅", first_day=date(2100, 1, 1))
    given = {"votes": votes, "found_holders": (member, later)}
    assembly = appraised(an_open_one(present=187), "周晓峰", **given)
    event = build_event(assembly, appraising("周晓峰", **given), by=A_RESIDENT)
    assert event.by == A_RESIDENT.account_id
    assert (event.members, event.failed) == ((member.person_id,), (member.person_id,) * has_failed)


@pytest.mark.parametrize("state", [AssemblyState.CERTIFIED, AssemblyState.CANCELLED])
def test_article_37_the_committee_cannot_escape_by_certifying_or_cancelling(state):
    assert appraised(replace(published(), state=state), "周晓峰").appraisals
    with pytest.raises(Conflict, match="cancelled"):
        appraised(replace(called(), state=AssemblyState.CANCELLED), "周晓峰")


def test_the_committees_own_entry_ends_with_the_assembly_as_in_0_4_0():
    committee = A_RESIDENT._replace(role=Role.COMMITTEE)
    assert appraised(published(), "周晓峰", by=committee, days=40).appraisals[-1].by_district is UNSET
    with pytest.raises(IllegalTransition):
        appraised(replace(published(), state=AssemblyState.CERTIFIED), "周晓峰", by=committee)


def test_after_thirty_days_only_the_district_records_or_withdraws_an_appraisal():
    first = appraised(published(), "周晓峰", days=30)
    with pytest.raises(Conflict, match="ask the district"):
        appraised(first, "周晓峰", days=31, reason="改一改")
    withdrawn = appraised(first, by=DISTRICT, days=400, reason="登记错了会议")
    assert withdrawn.appraisals[-1].by_district
    assert build_event(withdrawn, appraising(), by=DISTRICT).is_withdrawn
    with pytest.raises(Invalid, match="every member"):
        appraised(published())
