"""Winners take office: posts, accounts, the old members' rights, the handover and the supervisors."""

from datetime import UTC, date, datetime, timedelta
from uuid import UUID, uuid4

import pytest
from msgspec import UNSET
from msgspec.structs import replace

from chassis.context import Context
from chassis.data.clock import set_offset
from chassis.principal import SHARED_PHONE, UNCONFIRMED, WINDOW, Principal
from contracts.appointments import Appointment
from contracts.governance.events import CommitteeElected, ElectedMember
from contracts.registry.commands.accounts import InviteAccount
from contracts.registry.commands.committees import (
    DecideEndOfPost,
    DecideSupervisors,
    EndPost,
    RecordHandoverItem,
    RecordSupervisors,
)
from contracts.registry.commands.people import CorrectPerson, MovePerson
from contracts.registry.events import CommitteeTold, SupervisorsChanged
from contracts.registry.queries import committees as asks
from contracts.registry.queries.accounts import AcceptInvitation
from contracts.registry.queries.organisation import GetChart, GetReorganised
from contracts.registry.views.committees import ChoosingAssembly, HandoverSubject
from contracts.registry.views.electors import PublishedPerson
from contracts.todo_queries import ListRegistryTodos
from contracts.todos import TodoKind
from contracts.vocabulary import Post, Role
from services.registry.accounts import invitations, repository
from services.registry.accounts.sign_in import verify_password
from services.registry.committees import handover, queries
from services.registry.committees.committee import compute_last_day
from services.registry.privacy.deletion import delete_person
from services.registry.reorganisation.chart import get_chart
from services.registry.reorganisation.queries import get_reorganised
from services.registry.residents.changes.handlers import apply_person_changes
from services.registry.service import EVENTS
from services.todos import list_todos
from tests.integration.registry.residents.test_people import (
    CLERK,
    COMMITTEE,
    DISPATCHER,
    FOREIGNER,
    HOME,
    do,
    everything,
    refused,
    somebody,
)
from tests.integration.registry.staffing import today
from tests.support.features import find_missed_tables
from tests.support.messages import an_event, rows, sent_of
from tests.support.statements import noted_statements
from tests.unit.registry.neighbours import registering

NOW = datetime.now(UTC)
PASSWORD = "kettle walnut lantern"
NAMES = ("周晓峰", "李红梅", "王伟", "王伟", "赵立新", "孙桂芳", "钱大年", "吴秀英")


