"""What 居委会组织法 (2026) says of a term: its handover, supervisors, appraisals and recalls."""

from datetime import timedelta
from uuid import uuid4

import pytest
from msgspec.structs import replace

from chassis.local_time import get_day_start
from chassis.principal import WINDOW
from contracts.appointments import Appointment
from contracts.governance.events import ElectionResultChanged, MemberRecalled, MembersAppraised
from contracts.registry.commands.accounts import ChangeAccount, CloseAccount
from contracts.registry.commands.committees import DecideEndOfPost, EndPost
from contracts.registry.events import SupervisorsChanged
from contracts.registry.queries import committees as asks
from contracts.todo_queries import ListRegistryTodos
from contracts.todos import TodoKind
from contracts.vocabulary import Role
from services.registry.committees import queries
from services.registry.service import EVENTS
from services.todos import list_todos
from tests.integration.registry.committees.test_committees import Community, do, resident
from tests.integration.registry.residents.test_people import COMMITTEE, DISPATCHER, refused
from tests.integration.registry.staffing import today
from tests.support.messages import an_event, rows, sent_of

DAY = timedelta(days=1)
INSPECTOR, OPERATOR = (
    replace(DISPATCHER, subject=str(uuid4()), roles=frozenset({each}))
    for each in (Role.INSPECTOR, Role.OPERATOR)
)


@pytest.fixture
def c02(founded):
    return Community(founded)


def hear(c02, event):
    EVENTS.process(c02.database, [an_event(event, subject=str(uuid4()), sequence=1, source="governance")])
    assert rows(c02.database, "SELECT reason FROM inbox_parked") == []


def announce(c02, *presiding, election_id=None, stands=True):
    c02.event = ElectionResultChanged(
        election_id=election_id or uuid4(),
        community="c02",
        is_by_election=False,
        result_on=today(c02.database) if stands else None,
        presiding=tuple(c02.people[each] for each in presiding),
    )
    hear(c02, c02.event)
    return c02.event


def moment(c02):
    return get_day_start(today(c02.database)) + timedelta(hours=9)


def appraise(c02, *failed, again=None, by=DISPATCHER):
    """Appraise persons 0 and 1 on the next day, or correct the appraisal `again`."""
    c02.wait(1)
    event = MembersAppraised(
        assembly_id=again.assembly_id if again else uuid4(),
        community="c02",
        held_at=again.held_at if again else moment(c02),
        version=again.version + 1 if again else 1,
        members=tuple(c02.people[:2]),
        failed=tuple(c02.people[each] for each in failed),
        is_withdrawn=False,
        by=by.account,
    )
    hear(c02, event)
    return event


def on_post(c02, command, by, **fields):
    """Send a command about the post of person 0, and return its refusal."""
    post = {"election_id": c02.event.election_id, "person_id": c02.people[0]}
    return do(c02.database, command(command_id=uuid4(), **post, **fields), by=by)[0].get("code")


def decide(c02, by, *, confirmed=True):
    return on_post(c02, DecideEndOfPost, by, confirmed=confirmed)


def endings(c02):
    return list_todos(
        c02.database, INSPECTOR, ListRegistryTodos(kinds=(TodoKind.COMMITTEE_ENDING,), limit=9)
    ).items


def in_office(c02):
    return [each.name for each in c02.unit().officers]


def todos(c02, principal):
    asked = ListRegistryTodos(kinds=(TodoKind.COMMITTEE_SUPERVISORS, TodoKind.COMMITTEE_APPRAISAL), limit=9)
    return sorted(each.kind for each in list_todos(c02.database, principal, asked).items)


