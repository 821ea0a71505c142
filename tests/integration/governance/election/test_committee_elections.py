"""The election of a whole committee: who presides, its rounds, and the winners' taking office."""

from uuid import uuid4, uuid5

import msgspec
import pytest
from sqlalchemy import text

from chassis.context import Context
from chassis.local_time import to_local_day
from contracts.governance.commands import boxes, representatives, votes
from contracts.governance.commands import committee_elections as commands
from contracts.governance.commands.elections import WithdrawCandidate
from contracts.governance.election_queries import GetElectionDesk, ListOwnElections
from contracts.governance.queries import GetRepresentatives, ListObjections, ListVoteActions
from contracts.governance.views.assemblies import AssemblyState, Seat
from contracts.governance.views.rules import Counts, Subject
from contracts.registry.views.people import AdultResident
from contracts.todo_queries import ListGovernanceTodos
from contracts.todos import TodoKind
from contracts.vocabulary import Post
from services.governance.assembly import queries as assembly_queries
from services.governance.assembly.assembly import AgendaPoint, Assembly
from services.governance.assembly.repository import Assemblies
from services.governance.election import queries
from services.governance.vote import queries as vote_queries
from services.todos import list_todos
from tests.contract.samples import committee_elections as samples
from tests.support import committee_election as election
from tests.support import electing
from tests.support.committee_election import (
    CHAIR,
    CLERK,
    DISTRICT,
    ELECTION,
    FIRST,
    MEMBER,
    SECOND,
    THIRD,
    found,
    lead,
    person,
    seen,
    take,
)
from tests.support.voting import ask, now, pass_time
from tests.unit.governance.a_vote import COMMITTEE, DAY, drafting, elector
from tests.unit.governance.builders import somebody

FORBIDDEN = "forbidden"


def events(database, name):
    with database.reading() as connection:
        bodies = connection.scalars(text("SELECT body FROM outbox ORDER BY id"))
        decoded = [msgspec.json.decode(bytes(each)) for each in bodies]
    return [each["data"] for each in decoded if name in each["type"]]


def register(database, numbers, seat):
    for number in numbers:
        adult = AdultResident(person_id=person(number), household="c01-g01-h1")
        message = representatives.AddRepresentative(
            command_id=uuid4(), person_id=person(number), seat=seat, found_adults=(adult,)
        )
        assert "code" not in ask(database, message)[0]


def published_tie(database):
    election.prepare(database)
    election.close(database)
    assert election.count_with_a_tie(database)["state"] == "published"


def hold_run_off(database):
    assert take(database, commands.BeginNextRound)["vote_id"] == str(SECOND)
    election.open_vote(database, SECOND, days=0)
    election.close(database)
    for box, returned, tally in ((3, 10, (4, 6)), (2, 20, (8, 12)), (1, 30, (14, 16))):
        election.settle(database, box, returned, dict(zip(("c06", "c07"), tally, strict=True)), vote=SECOND)
    assert lead(database, boxes.AnnounceResult, SECOND)["state"] == "published"


def read_objections(database, by):
    return [
        each.text for each in vote_queries.list_objections(database, by, ListObjections(vote_id=FIRST)).items
    ]


def test_an_election_goes_from_its_committee_through_a_run_off_to_the_winners_in_office(database):
    register(database, [40], Seat.COMMITTEE)
    published_tie(database)
    assert (seen(database).next_round, seen(database).warnings) == ("run_off", ())
    hold_run_off(database)
    assert take(database, commands.TakeOffice)["code"] == "conflict"
    pass_time(database, 16 * DAY)
    assert lead(database, votes.CertifyVote, SECOND)["code"] == "conflict"
    assert [lead(database, votes.CertifyVote, each)["state"] for each in (FIRST, SECOND)] == ["certified"] * 2
    assert "code" not in take(database, commands.TakeOffice)

    (elected,) = events(database, "committee_elected")
    posts = {10: "director", 12: "deputy", 14: "member", 30: "member", 16: "member"}
    assert elected["members"] == [{"person_id": str(person(n)), "post": post} for n, post in posts.items()]
    assert events(database, "committee_changed")[-1]["members"] == []
    members = assembly_queries.list_representatives(database, COMMITTEE, GetRepresentatives()).members
    assert {each.person_id for each in members} == set(map(person, posts))
    assert seen(database).stage == "in_office"
    assert take(database, commands.TakeOffice)["code"] == "conflict"