class Community:
    """Community c02 with some residents, the last of whom presides over its elections."""

    def __init__(self, database):
        self.database, self.days = database, 0
        self.people = [
            UUID(each["person_id"])
            for each in do(
                database,
                *(
                    registering(HOME, name=name, birthday=date(1960 + at, 1, 1))
                    for at, name in enumerate(NAMES)
                ),
            )
        ]
        self.chair = resident(self.people[-1])

    def elect(self, *, is_by_election=False, presiding=None, election_id=None, result_on=UNSET, **posts):
        members = [
            ElectedMember(person_id=self.people[at], post=Post(post)) for post in posts for at in posts[post]
        ]
        self.event = CommitteeElected(
            election_id=election_id or uuid4(),
            result_on=result_on,
            community="c02",
            members=tuple(members),
            presiding=tuple(presiding or self.people[-1:]),
            is_by_election=is_by_election,
            first_day=today(self.database),
            at=NOW,
        )
        self.deliver(sequence=1)

    def deliver(self, *, sequence):
        subject = str(self.event.election_id)
        EVENTS.process(
            self.database, [an_event(self.event, subject=subject, sequence=sequence, source="governance")]
        )
        assert rows(self.database, "SELECT reason FROM inbox_parked") == []

    def wait(self, days):
        self.days += days
        with self.database.engine.begin() as connection:
            set_offset(connection, timedelta(days=self.days), mode="test")
        handover.remind(self.database)

    def term(self, by=DISPATCHER):
        return queries.get_term(self.database, by, asks.GetTerm(election_id=self.event.election_id))

    def unit(self):
        return next(each for each in get_chart(self.database, GetChart()).items if each.code == "c02")

    def invite(self, at, by=None):
        asked = asks.IssueOfficeInvitation(
            election_id=self.event.election_id, person_id=self.people[at], site="https://q.example"
        )
        context = Context(principal=by or resident(self.people[at]), correlation_id="t")
        return queries.issue_invitation(self.database, context, asked)

    def accept(self, invitation):
        asked = AcceptInvitation(token=invitation.link.partition("#")[2], password=PASSWORD)
        invitations.accept(self.database, Context(principal=None, correlation_id="t"), asked)
        return replace(COMMITTEE, subject=str(invitation.account_id))

    def roles(self, account_id):
        with self.database.reading() as connection:
            return repository.find_by_id(connection, account_id).account.roles

    def appoint(self, *roles, **given):
        term = Appointment(**{"roles": roles, "community": "c02"} | given)
        key = uuid4()
        command = InviteAccount(
            command_id=key, account_id=key, login=key.hex, display_name="老主任", appointments=(term,)
        )
        assert "code" not in do(self.database, command, by=somebody(Role.OPERATOR, None))[0]
        return key

    def told(self, news):
        return [
            [UUID(key) for key in e["persons"]]
            for e in sent_of(self.database, CommitteeTold)
            if e["news"] == news
        ]

    def record(self, by, subject="seal", **given):
        given = {
            "election_id": self.event.election_id,
            "subject": HandoverSubject(subject),
            "received": True,
        } | given
        return do(self.database, RecordHandoverItem(command_id=uuid4(), **given), by=by)[0].get("code")

    def supervise(self, *members, by=COMMITTEE, assembly_id=UUID(int=1), **assembly):  # noqa: B008 - immutable
        given = {"community": "c02", "held_at": NOW, "has_passed": True, "is_certified": False} | assembly
        command = RecordSupervisors(
            command_id=uuid4(),
            assembly_id=assembly_id,
            members=tuple(self.people[each] for each in members),
            found_assembly=ChoosingAssembly(**given),
            found_persons=tuple(PublishedPerson(person_id=each, name="") for each in self.people[:-1]),
        )
        answer = do(self.database, command, by=by)[0]
        return answer.get("fields", {}).get("field") or answer.get("code")


def resident(person_id, **scope):
    return Principal(
        subject=str(person_id), roles=frozenset({Role.RESIDENT}), scope={"community": "c02"} | scope
    )


@pytest.fixture
def c02(founded):
    return Community(founded)


@pytest.mark.parametrize(
    ("first", "last"),
    [("2027-01-01", "2031-12-31"), ("2027-03-01", "2032-02-29"), ("2028-02-29", "2033-02-28")],
)
def test_a_term_lasts_five_years(first, last):
    assert compute_last_day(date.fromisoformat(first)) == date.fromisoformat(last)


def test_winners_stand_on_the_chart_once_with_accounts_of_their_own(c02):
    c02.elect(member=[2, 3], director=[0], deputy=[1])
    c02.deliver(sequence=2)
    officers = c02.unit().officers
    assert [(each.post, each.name) for each in officers[:2]] == [("director", "周晓峰"), ("deputy", "李红梅")]
    assert [(each.name[:2], each.name[-7:]) for each in officers[2:]] == [
        ("王伟", "1962年生）"),
        ("王伟", "1963年生）"),
    ]
    assert {each.last_day for each in officers} == {compute_last_day(c02.event.first_day)}
    assert [c02.invite(each).login for each in (2, 3)] == ["wangwei", "wangwei2"]
    assert [set(each) for each in c02.told("elected")] == [set(c02.people[:4])]