def test_article_25_the_election_committee_records_the_handover_from_the_day_of_the_result(c02):
    result = announce(c02, 7)
    assert c02.told("handover_begun") == [c02.people[7:]]
    by_window = resident(c02.people[7], **{WINDOW: ""})
    assert {c02.record(each) for each in (COMMITTEE, resident(c02.people[5]), by_window)} == {"forbidden"}
    assert c02.record(c02.chair) is None
    (waiting,) = queries.list_own_offices(c02.database, c02.chair, asks.GetOwnOffices()).terms
    assert (waiting.is_coming, waiting.posts, waiting.handover.owner) == (True, (), "吴秀英")
    c02.wait(11)
    assert c02.told("handover_overdue") == [c02.people[7:]]

    c02.wait(5)
    c02.elect(director=[0], election_id=result.election_id, result_on=result.result_on)
    hear(c02, result)
    c02.wait(1)
    (term,) = queries.list_terms(c02.database, DISPATCHER, asks.ListTerms()).items
    assert (term.handover.due_on, term.handover.is_overdue) == (result.result_on + 10 * DAY, True)
    assert (term.handover.items[0].notes[0].by, len(c02.told("handover_overdue"))) == ("吴秀英", 1)
    assert c02.record(c02.chair, "funds") is None
    c02.wait(30)
    assert c02.record(c02.chair, "files") == "forbidden"


def test_article_25_whoever_hands_over_does_not_confirm_it(c02):
    c02.elect(director=[0])
    director = c02.accept(c02.invite(0))
    result = announce(c02, 0, 7)
    assert c02.record(director) == c02.record(resident(c02.people[0])) == "forbidden"
    c02.elect(director=[1], election_id=result.election_id, presiding=c02.people[:1])
    assert c02.record(resident(c02.people[0])) == "forbidden"


def test_a_voided_result_has_no_handover_and_leaves_the_committee_in_office(c02):
    c02.elect(director=[0])
    announce(c02, 7, election_id=announce(c02, 7).election_id, stands=False)
    assert (refused(c02.term), in_office(c02)) == ("not_found", ["周晓峰"])


def test_article_36_the_supervisors_term_ends_with_the_committees(c02):
    chosen_at = moment(c02)
    c02.supervise(4, 5, 6, held_at=chosen_at)
    c02.wait(400)
    c02.elect(member=[1], is_by_election=True)
    assert c02.unit().supervisors
    c02.elect(director=[0])
    assert (c02.unit().supervisors, sent_of(c02.database, SupervisorsChanged)[-1]["members"]) == (None, [])
    assert [set(each) for each in c02.told("supervisor_term_ended")] == [set(c02.people[4:7])]
    assert c02.supervise(4, 5, 6, held_at=chosen_at, by=DISPATCHER) == "assembly_id"
    assert (todos(c02, COMMITTEE), todos(c02, DISPATCHER)) == (["committee_supervisors"], [])
    c02.wait(31)
    assert todos(c02, DISPATCHER) == ["committee_supervisors"]
    assert c02.supervise(4, 5, 6, held_at=moment(c02)) is None
    assert todos(c02, DISPATCHER) == []


def test_article_36_supervisors_chosen_since_the_result_belong_to_the_new_term(c02):
    result_on = today(c02.database)
    c02.supervise(4, 5, 6, held_at=moment(c02))
    c02.wait(16)
    c02.elect(director=[0], result_on=result_on)
    assert len(c02.unit().supervisors.names) == 3


def test_article_37_a_second_failure_in_a_row_ends_the_office_until_it_is_corrected(c02):
    c02.elect(director=[0], member=[1])
    account_id = c02.invite(0).account_id
    appraise(c02, 0, 1), appraise(c02), appraise(c02, 0)
    assert len(in_office(c02)) == 2
    second = appraise(c02, 0, 1)
    assert (decide(c02, DISPATCHER), decide(c02, INSPECTOR)) == ("forbidden", None)
    assert (in_office(c02), c02.roles(account_id), len(c02.told("member_failed"))) == (["李红梅"], (), 1)
    appraise(c02, 1, again=second)
    hear(c02, second)
    assert (len(in_office(c02)), c02.roles(account_id)) == (2, ("committee",))


def test_one_supervisor_ends_no_post_and_a_second_does(c02):
    c02.elect(director=[0], member=[1])
    c02.supervise(4, 5, 6, held_at=moment(c02))
    first, second = (resident(each) for each in c02.people[4:6])
    appraise(c02, 0, by=first), appraise(c02, 0, by=first)
    others = (
        first,
        resident(c02.people[7]),
        resident(c02.people[5], **{WINDOW: ""}),
        c02.accept(c02.invite(1)),
    )
    assert {decide(c02, each) for each in others} == {decide(c02, second, confirmed=False)} == {"forbidden"}
    (todo,) = endings(c02)
    assert (len(in_office(c02)), todo.due_at) == (2, get_day_start(today(c02.database) + 8 * DAY))
    assert set(c02.people[4:7]) < set(c02.told("member_leaving")[0])
    shown = queries.get_term(c02.database, second, asks.GetTerm(election_id=c02.event.election_id))
    assert (shown.posts[0].ending.may_confirm, shown.posts[0].ending.may_reject) == (True, False)
    assert (decide(c02, second), in_office(c02), endings(c02)) == (None, ["李红梅"], ())


