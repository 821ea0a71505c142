"""The handover's first day, recalls, and who records an appraisal, by 居委会组织法 (2026)."""

from datetime import date
from uuid import uuid4

import pytest
from msgspec.structs import replace

from chassis.context import Context
from chassis.local_time import to_local_day
from chassis.principal import WINDOW
from contracts.governance.commands import boxes, votes
from contracts.governance.commands import committee_elections as commands
from contracts.governance.views.rules import Subject
from contracts.registry.events import SupervisorsChanged
from contracts.registry.views.committees import OfficeHolder
from contracts.todo_queries import ListGovernanceTodos
from contracts.todos import TodoKind
from contracts.vocabulary import RollKind
from services.governance.assembly.repository import Assemblies
from services.governance.election.result_day import follow_results
from services.governance.service import EVENTS
from services.governance.vote.stalled_recalls import pass_to_district
from services.todos import list_todos
from tests.integration.governance.asking import know_places
from tests.integration.governance.election.test_committee_elections import events, hold_run_off, published_tie
from tests.integration.governance.election.test_elections import verified
from tests.support import committee_election as election
from tests.support import electing
from tests.support.committee_election import CLERK, DISTRICT, ELECTION, FIRST, SECOND, lead, person, take
from tests.support.messages import an_event
from tests.support.voting import ask, now, pass_time
from tests.unit.governance.a_vote import COMMITTEE, DAY, VOTE, drafting, elector
from tests.unit.governance.assembly.test_appraisals import appraising
from tests.unit.governance.assembly.test_assemblies import an_open_one

DIRECTOR = OfficeHolder(
    person_id=person(10),
    account_id=uuid4(),
    name="选民10",
    election_id=ELECTION,
    is_by_election=False,
    first_day=date(2026, 1, 1),
    is_serving=True,
)
FACTS = votes.RecallFacts(members=(DIRECTOR,), representatives=tuple(map(person, range(12))))
RECALL = {"subject": Subject.RECALL, "seats": None, "found_for_recall": FACTS}
NAMED = RECALL | {"recalls": DIRECTOR.person_id}


def result_days(database):
    follow_results(database)
    return [each["result_on"] for each in events(database, "result_changed")]


def test_article_25_the_handover_counts_from_the_first_result_whatever_follows(database):
    published_tie(database)
    day = str(to_local_day(now(database)))
    assert result_days(database) == [day]
    pass_time(database, 2 * DAY)
    assert lead(database, boxes.RecountBox, box=3, reason="再数一遍").get("code") is None
    assert result_days(database) == [day]
    election.settle(database, 3, 10, (6, 4, 7, 3, 8, 5, 5, 1), written=[(election.Post.MEMBER, 30, 6)])
    assert lead(database, boxes.AnnounceResult)["state"] == "published"
    hold_run_off(database)
    pass_time(database, 16 * DAY)
    assert result_days(database) == [day]
    for each in (FIRST, SECOND):
        lead(database, votes.CertifyVote, each)
    take(database, commands.TakeOffice)
    assert events(database, "committee_elected")[0]["result_on"] == day


def test_article_25_the_handover_follows_its_election_committee_and_falls_with_the_result(database):
    published_tie(database)
    follow_results(database)
    take(database, commands.LeaveElectionCommittee, person_id=person(2), reason="生病住院")
    assert events(database, "result_changed")[-1]["presiding"] == [str(person(0)), str(person(1))]
    lead(database, votes.VoidVote, by=DISTRICT, reason="伪造选票")
    assert result_days(database)[-1] is None


def test_a_committees_election_that_a_release_called_keeps_its_handover_from_taking_office(database):
    published_tie(database)
    with database.engine.begin() as connection:
        connection.exec_driver_sql("UPDATE vote SET follows_register = DEFAULT")
    assert result_days(database) == []
    pass_time(database, 16 * DAY)
    lead(database, votes.CertifyVote)
    take(database, commands.TakeOffice, confirmed=True)
    assert "result_on" not in events(database, "committee_elected")[0]


def elect(database, form=RollKind.ADULTS):
    published_tie(database)
    pass_time(database, 16 * DAY)
    lead(database, votes.CertifyVote)
    take(database, commands.TakeOffice, confirmed=True)
    with database.engine.begin() as connection:
        connection.exec_driver_sql("UPDATE vote SET roll_kind = %s WHERE id = %s", (form.value, FIRST))


def hold(database, yes, no):
    electing.open_vote(database, days=0)
    electing.cast_all(database, *[("yes",)] * yes, *[("no",)] * no)
    return electing.count(database)


