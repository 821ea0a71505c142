"""Those who have died or left are flagged to the organisers, and nobody acts in the name of the dead."""

from datetime import timedelta
from uuid import UUID, uuid4

import pytest

from chassis.data.clock import set_offset
from contracts.changes import Change, PersonStatus
from contracts.governance import election_queries
from contracts.governance.commands import hearings, representatives
from contracts.governance.commands.elections import RevokeMandate
from contracts.governance.commands.paper import HandInPaper
from contracts.governance.commands.votes import PublishResult
from contracts.governance.events import NamedPersonChanged
from contracts.governance.queries import GetRepresentatives, ListEntitlements, ListVoteActions
from contracts.governance.views.paper import PaperChannel
from contracts.registry.events import PersonChanged, PersonDeleted
from services.governance.assembly.queries import list_representatives
from services.governance.election.queries import get_election_desk
from services.governance.service import EVENTS
from services.governance.vote import queries as votes
from tests.integration.governance.assembly import test_attendance as meeting
from tests.integration.governance.assembly.test_assembly_store import Room
from tests.integration.governance.hearing import test_automatic_hearings as hearing
from tests.support import committee_election as election
from tests.support import electing
from tests.support.committee_election import person
from tests.support.messages import an_event, rows, sent_of
from tests.unit.governance import a_vote
from tests.unit.governance.a_vote import VOTE, elector, entitlement
from tests.unit.governance.neighbours import CLERK, COMMITTEE, RESIDENT


@pytest.fixture(autouse=True)
def own_time(database):
    yield
    with database.engine.begin() as connection:
        set_offset(connection, timedelta(0), mode="test")


def deliver(database, event):
    EVENTS.process(database, [an_event(event, subject=str(uuid4()), sequence=1, source="registry")])
    assert rows(database, "SELECT reason FROM inbox_parked") == []


def change(database, person_id, kind, community=None):
    status = {Change.DEATH: PersonStatus.DECEASED, Change.MOVE_AWAY: PersonStatus.MOVED_AWAY}
    given = {"change": kind, "status": status.get(kind, PersonStatus.RESIDENT), "community": community}
    deliver(database, PersonChanged(person_id=person_id, **given))


def told(database):
    return [(each["matter"], each["is_back"]) for each in sent_of(database, NamedPersonChanged)]


def flagged(view):
    return [(each.name, each.named_as, each.departure) for each in view.departed or ()]


def flagged_in_vote(database, by=a_vote.COMMITTEE):
    return flagged(votes.list_vote_actions(database, by, ListVoteActions(vote_id=VOTE)))


def an_election(database):
    electing.freeze(database)
    electing.name(database, 0, 1, 2)


def test_the_dead_do_not_stand_and_give_and_hold_no_mandate(database):
    electing.freeze(database)
    change(database, person(5), Change.DEATH)
    assert electing.name(database, 0, 1, 5)["code"] == "conflict"
    electing.name(database, 0, 1, 2)
    assert electing.mandate(database, 5, 3)["code"] == "conflict"
    assert electing.mandate(database, 4, 5)["code"] == "conflict"


def test_a_mandate_is_not_used_after_its_givers_death_unless_that_is_undone(database):
    an_election(database)
    electing.mandate(database, 4, 3)
    electing.open_vote(database)
    change(database, person(4), Change.DEATH)
    assert electing.cast(database, 4, "c0", by=elector(3))["code"] == "conflict"
    assert len(votes.list_entitlements(database, elector(3), ListEntitlements(vote_id=VOTE)).items) == 1
    assert flagged_in_vote(database) == [("选民4", "giver", "died")]
    assert flagged_in_vote(database, elector(3)) == []
    change(database, person(4), Change.DEATH_UNDONE, "c01")
    assert flagged_in_vote(database) == []
    assert electing.cast(database, 4, "c0", by=elector(3))["standing"] == "counted"
    assert told(database) == [("vote", False), ("vote", True)]


def test_the_giver_hears_of_the_holders_death_and_can_name_another(database):
    an_election(database)
    electing.mandate(database, 4, 3)
    change(database, person(3), Change.DEATH)
    news = {each["matter"]: each["persons"] for each in sent_of(database, NamedPersonChanged)}
    assert news == {"vote": [], "mandate": [str(person(4))]}
    electing.lead(database, RevokeMandate, giver=person(4))
    assert "code" not in electing.mandate(database, 4, 5)
    assert flagged_in_vote(database) == []