def test_a_corrected_appraisal_leaves_nothing_to_confirm(c02):
    c02.elect(director=[0])
    appraise(c02, 0)
    appraise(c02, again=appraise(c02, 0))
    assert (decide(c02, INSPECTOR), endings(c02), in_office(c02)) == ("conflict", (), ["周晓峰"])


def test_a_dispatcher_ends_no_post_alone_and_a_false_departure_is_dropped(c02):
    c02.elect(director=[0])
    assert [on_post(c02, EndPost, DISPATCHER, reason="辞职") for _ in range(2)] == [None, "conflict"]
    assert (decide(c02, DISPATCHER), in_office(c02)) == ("forbidden", ["周晓峰"])
    assert decide(c02, resident(c02.people[0]), confirmed=False) == "forbidden"
    assert (decide(c02, INSPECTOR, confirmed=False), endings(c02), in_office(c02)) == (None, (), ["周晓峰"])


def test_an_operator_puts_no_elected_member_out_of_office(c02):
    c02.elect(director=[0])
    account_id = c02.invite(0).account_id

    def operate(command, **fields):
        message = command(command_id=uuid4(), account_id=account_id, **fields)
        return do(c02.database, message, by=OPERATOR)[0].get("code")

    seat = Appointment(roles=(Role.COMMITTEE,), community="c02")
    for changed in (replace(seat, last_day=today(c02.database)), replace(seat, roles=(Role.CLERK,))):
        assert operate(ChangeAccount, display_name="周晓峰", appointments=(changed,)) == "conflict"
    assert operate(ChangeAccount, display_name="周晓峰", appointments=(seat,)) is None
    assert operate(CloseAccount, unattended=True) == "conflict"
    on_post(c02, EndPost, DISPATCHER, reason="辞职"), decide(c02, INSPECTOR)
    assert operate(CloseAccount, unattended=True) is None


def test_article_37_a_failure_in_the_last_term_does_not_count(c02):
    c02.elect(director=[0])
    appraise(c02, 0)
    c02.wait(300)
    c02.elect(director=[0])
    appraise(c02, 0)
    assert in_office(c02) == ["周晓峰"]


def test_article_37_the_yearly_appraisal_has_owners_and_a_day(c02):
    c02.elect(director=[0])
    c02.supervise(4, 5, 6, held_at=moment(c02))
    seen = []
    for days in (334, 1, 31):
        c02.wait(days)
        seen.append(
            (
                len(todos(c02, COMMITTEE)),
                len(c02.told("supervisor_appraisal_due")),
                len(todos(c02, DISPATCHER)),
            )
        )
    assert seen == [(0, 0, 0), (1, 1, 0), (1, 1, 1)]
    appraise(c02)
    c02.wait(1)
    assert todos(c02, COMMITTEE) == []
    c02.wait(340)
    assert len(c02.told("supervisor_appraisal_due")) == 2


def test_article_20_a_recall_ends_the_post_that_it_was_about_and_no_later_one(c02):
    c02.elect(director=[0], member=[1])
    first, account_id = c02.event.election_id, c02.invite(0).account_id
    hear(c02, MemberRecalled(vote_id=uuid4(), election_id=first, person_id=c02.people[0]))
    assert (in_office(c02), c02.roles(account_id), len(c02.told("member_recalled"))) == (["李红梅"], (), 1)
    holders = queries.list_office_holders(c02.database, COMMITTEE, asks.ListOfficeHolders(community="c02"))
    assert [(each.name, each.is_serving) for each in holders] == [("李红梅", True), ("周晓峰", False)]
    c02.elect(director=[1])
    hear(c02, MemberRecalled(vote_id=uuid4(), election_id=first, person_id=c02.people[1]))
    assert in_office(c02) == ["李红梅"]