@pytest.mark.parametrize("form", [RollKind.ADULTS, RollKind.HOUSEHOLDS, RollKind.REPRESENTATIVES])
def test_article_20_a_recall_has_the_form_of_the_members_election(database, form):
    elect(database, form)
    for other in {RollKind.ADULTS, RollKind.HOUSEHOLDS, RollKind.REPRESENTATIVES} - {form}:
        assert ask(database, drafting(**NAMED, roll_kind=other))[0]["code"] == "rule_unfit"
    stranger = drafting(**RECALL, recalls=person(11), roll_kind=form)
    assert ask(database, stranger)[0]["fields"] == {"field": "recalls"}
    assert ask(database, drafting(**NAMED, roll_kind=form))[0]["state"] == "draft"


def test_article_20_a_released_program_still_drafts_a_recall_in_the_right_form(database):
    elect(database, RollKind.HOUSEHOLDS)
    assert ask(database, drafting(**RECALL, roll_kind=RollKind.ADULTS))[0]["code"] == "rule_unfit"
    assert ask(database, drafting(**RECALL, roll_kind=RollKind.HOUSEHOLDS))[0]["state"] == "draft"


def test_article_20_a_member_takes_no_step_of_their_own_recall(database):
    elect(database)
    member, draft = replace(COMMITTEE, subject=str(DIRECTOR.account_id)), drafting(**NAMED)
    assert ask(database, draft, by=member)[0].get("code") == "forbidden"
    assert ask(database, drafting(**NAMED))[0]["state"] == "draft"
    other = {name: getattr(draft, name) for name in ("place", "roll_kind", "mode", "title", "text")}
    tried = (
        electing.lead(database, votes.EditDraft, by=member, subject=Subject.QUESTION, **other),
        electing.lead(database, votes.BindRule, by=member, rule="CN-2026.recall"),
        electing.lead(database, votes.VoidVote, by=member, reason="不办了"),
    )
    assert [each.get("code") for each in tried] == ["forbidden"] * 3


@pytest.mark.parametrize(
    ("yes", "no", "state"), [(5, 3, "failed_quorum"), (4, 5, "rejected"), (5, 4, "certified")]
)
def test_article_20_over_two_thirds_of_the_representatives_decide_a_recall(
    database, tmp_path, yes, no, state
):
    elect(database, RollKind.REPRESENTATIVES)
    electing.freeze(
        database, rule="CN-2026.recall.representatives", roll_kind=RollKind.REPRESENTATIVES, **NAMED
    )
    assert events(database, "roll.requested")[-1]["representatives"] == list(map(str, FACTS.representatives))
    counted = hold(database, yes, no)
    assert (counted if counted == "failed_quorum" else electing.make_final(database)) == state
    recalled = [each["person_id"] for each in events(database, "member_recalled")]
    assert recalled == [str(DIRECTOR.person_id)] * (state == "certified")
    verified(database, VOTE, tmp_path)


def list_due(database, who):
    """Return in how many days each of somebody's votes is due, after the timer has run."""
    pass_to_district(database)
    found = list_todos(database, who, ListGovernanceTodos(kinds=(TodoKind.VOTE,), limit=9)).items
    return [round((each.due_at - now(database)) / DAY) for each in found]


def test_a_committee_neither_calls_off_nor_postpones_its_recall(database):
    elect(database)
    electing.freeze(database, rule="CN-2026.recall", **NAMED)
    assert electing.lead(database, votes.VoidVote, reason="不办了")["code"] == "forbidden"
    late = {"opens_at": now(database) + DAY, "closes_at": now(database) + 61 * DAY}
    assert electing.lead(database, votes.GiveNotice, **late)["fields"] == {"field": "closes_at"}
    pass_time(database, electing.seen(database).drafted_at + 20 * DAY - now(database))
    assert [electing.lead(database, votes.TakeBack)["state"] for _ in range(3)][-1] == "draft"
    other = {
        name: getattr(drafting(**NAMED), name) for name in ("place", "roll_kind", "mode", "title", "text")
    }
    for subject in (Subject.QUESTION, Subject.RECALL):
        edited = electing.lead(database, votes.EditDraft, subject=subject, found_for_recall=FACTS, **other)
        assert edited["code"] == "forbidden"
    member = replace(COMMITTEE, subject=str(DIRECTOR.account_id))
    assert [list_due(database, each) for each in (COMMITTEE, member, DISTRICT)] == [[10], [], []]
    assert electing.lead(database, votes.BindRule, by=DISTRICT, rule="CN-2026.recall")["code"] == "forbidden"
    pass_time(database, 10 * DAY)
    assert [list_due(database, each) for each in (COMMITTEE, DISTRICT)] == [[], [7]]
    bound = [
        electing.lead(database, votes.BindRule, by=each, rule="CN-2026.recall")
        for each in (COMMITTEE, DISTRICT)
    ]
    assert [each.get("code") for each in bound] == ["forbidden", None]