def test_the_old_members_lose_only_their_seats_and_open_sessions_follow(c02):
    plain, clerk = c02.appoint(Role.COMMITTEE), c02.appoint(Role.COMMITTEE, Role.CLERK)
    later = c02.appoint(Role.COMMITTEE, first_day=today(c02.database) + timedelta(days=5))
    elsewhere = c02.appoint(Role.COMMITTEE, community="c01")
    before = get_reorganised(c02.database, GetReorganised()).count
    c02.elect(director=[0])
    assert [c02.roles(each) for each in (plain, clerk, elsewhere)] == [(), ("clerk",), ("committee",)]
    assert get_reorganised(c02.database, GetReorganised()).count > before
    c02.wait(6)
    assert c02.unit().committee_members == 1
    assert set(c02.told("rights_ended")[0]) == {plain, clerk, later}


def test_a_re_elected_member_keeps_account_and_password(c02):
    c02.elect(director=[0], member=[1])
    first, second = c02.invite(0), c02.invite(1)
    c02.accept(first), c02.accept(second)
    c02.wait(1800)
    c02.elect(director=[1], member=[4])
    assert [(each.is_active, each.account_kept) for each in c02.term().posts] == [
        (True, True),
        (False, False),
    ]
    assert verify_password(c02.database, second.login, PASSWORD).account.roles == ("committee",)
    assert c02.roles(first.account_id) == ()
    assert [each.name for each in c02.unit().officers] == ["李红梅", "赵立新"]


def test_a_by_election_moves_a_member_up_and_ends_with_the_sitting_committee(c02):
    c02.elect(director=[0], deputy=[1], member=[5])
    director, last_day = c02.invite(0), c02.term().last_day
    c02.wait(400)
    c02.elect(is_by_election=True, director=[1], member=[4])
    assert [(each.post, each.name, each.last_day) for each in c02.unit().officers] == [
        ("director", "李红梅", last_day),
        ("member", "孙桂芳", last_day),
        ("member", "赵立新", last_day),
    ]
    assert c02.roles(director.account_id) == ()
    assert c02.term().handover.owner == "李红梅"


def test_a_by_election_leaves_a_committee_alone_whose_election_is_not_on_record(c02):
    sitting = c02.appoint(Role.COMMITTEE)
    c02.elect(is_by_election=True, member=[2])
    assert (c02.roles(sitting), c02.term().last_day, c02.term().handover) == (("committee",), None, None)


def test_the_old_committee_goes_on_if_no_winner_is_left(c02):
    sitting = c02.appoint(Role.COMMITTEE)
    c02.people[0] = uuid4()
    c02.elect(director=[0])
    assert (c02.roles(sitting), c02.told("no_winners")) == (("committee",), [[]])


def test_only_the_winner_the_election_committee_and_the_district_get_an_invitation(c02):
    c02.elect(director=[0], member=[1])
    doubtful = (SHARED_PHONE, {WINDOW: ""}, {UNCONFIRMED: NOW.isoformat()})
    for other in (
        *(resident(c02.people[at], **scope) for at in (0, -1) for scope in doubtful),
        *(COMMITTEE, CLERK, resident(c02.people[1]), somebody(Role.INSPECTOR, None)),
    ):
        assert refused(lambda by=other: c02.invite(0, by)) == "forbidden"
    assert refused(lambda: c02.invite(0, resident(c02.people[5]))) == "not_found"
    for allowed in (c02.chair, DISPATCHER, None):
        c02.invite(0, allowed)
    records = c02.term().posts[0].invitations
    assert [each.way for each in records] == ["letter", "letter", "collected"]
    assert records[0].by == "吴秀英"
    assert c02.told("letter_printed") == [c02.people[:1]] * 2
    c02.wait(31)
    assert refused(lambda: c02.invite(0, c02.chair)) == "forbidden"


def test_an_outgoing_member_on_the_election_committee_prints_no_letter(c02):
    c02.elect(director=[0])
    c02.elect(director=[1], presiding=c02.people[:1])
    assert refused(lambda: c02.invite(1, resident(c02.people[0]))) == "forbidden"