def test_seats_stay_empty_only_if_that_is_confirmed_and_the_size_is_then_warned_of(database):
    published_tie(database)
    pass_time(database, 16 * DAY)
    lead(database, votes.CertifyVote)
    assert take(database, commands.TakeOffice)["code"] == "please_confirm"
    take(database, commands.TakeOffice, confirmed=True)
    assert seen(database).warnings == ("size",)


def test_the_outgoing_committee_can_take_no_step_of_its_own_re_election(database):
    election.form(database)
    assert election.call(database, by=COMMITTEE)["code"] == FORBIDDEN
    election.freeze(database)
    assert lead(database, votes.VoidVote, by=COMMITTEE, reason="不想选了")["code"] == FORBIDDEN
    assert lead(database, votes.TakeBack, by=COMMITTEE)["code"] == FORBIDDEN
    assert election.plan(database, by=COMMITTEE)["code"] == FORBIDDEN
    assert vote_queries.list_vote_actions(database, COMMITTEE, ListVoteActions(vote_id=FIRST)).actions == ()
    assert ask(database, drafting(subject=Subject.RUN_OFF, run_off_of=FIRST))[0]["code"] == FORBIDDEN
    again = {"members": tuple(map(person, (5, 6, 7))), "found_persons": found(5, 6, 7)}
    assert take(database, commands.ReplaceElectionCommittee, by=COMMITTEE, **again)["code"] == FORBIDDEN


def test_the_committee_cannot_appoint_an_election_committee_without_an_assembly(database):
    assert election.form(database, by=COMMITTEE)["fields"]["field"] == "assembly_id"
    assert "code" not in election.form(database)
    assert election.form(database, election_id=uuid4())["code"] == "conflict"


@pytest.mark.parametrize(
    "scope", [{"window": ""}, {"phone": "shared"}, {"unconfirmed_since": "2999-01-01T00:00:00Z"}]
)
def test_a_session_that_a_clerk_could_have_opened_does_not_preside(database, scope):
    election.form(database)
    doubtful = msgspec.structs.replace(CHAIR, scope=CHAIR.scope | scope)
    assert election.call(database, by=doubtful)["code"] == FORBIDDEN


def test_a_member_who_stands_has_to_leave_and_then_has_no_rights(database):
    election.form(database)
    election.freeze(database)
    with_member = (1, *range(11, 18))
    assert election.nominate(database, with_member)["fields"]["member"] == str(person(1))
    leaving = {"person_id": person(1), "reason": "本人参选"}
    assert take(database, commands.LeaveElectionCommittee, by=THIRD, **leaving)["code"] == FORBIDDEN
    take(database, commands.LeaveElectionCommittee, by=MEMBER, **leaving)
    assert "code" not in election.nominate(database, with_member)
    assert election.plan(database, by=MEMBER)["code"] == FORBIDDEN
    assert seen(database).warnings == ("few_presiding",)
    assert [
        len(queries.list_own_elections(database, by, ListOwnElections()).items) for by in (CHAIR, MEMBER)
    ] == [
        1,
        0,
    ]


def test_a_declared_relative_blocks_the_nomination_and_a_later_declaration_ends_the_membership(database):
    election.form(database)
    election.freeze(database)
    declare = {"relatives": (person(10),), "found_persons": found(10)}
    take(database, commands.DeclareRelatives, by=MEMBER, person_id=person(1), **declare)
    assert election.nominate(database)["fields"]["member"] == str(person(1))
    seats = [
        queries.get_election_desk(database, by, GetElectionDesk(election_id=ELECTION)).seats
        for by in (CHAIR, COMMITTEE)
    ]
    assert [len(each[1].relatives) for each in seats] == [1, 0]
    assert [each.has_declared for each in seats[0]] == [False, True, False]
    take(database, commands.LeaveElectionCommittee, person_id=person(1), reason="配偶参选")
    election.nominate(database)
    take(database, commands.DeclareRelatives, by=THIRD, person_id=person(2), **declare)
    assert [each.name for each in seen(database).members if each.left_at is None] == ["选民0"]


def test_a_committee_that_would_be_small_or_without_a_woman_is_warned_of(database):
    election.form(database)
    election.freeze(database, deputies=0, members=1)
    election.nominate(database, (11, 13, 15, 17), [Post.DIRECTOR] * 2 + [Post.MEMBER] * 2)
    assert set(seen(database).warnings) == {"size", "no_woman"}
    take(database, commands.ChangePosts, title="居委会换届选举", deputies=1, members=3)
    assert (seen(database).warnings, electing.seen(database, FIRST).candidates) == ((), ())