def test_a_ballot_cast_before_a_death_is_counted_and_none_is_taken_after_it(database):
    an_election(database)
    electing.open_vote(database)
    electing.cast_all(database, *[("c0",)] * 7)
    for number in (6, 7, 8):
        change(database, person(number), Change.DEATH)
    change(database, person(9), Change.MOVE_AWAY)
    assert electing.cast(database, 7, "c1")["code"] == "conflict"
    envelope = {"entitlement_id": entitlement(8), "channel": PaperChannel.PAPER}
    assert electing.lead(database, HandInPaper, by=election.CLERK, **envelope)["code"] == "conflict"
    assert electing.cast(database, 9, "c1")["standing"] == "counted"
    electing.count(database)
    electing.lead(database, PublishResult)
    totals = electing.seen(database).totals
    assert (totals.roll, totals.options, told(database)) == (12, {"c0": 7, "c1": 1, "c2": 0}, [])


def test_an_election_flags_its_members_and_candidates_and_drops_none(database):
    election.form(database)
    election.freeze(database)
    change(database, person(17), Change.DEATH)
    assert election.nominate(database)["code"] == "conflict"
    change(database, person(17), Change.DEATH_UNDONE, "c01")
    assert "code" not in election.nominate(database)
    change(database, person(0), Change.DEATH)
    change(database, person(10), Change.MOVE_TO_OTHER_COMMUNITY, "c02")
    asked = election_queries.GetElectionDesk(election_id=election.ELECTION)
    desk = get_election_desk(database, election.MEMBER, asked)
    assert flagged(desk) == [("选民0", "presiding", "died"), ("选民10", "candidate", "moved")]
    assert (len(desk.seats), len(desk.candidates), told(database)) == (3, 8, [("election", False)] * 2)


def test_a_dead_representative_is_flagged_and_cannot_be_signed_in(database):
    room = Room(database)
    room.hear_topic()
    dead, moved, deleted, *_ = meeting.PEOPLE
    meeting.register(room, *meeting.PEOPLE)
    room.convene(**meeting.OF_REPRESENTATIVES)
    change(database, dead, Change.DEATH)
    change(database, moved, Change.MOVE_TO_OTHER_COMMUNITY, "c02")
    deliver(database, PersonDeleted(person_id=deleted))
    register = list_representatives(database, COMMITTEE, GetRepresentatives())
    expected = {dead: "died", moved: "moved", deleted: "deleted"}
    assert (register.departures, meeting.record(room).departures) == (expected, expected)
    assert len(register.members) == len(meeting.PEOPLE)
    assert sorted(told(database)) == [("assembly", False)] * 3 + [("register", False)] * 3
    room.later(days=11)
    assert meeting.sign_in(room, dead, deleted, moved) == ["conflict", "conflict", None]


def test_the_committee_hears_that_a_representative_whom_it_removed_has_not_died(database):
    room, (member, *_) = Room(database), meeting.PEOPLE
    meeting.register(room, member)
    room.later(days=2)
    change(database, member, Change.DEATH)
    assert meeting.keep(database, representatives.RemoveRepresentative, person_id=member)["members"] == []
    change(database, member, Change.DEATH_UNDONE, "c01")
    assert told(database) == [("register", False), ("register", True)]


def test_a_move_before_somebody_was_named_is_not_held_against_them(database):
    """Their building may have come to this community since."""
    room, (member, *_) = Room(database), meeting.PEOPLE
    change(database, member, Change.MOVE_TO_OTHER_COMMUNITY, "c02")
    room.later(days=1)
    meeting.register(room, member)
    assert not list_representatives(database, COMMITTEE, GetRepresentatives()).departures


def test_a_dead_member_of_a_hearings_panel_keeps_the_seat_and_is_not_checked_in(database):
    room = hearing.Room(database)
    room.fill()
    room.after(12)
    change(database, UUID(RESIDENT.subject), Change.DEATH)
    own = next(each for each in room.seen_by(CLERK).items if each.registration_id == hearing.OWN)
    assert (own.seat, own.departure, told(database)) == (1, "died", [("hearing", False)])
    assert room.ask(hearings.CheckIn, CLERK, registration_id=hearing.OWN)["code"] == "conflict"
    assert "code" not in room.ask(hearings.CheckIn, CLERK, registration_id=hearing.SECOND)