@pytest.mark.parametrize("is_published", [False, True])
def test_the_district_finishes_a_recall_that_the_committee_leaves_lying(database, tmp_path, is_published):
    elect(database)
    electing.freeze(database, rule="CN-2026.recall", **NAMED)
    hold(database, 8, 1)
    days = electing.seen(database).rule_data.publication_days
    if is_published:
        electing.lead(database, votes.PublishResult)
    pass_time(database, (13 + days if is_published else 6) * DAY)
    assert [list_due(database, each) for each in (COMMITTEE, DISTRICT)] == [[1], []]
    pass_time(database, DAY)
    assert [list_due(database, each) for each in (COMMITTEE, DISTRICT)] == [[], [7]]
    assert electing.lead(database, votes.RecountVote)["code"] == "forbidden"
    if not is_published:
        electing.lead(database, votes.PublishResult, by=DISTRICT)
        pass_time(database, days * DAY)
    assert electing.lead(database, votes.CertifyVote, by=DISTRICT)["state"] == "certified"
    assert len(events(database, "member_recalled")) == 1
    verified(database, VOTE, tmp_path)


def test_the_district_starts_a_recall_and_no_other_vote(database):
    know_places(database)
    elect(database)
    assert ask(database, drafting(), by=DISTRICT)[0]["code"] == "forbidden"
    assert ask(database, drafting(**NAMED, command_id=uuid4()), by=DISTRICT)[0]["state"] == "draft"
    assert [list_due(database, each) for each in (COMMITTEE, DISTRICT)] == [[], [7]]


def test_nobody_is_recalled_under_another_name(database):
    elect(database)
    electing.freeze(database, rule="CN-2026.recall", title="罢免选民12", **NAMED)
    electing.notice(database)
    times = {"opens_at": now(database) + DAY, "closes_at": now(database) + 2 * DAY, "reason": "写错了"}
    assert electing.lead(database, votes.CorrectNotice, title="罢免选民12", **times)["fields"] == {
        "field": "title"
    }
    assert electing.lead(database, votes.CorrectNotice, **times)["state"] == "noticed"
    assert electing.seen(database).title == "罢免居民委员会成员选民10"


def test_a_recall_as_a_release_drafted_it_ends_under_its_old_rules(database, tmp_path):
    """It names nobody and has another form than the election that was held since."""
    old = drafting(subject=Subject.RECALL, title="罢免老主任")
    ask(database, old)
    elect(database, RollKind.HOUSEHOLDS)
    fields = {name: getattr(old, name) for name in ("place", "subject", "roll_kind", "mode", "title", "text")}
    assert electing.lead(database, votes.EditDraft, found_for_recall=FACTS, **fields)["state"] == "draft"
    electing.freeze_drafted(database, rule="CN-2026.recall")
    hold(database, 6, 3)
    assert (electing.make_final(database), events(database, "member_recalled")) == ("certified", [])
    verified(database, VOTE, tmp_path)


def test_an_election_as_a_release_began_it_ends_without_a_handover(database, tmp_path):
    electing.freeze(database)
    electing.name(database, 0, 1, 2)
    electing.open_vote(database)
    electing.cast_all(database, *[("c0", "c1")] * 10)
    electing.count(database)
    assert (electing.make_final(database), result_days(database)) == ("certified", [])
    verified(database, VOTE, tmp_path)


def test_article_37_only_the_appraisal_of_supervisors_or_the_district_counts(database):
    assembly = replace(an_open_one(), community="c01", opened_at=now(database))
    with database.writing(Context.for_system()) as uow:
        uow.store(Assemblies).put(assembly.id, assembly)
    chosen = SupervisorsChanged(community="c01", members=(person(1),))
    EVENTS.process(database, [an_event(chosen, subject="supervisors:c01", sequence=1, source="registry")])

    def record(by):
        command = appraising("选民10", votes=(7, 10, 170), found_holders=(DIRECTOR,), reason="核对原件")
        return ask(database, replace(command, command_id=uuid4()), by=by)[0].get("code")

    supervisor = replace(elector(1), scope={"community": "c01"})
    by_window = replace(supervisor, scope=supervisor.scope | {WINDOW: ""})
    also_on_committee = replace(COMMITTEE, roles=COMMITTEE.roles | DISTRICT.roles)
    assert set(map(record, (replace(supervisor, subject=str(person(2))), by_window))) == {"forbidden"}
    staff = (COMMITTEE, CLERK, also_on_committee)
    assert (set(map(record, staff)), events(database, "members_appraised")) == ({None}, [])
    assert [record(supervisor), record(DISTRICT)] == [None, None]
    assert set(map(record, staff)) == {"conflict"}
    told = [(each["version"], each["failed"]) for each in events(database, "members_appraised")]
    assert told == [(version, [str(DIRECTOR.person_id)]) for version in (4, 5)]