def test_a_winner_takes_back_an_account_that_a_letter_has_opened(c02):
    c02.elect(director=[0])
    letter = c02.invite(0, c02.chair)
    c02.accept(letter)
    assert (
        refused(lambda: c02.invite(0, c02.chair)) == refused(lambda: c02.invite(0, DISPATCHER)) == "forbidden"
    )
    own = c02.invite(0)
    assert verify_password(c02.database, letter.login, PASSWORD) is None
    c02.accept(own)
    assert refused(lambda: c02.invite(0)) == "forbidden"


def test_a_term_is_shown_to_those_whom_it_concerns(c02):
    c02.elect(director=[0])
    for stranger in (FOREIGNER, resident(c02.people[5])):
        assert refused(lambda by=stranger: c02.term(by)) == "forbidden"
    lists = [
        queries.list_terms(c02.database, each, asks.ListTerms()) for each in (CLERK, DISPATCHER, FOREIGNER)
    ]
    assert [len(each.items) for each in lists] == [1, 1, 0]

    def waiting():
        asked = (resident(c02.people[0]), c02.chair, resident(c02.people[5]))
        return [
            len(queries.list_own_offices(c02.database, each, asks.GetOwnOffices()).terms) for each in asked
        ]

    assert waiting() == [1, 1, 0]
    c02.accept(c02.invite(0))
    assert waiting() == [0, 1, 0]
    for subject in HandoverSubject:
        c02.record(c02.chair, subject)
    assert waiting() == [0, 0, 0]


def test_the_district_hears_each_time_that_nobody_can_act(c02):
    c02.elect(director=[0])
    c02.wait(1)
    assert (c02.term().is_unattended, c02.told("unattended")) == (True, [])
    c02.wait(1), c02.wait(1)
    assert len(c02.told("unattended")) == 1
    director = c02.accept(c02.invite(0))
    c02.wait(1)
    leaving = EndPost(
        command_id=uuid4(), election_id=c02.event.election_id, person_id=c02.people[0], reason="辞职"
    )
    assert do(c02.database, leaving, by=director)[0]["code"] == "forbidden"
    do(c02.database, replace(leaving, command_id=uuid4()), by=DISPATCHER)
    post = {"election_id": leaving.election_id, "person_id": leaving.person_id}
    do(c02.database, DecideEndOfPost(command_id=uuid4(), **post, confirmed=True), by=director)
    c02.wait(1)
    assert (len(c02.told("unattended")), c02.roles(director.account), c02.unit().officers) == (2, (), ())
    assert refused(lambda: c02.invite(0)) == "forbidden"


def test_the_new_members_record_the_handover_and_corrections_stay_visible(c02):
    c02.elect(director=[0], member=[1])
    member = c02.accept(c02.invite(1))
    assert [c02.record(each) for each in (COMMITTEE, DISPATCHER, member)] == ["forbidden", "forbidden", None]
    assert c02.record(member, received=False) == "text_too_short"
    assert c02.record(member, received=False, note="还缺财务章") is None
    shown = c02.term().handover
    assert (shown.owner, shown.due_on - c02.event.first_day) == ("周晓峰", timedelta(days=10))
    assert not shown.items[0].received
    assert [(each.by, each.note) for each in shown.items[0].notes] == [
        ("李红梅", ""),
        ("李红梅", "还缺财务章"),
    ]


def test_a_handover_is_a_todo_of_the_new_members_until_everything_is_received(c02):
    def left(principal):
        asked = ListRegistryTodos(kinds=(TodoKind.COMMITTEE_HANDOVER,), limit=9)
        return [each.count for each in list_todos(c02.database, principal, asked).items]

    c02.elect(director=[0])
    director = c02.accept(c02.invite(0))
    assert left(COMMITTEE) == []
    for received, subject in enumerate(HandoverSubject):
        assert left(director) == [len(HandoverSubject) - received]
        c02.record(director, subject)
    assert left(director) == []