def test_each_post_needs_more_candidates_than_seats_and_all_are_on_the_roll(database):
    election.form(database)
    election.freeze(database)
    assert election.nominate(database, range(10, 17), election.POSTS[:-1])["fields"]["post"] == "member"
    assert election.nominate(database, (*range(10, 17), 500))["fields"]["candidate"] == str(person(500))


def test_election_day_is_more_than_twenty_days_after_the_roll(database):
    election.form(database)
    assert election.call(database, day=to_local_day(now(database)) + 20 * DAY)["fields"]["field"] == "day"


def test_representatives_elect_from_among_all_electors_and_have_no_proxies(database):
    election.form(database)
    assert election.call(database, form="representatives")["fields"]["field"] == "form"
    register(database, range(10), Seat.REPRESENTATIVE)
    register(database, [40], Seat.COMMITTEE)
    election.freeze(database, 10, form="representatives")
    assert events(database, "roll.requested")[0]["representatives"] == [str(person(n)) for n in range(10)]
    assert "code" not in election.nominate(database)
    assert (
        electing.mandate(database, 3, 4, vote=FIRST, by=CHAIR)["fields"]["rule"]
        == "CN-2026.election.representatives"
    )


def count_complaints(database, reader):
    query = ListGovernanceTodos(kinds=(TodoKind.ELECTION, TodoKind.VOTE), limit=10)
    return [each.count for each in list_todos(database, reader, query).items]


def test_only_the_district_reads_and_answers_what_is_said_against_the_election(database):
    published_tie(database)
    objection, complaint = uuid4(), uuid4()
    lead(database, votes.ObjectToVote, by=elector(11), objection_id=objection, text="计票有误")
    lead(database, votes.ComplainOfElection, by=elector(12), objection_id=complaint, text="有人拉票")
    assert [read_objections(database, by) for by in (CHAIR, COMMITTEE, CLERK)] == [[], [], []]
    assert read_objections(database, DISTRICT) == ["计票有误", "有人拉票"]
    assert all(each.due_at == each.raised_at + 10 * DAY for each in electing.seen(database, FIRST).objections)
    assert [each["about"] for each in events(database, "contested")] == ["result", "conduct"]
    assert [count_complaints(database, by) for by in (DISTRICT, COMMITTEE)] == [[2], []]

    pass_time(database, 16 * DAY)
    for each in (objection, complaint):
        answer = {"objection_id": each, "upheld": False, "reason": "经核查不成立"}
        assert lead(database, votes.CertifyVote)["code"] == "objections_open"
        assert [
            lead(database, votes.AnswerObjection, by=by, **answer)["code"] for by in (CHAIR, COMMITTEE)
        ] == [FORBIDDEN] * 2
        assert lead(database, votes.AnswerObjection, by=DISTRICT, **answer)["upheld"] is False
    assert count_complaints(database, DISTRICT) == []
    assert lead(database, votes.CertifyVote)["state"] == "certified"


@pytest.mark.parametrize("is_held", [False, True])
def test_a_recount_that_breaks_the_tie_voids_the_run_off_and_one_that_keeps_it_does_not(database, is_held):
    published_tie(database)
    if is_held:
        hold_run_off(database)
    else:
        take(database, commands.BeginNextRound)
    for votes_for_c06, is_void in ((5, False), (6, True)):
        lead(database, boxes.RecountBox, box=3, reason="漏计一张")
        assert seen(database).warnings == ()
        election.settle(database, 3, 10, (6, 4, 7, 3, 8, votes_for_c06, 5, 1), written=[(Post.MEMBER, 30, 6)])
        lead(database, boxes.AnnounceResult)
        assert (electing.seen(database, SECOND).state == "voided") is is_void
    assert [each.name for each in seen(database).winners][2:] == ["选民14", "选民30", "选民15"]


def test_a_run_off_is_voided_with_the_round_before_it(database):
    published_tie(database)
    hold_run_off(database)
    lead(database, votes.VoidVote, by=DISTRICT, reason="有人贿选")
    assert (seen(database).stage, seen(database).winners) == ("preparing", ())


def test_a_round_in_which_too_few_voted_is_repeated_on_the_same_roll(database):
    election.prepare(database)
    election.close(database)
    for box in (1, 2, 3):
        election.settle(database, box, 10, (6, 4, 7, 3, 8, 5, 5, 1))
    assert lead(database, boxes.AnnounceResult)["state"] == "failed_quorum"
    complaint = lead(
        database, votes.ComplainOfElection, by=elector(12), objection_id=uuid4(), text="漏计一箱"
    )
    assert complaint["about"] == "conduct"
    take(database, commands.BeginNextRound)
    again = electing.seen(database, SECOND)
    assert (again.state, again.roll.roll_id, again.options) == (
        "roll_frozen",
        uuid5(FIRST, "roll 1"),
        election.CODES,
    )
    assert [each.stage for each in election.boxes_of(database, SECOND).items] == ["sealed"] * 3
    assert lead(database, votes.TakeBack, SECOND)["code"] == "illegal_transition"