def test_a_handover_is_called_due_and_overdue_once_each(c02):
    c02.elect(director=[0])
    director = c02.accept(c02.invite(0))
    seen = []
    for days in (6, 1, 3, 1, 1):
        c02.wait(days)
        seen.append((len(c02.told("handover_due")), len(c02.told("handover_overdue"))))
    assert seen == [(0, 0), (1, 0), (1, 0), (1, 1), (1, 1)]
    assert c02.told("handover_overdue") == [[director.account, c02.people[0]]]
    for subject in HandoverSubject:
        assert c02.term().handover.is_overdue
        c02.record(director, subject)
    assert not c02.term().handover.is_overdue


def test_supervisors_are_electors_outside_the_committee_whom_an_assembly_chose(c02):
    c02.elect(director=[0])
    assert c02.supervise(4, 5, 6, has_passed=False) == "assembly_id"
    assert c02.supervise(4, 5, 6, community="c01") == c02.supervise(4, 5, 6, by=CLERK) == "forbidden"
    assert {c02.supervise(*each) for each in ((0, 5, 6), (5, 5, 6), (5, 6, 7))} == {"members"}
    assert c02.supervise(4, 5, 6, on_committee=(c02.people[4],)) == "members"
    assert c02.supervise(4, 5, 6) is None
    assert c02.unit().supervisors.names == NAMES[4:7]
    assert queries.list_own_offices(
        c02.database, resident(c02.people[4]), asks.GetOwnOffices()
    ).supervised == ("c02",)


def test_a_committee_cannot_dismiss_its_supervisors_without_a_later_assembly(c02):
    assert c02.supervise(4, 5, 6) is c02.supervise(3, 5, 6) is None
    assert c02.supervise(2, 5, 6, is_certified=True) == "assembly_id"
    assert c02.supervise(2, 5, 6, assembly_id=uuid4(), held_at=NOW - timedelta(days=9)) == "assembly_id"
    assert c02.told("supervisor_replaced") == [[c02.people[4]]]


def decide_list(c02, by, *, confirmed=True):
    command = DecideSupervisors(command_id=uuid4(), community="c02", confirmed=confirmed)
    return do(c02.database, command, by=by)[0].get("code")


def count_waiting_lists(c02):
    asked = ListRegistryTodos(kinds=(TodoKind.SEAT_ENDING,), limit=9)
    return len(list_todos(c02.database, DISPATCHER, asked).items)


def test_one_person_does_not_replace_supervisors(c02):
    c02.supervise(4, 5, 6)
    assert c02.supervise(3, 5, 6, by=DISPATCHER) is None
    (waiting,) = queries.list_terms(c02.database, DISPATCHER, asks.ListTerms()).waiting_supervisors
    assert (waiting.names[0], waiting.may_confirm, count_waiting_lists(c02)) == (NAMES[3], False, 1)
    assert decide_list(c02, DISPATCHER) == decide_list(c02, COMMITTEE, confirmed=False) == "forbidden"
    assert (c02.supervise(2, 5, 6), c02.unit().supervisors.names) == ("conflict", NAMES[4:7])
    assert (decide_list(c02, DISPATCHER, confirmed=False), decide_list(c02, DISPATCHER)) == (None, "conflict")
    c02.wait(1)
    assert c02.supervise(1, 2, 3, assembly_id=uuid4(), held_at=NOW + timedelta(days=1)) is None
    assert c02.unit().supervisors.names == NAMES[4:7]
    assert decide_list(c02, DISPATCHER) is None
    assert (c02.unit().supervisors.names, count_waiting_lists(c02)) == (NAMES[1:4], 0)


@pytest.mark.parametrize("members", [(4, 5, 3), (5, 4, 6)], ids=["a member", "the chair"])
def test_adding_a_supervisor_does_not_make_the_others_ones_own_slip(c02, members):
    c02.supervise(4, 5, 6)
    c02.wait(1)
    c02.supervise(4, 5, 6, 2)
    c02.supervise(4, 5, 6, 3)
    assert (c02.unit().supervisors.names[3], count_waiting_lists(c02)) == (NAMES[3], 0)
    c02.supervise(*members)
    assert (c02.unit().supervisors.names[:3], count_waiting_lists(c02)) == (NAMES[4:7], 1)


def test_a_waiting_list_of_the_new_term_begins_with_it_and_without_its_winners(c02):
    c02.supervise(4, 5, 6, held_at=NOW - timedelta(days=9), by=DISPATCHER)
    c02.supervise(0, 1, 2, 3, assembly_id=uuid4(), held_at=NOW + timedelta(days=1))
    c02.elect(director=[0])
    assert (c02.unit().supervisors.names, count_waiting_lists(c02)) == (NAMES[1:4], 0)


def test_a_supervisor_who_is_elected_stops_supervising(c02):
    c02.supervise(4, 5, 6)
    c02.elect(director=[4], is_by_election=True)
    assert c02.unit().supervisors.names == NAMES[5:7]
    assert sent_of(c02.database, SupervisorsChanged)[-1]["members"] == list(map(str, c02.people[5:7]))


def test_a_deleted_person_leaves_no_name_in_a_post(c02):
    c02.elect(director=[0])
    c02.supervise(4, 5, 6)
    c02.invite(0)
    with c02.database.writing(Context.for_system()) as uow:
        for each in (0, 4):
            delete_person(uow, c02.people[each], at=uow.now)
    assert (c02.unit().officers, c02.unit().supervisors.names) == ((), NAMES[5:7])
    assert [each for each in ("周晓峰", "zhouxiaofeng") if each.encode() in everything(c02.database)] == []


def test_a_deletion_reaches_every_table_that_is_declared_as_erased(c02):
    """An officer is deleted, because only such a person has every kind of account."""
    c02.elect(director=[0])
    with noted_statements() as statements, c02.database.writing(Context.for_system()) as uow:
        delete_person(uow, c02.people[0], at=uow.now)
    assert find_missed_tables("registry", statements) == set()


def change(c02, at, command=CorrectPerson, **given):
    reason = {"reason": "家属来登记"} if command is CorrectPerson else {}
    asked = command(command_id=uuid4(), person_id=c02.people[at], **given, **reason)
    assert "code" not in do(c02.database, asked)[0]
    apply_person_changes(c02.database)


def test_a_dead_members_account_loses_its_rights_until_the_death_is_undone(c02):
    c02.elect(director=[0], member=[1])
    account_id = c02.invite(0).account_id
    change(c02, 0, died_on=today(c02.database))
    assert (c02.roles(account_id), len(c02.told("member_lost"))) == ((), 1)
    change(c02, 0, remove=("died_on",))
    assert (c02.roles(account_id), c02.term().posts[0].is_serving) == ((Role.COMMITTEE,), True)


def test_an_undone_death_does_not_unseat_the_director_who_was_elected_since(c02):
    c02.elect(director=[0], member=[1])
    account_id = c02.invite(0).account_id
    change(c02, 0, died_on=today(c02.database))
    c02.elect(director=[2], is_by_election=True)
    change(c02, 0, remove=("died_on",))
    assert (c02.roles(account_id), len(c02.told("member_back"))) == ((), 1)


def test_a_recorded_move_removes_no_member_and_no_supervisor_but_flags_them(c02):
    c02.elect(director=[0])
    c02.supervise(3, 4, 5)
    for at in (0, 3):
        change(c02, at, MovePerson, on=today(c02.database), household=None)
    (post,) = c02.term().posts
    listed = queries.list_terms(c02.database, DISPATCHER, asks.ListTerms())
    assert (post.is_serving, post.departure) == (True, "moved_away")
    assert [(each.name, each.departure) for each in listed.departed_supervisors] == [("王伟", "moved_away")]
    assert c02.told("supervisor_left") == [c02.people[4:6]]