@pytest.mark.parametrize(
    "by",
    [elector(50), CLERK, somebody("neighbour", "committee", community="c02"), somebody("it", "operator")],
)
def test_nobody_else_takes_a_step_of_an_election(database, by):
    election.form(database)
    for sample in samples.COMMANDS:
        if isinstance(sample, commands.ElectionCommand):
            message = msgspec.structs.replace(sample, command_id=uuid4(), election_id=ELECTION)
            assert ask(database, message, by=by)[0]["code"] == FORBIDDEN, sample.method


def test_the_committee_records_whom_an_assembly_has_chosen_and_needs_a_later_one_to_change_that(database):
    point = AgendaPoint(id=uuid4(), question="推选居民选举委员会", topic_id=None, passed=True)
    held = Assembly(
        id=uuid4(),
        community="c01",
        title="居民代表会议",
        state=AssemblyState.CLOSED,
        rule="CN-2026.assembly",
        rule_hash="",
        publication_days=15,
        notice_days=0,
        counts=Counts(m=30),
        convened_by=person(40),
        convened_at=now(database) - 2 * DAY,
        sitting=1,
        held_at=now(database) - DAY,
        venue="活动室",
        agenda=(point,),
    )
    undecided = msgspec.structs.replace(
        held, id=uuid4(), agenda=(msgspec.structs.replace(point, passed=False),)
    )
    with database.writing(Context.for_system(correlation_id="")) as uow:
        for each in (held, undecided):
            uow.store(Assemblies).put(each.id, each)
    assert "passed nothing" in election.form(database, by=COMMITTEE, assembly_id=undecided.id)["detail"]
    assert "code" not in election.form(database, by=COMMITTEE, assembly_id=held.id)

    others = {"members": tuple(map(person, (5, 0, 7))), "found_persons": found(5, 0, 7)}
    refused = take(database, commands.ReplaceElectionCommittee, by=COMMITTEE, assembly_id=held.id, **others)
    assert "later assembly" in refused["detail"]
    take(database, commands.ReplaceElectionCommittee, by=DISTRICT, **others)
    assert [(each.name, each.is_chair) for each in seen(database).members[:2]] == [
        ("选民5", True),
        ("选民0", False),
    ]
    assert events(database, "committee_changed")[-1]["joined"] == [str(person(5)), str(person(7))]


def test_only_the_district_records_that_a_winner_withdraws_and_a_recount_keeps_who_it_was(database):
    published_tie(database)
    assert lead(database, WithdrawCandidate, candidate="c01")["code"] == FORBIDDEN
    assert lead(database, WithdrawCandidate, by=DISTRICT, candidate="w1")["state"] == "published"
    lead(database, boxes.RecountBox, box=3, reason="漏计一张")
    written = [(Post.DIRECTOR, 31, 1), (Post.MEMBER, 30, 6)]
    election.settle(database, 3, 10, (6, 3, 7, 3, 8, 5, 5, 1), written=written)
    lead(database, boxes.AnnounceResult)
    assert [each.name for each in electing.seen(database, FIRST).candidates if each.withdrawn] == ["选民30"]


def test_an_upheld_complaint_leaves_the_district_ten_days_to_void_the_round(database):
    published_tie(database)
    complaint = uuid4()
    lead(database, votes.ComplainOfElection, by=elector(12), objection_id=complaint, text="有人贿选")
    pass_time(database, 16 * DAY)
    lead(database, votes.AnswerObjection, by=DISTRICT, objection_id=complaint, upheld=True, reason="属实")
    assert [each["upheld"] for each in events(database, "contested")] == [False, True]
    assert lead(database, votes.CertifyVote)["code"] == "too_early"
    pass_time(database, 11 * DAY)
    assert lead(database, votes.CertifyVote)["state"] == "certified"


def test_somebody_who_is_elected_already_cannot_be_written_in_for_the_seat_that_is_left(database):
    published_tie(database)
    take(database, commands.BeginNextRound)
    election.open_vote(database, SECOND, days=0)
    election.close(database)
    answers = [
        election.enter(database, 3, 10, {"c06": 2, "c07": 2}, vote=SECOND, written=[(Post.MEMBER, who, 6)])
        for who in (10, 14, 11)
    ]
    assert [each.get("code") for each in answers] == ["invalid", "invalid", None]
