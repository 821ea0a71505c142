"""What the register means for an election. Articles are those of the 城市居民委员会组织法 of 2025."""

from datetime import timedelta
from uuid import UUID

from sqlalchemy import text

from contracts.changes import Change
from contracts.governance.commands import committee_elections as commands
from contracts.governance.commands import votes
from contracts.governance.commands.elections import WithdrawCandidate
from contracts.governance.commands.paper import CorrectHandIn
from contracts.governance.election_queries import GetElectionDesk
from contracts.governance.queries import ListEntitlements, ListMandates, ListVoteActions
from contracts.registry.views.electors import Housemates
from services.governance.election.mandate_queries import list_mandates
from services.governance.election.queries import get_election_desk
from services.governance.vote.queries import list_entitlements, list_vote_actions
from tests.integration.governance.election.test_committee_elections import events, hold_run_off, published_tie
from tests.integration.governance.test_departures import (
    an_election,
    change,
    flagged,
    flagged_in_vote,
    own_time,  # noqa: F401 - a fixture
    told,
)
from tests.integration.governance.vote import test_late_papers as late
from tests.integration.governance.vote.test_ballot_boxes import signing_list
from tests.integration.governance.vote.test_bundles_of_boxes import verified
from tests.support import committee_election as election
from tests.support import electing
from tests.support.committee_election import CHAIR, DISTRICT, FIRST, SECOND, found, lead, person, seen, take
from tests.support.voting import now, pass_time, step
from tests.unit.governance.a_vote import DAY, VOTE, elector, entitlement


def together(one, other, *, are_relatives=True, **more):
    """What the register says of two electors who share a household."""
    return tuple(
        Housemates(
            person_id=person(a),
            name=f"选民{a}",
            housemate_id=person(b),
            housemate_name=f"选民{b}",
            are_relatives=are_relatives,
            **more,
        )
        for a, b in ((one, other), (other, one))
    )


def desk(database):
    return get_election_desk(database, CHAIR, GetElectionDesk(election_id=election.ELECTION))


def frozen(database):
    election.form(database)
    election.freeze(database)


def certify(database, *rounds):
    pass_time(database, 16 * DAY)
    assert {lead(database, votes.CertifyVote, each)["state"] for each in rounds} == {"certified"}


def decided(database):
    """Elect 10 as director, 12 as deputy, and 14, 30 and 16 as members."""
    published_tie(database)
    hold_run_off(database)
    certify(database, FIRST, SECOND)


def take_office(database, *left_out, by=DISTRICT, **said):
    return take(database, commands.TakeOffice, by=by, left_out=tuple(map(person, left_out)), **said)


def in_office(database):
    (elected,) = events(database, "committee_elected")
    return {UUID(each["person_id"]) for each in elected["members"]}


def vacated(database):
    return [(each.name, each.post, each.cause) for each in seen(database).vacated or ()]


def as_upgraded(database):
    """Give the votes the value that the migration gives those of a released cell."""
    with database.engine.begin() as connection:
        connection.execute(text("UPDATE vote SET follows_register = DEFAULT"))


def noticed_with_mandates(database, *mandates):
    frozen(database)
    election.nominate(database)
    election.plan(database)
    for giver, holder in mandates:
        assert "code" not in electing.mandate(database, giver, holder, vote=FIRST, by=CHAIR)
    opens_at = now(database) + 16 * DAY
    lead(database, votes.GiveNotice, opens_at=opens_at, closes_at=opens_at + timedelta(hours=9))


def list_lapsed(database):
    return [
        each.giver for each in list_mandates(database, ListMandates(vote_id=FIRST)).items if each.has_lapsed
    ]


def test_article_19_the_signing_list_marks_who_is_gone_and_the_roll_stays_frozen(database):
    noticed_with_mandates(database, (60, 5), (61, 6), (62, 7), (63, 8))
    before, roll = signing_list(database, 2), electing.seen(database, FIRST).roll
    change(database, person(60), Change.DEATH)
    change(database, person(6), Change.MOVE_AWAY)
    change(database, person(62), Change.MOVE_TO_OTHER_COMMUNITY, "c02")
    change(database, person(63), Change.MOVE_IN_COMMUNITY, "c01")
    after = signing_list(database, 2)
    assert after.departures == {person(60): "died", person(62): "moved"}
    assert (after.proxies, after.holders) == ({entitlement(63): "选民8"}, {entitlement(63): person(8)})
    assert after.lapsed == tuple(map(entitlement, (60, 61, 62)))
    assert list_lapsed(database) == ["选民60", "选民61", "选民62"]
    assert (after.entitlements, electing.seen(database, FIRST).roll) == (before.entitlements, roll)
    change(database, person(60), Change.DEATH_UNDONE, "c01")
    assert signing_list(database, 2).proxies[entitlement(60)] == "选民5"


def test_article_19_a_death_after_the_polls_opened_does_not_call_a_mandate_lapsed_in_public(database):
    noticed_with_mandates(database, (60, 5))
    pass_time(database, 17 * DAY)
    change(database, person(60), Change.DEATH)
    assert list_lapsed(database) == []


def test_article_19_whoever_has_left_gives_and_holds_no_mandate_and_votes_in_person(database):
    an_election(database)
    for giver, holder in ((4, 3), (5, 6)):
        electing.mandate(database, giver, holder)
    change(database, person(4), Change.MOVE_AWAY)
    change(database, person(6), Change.MOVE_TO_OTHER_COMMUNITY, "c02")
    change(database, person(7), Change.MOVE_AWAY)
    assert electing.mandate(database, 7, 8)["fields"] == {"field": "giver"}
    assert electing.mandate(database, 8, 7)["fields"] == {"field": "holder"}
    assert flagged_in_vote(database) == [("选民4", "giver", "moved_away"), ("选民6", "holder", "moved")]
    assert sorted(told(database)) == [("mandate", False), ("vote", False), ("vote", False)]
    electing.open_vote(database)
    for giver, holder in ((4, 3), (5, 6)):
        assert electing.cast(database, giver, "c0", by=elector(holder))["code"] == "conflict"
        assert len(list_entitlements(database, elector(holder), ListEntitlements(vote_id=VOTE)).items) == 1
    assert [electing.cast(database, each, "c0")["standing"] for each in (4, 5, 6)] == ["counted"] * 3


def test_article_19_a_candidates_name_is_not_published_as_a_proxys(database):
    an_election(database)
    assert electing.mandate(database, 4, 3, holder_name="候选人 1")["fields"] == {"field": "holder"}


def test_article_16_an_elector_who_lived_elsewhere_before_the_roll_has_not_left(database):
    change(database, person(60), Change.MOVE_AWAY)
    pass_time(database, DAY)
    noticed_with_mandates(database, (60, 5))
    listed = signing_list(database, 2)
    assert (listed.departures, listed.proxies) == ({}, {entitlement(60): "选民5"})


def test_article_19_no_late_or_corrected_envelope_is_taken_for_the_dead(database):
    late.a_closed_vote(database, on_paper=[0])
    change(database, person(1), Change.DEATH)
    assert late.register(database, 2, 1)["fields"] == {"entitlement_id": str(entitlement(1))}
    batch = late.register(database, 2, 3)
    change(database, person(3), Change.DEATH)
    assert late.decide(database, batch)["code"] == "conflict"
    assert late.decide(database, batch, confirmed=False)["stage"] == "declined"
    moved = {"entitlement_id": entitlement(0), "instead": entitlement(1), "reason": "登错户"}
    assert step(database, CorrectHandIn, by=late.WANG, **moved)["code"] == "conflict"


def test_article_15_a_relative_of_the_same_household_needs_no_declaration(database):
    frozen(database)
    take(database, commands.DeclareRelatives, person_id=person(0), relatives=())
    assert election.nominate(database, found_housemates=together(10, 0))["fields"] == {
        "member": str(person(0))
    }
    assert "code" not in election.nominate(database, found_housemates=together(10, 0, are_relatives=False))
    others = {"members": tuple(map(person, (0, 1, 5))), "found_persons": found(0, 1, 5)}
    again = take(
        database, commands.ReplaceElectionCommittee, by=DISTRICT, found_housemates=together(10, 5), **others
    )
    assert again["fields"] == {"field": "members"}


def test_article_15_a_members_relative_does_not_come_in_by_the_run_off(database):
    published_tie(database)
    assert person(15) in {each.person_id for each in desk(database).contenders}
    refused = take(database, commands.BeginNextRound, found_housemates=together(15, 1))
    assert refused["fields"] == {"member": str(person(1))}


def test_a_candidate_who_left_between_the_rounds_is_put_before_the_committee(database):
    published_tie(database)
    change(database, person(15), Change.MOVE_TO_OTHER_COMMUNITY, "c02")
    certify(database, FIRST)
    take(database, commands.BeginNextRound)
    assert flagged(desk(database)) == [("选民15", "candidate", "moved")]


def test_article_8_the_district_decides_which_of_two_relatives_takes_office(database):
    decided(database)
    family = {"found_housemates": together(10, 30)}
    assert take(database, commands.TakeOffice, **family)["code"] == "conflict"
    assert take_office(database, by=CHAIR, **family)["code"] == "conflict"
    assert take(database, commands.TakeOffice, by=DISTRICT, **family)["code"] == "please_confirm"
    for wrong in ((12,), (10, 30), (99,)):
        assert take_office(database, *wrong, **family)["code"] == "invalid"
    assert "code" not in take_office(database, 30, **family)
    assert in_office(database) == set(map(person, (10, 12, 14, 16)))
    assert (vacated(database), seen(database).warnings) == ([("选民30", "member", "relative")], ("size",))


def test_article_8_a_sitting_members_housemate_is_checked_and_a_losers_is_not(database):
    decided(database)
    sitting = together(10, 40, are_relatives=False, is_on_committee=True)
    assert take(database, commands.TakeOffice, found_housemates=sitting)["code"] == "conflict"
    assert "code" not in take(database, commands.TakeOffice, found_housemates=together(10, 11))


def test_no_seat_is_dropped_silently_and_none_by_the_register_alone(database):
    decided(database)
    assert take_office(database, 12, by=CHAIR)["code"] == "conflict"
    change(database, person(12), Change.DEATH)
    for number in (14, 16):
        change(database, person(number), Change.MOVE_AWAY)
    assert [each[1:] for each in flagged(desk(database))] == [
        ("winner", "died"),
        *[("winner", "moved_away")] * 2,
    ]
    assert take(database, commands.TakeOffice)["code"] == "conflict"
    assert take_office(database, 14)["code"] == "invalid"
    assert "code" not in take_office(database, 12, 14)
    assert in_office(database) == set(map(person, (10, 30, 16)))
    assert vacated(database) == [("选民12", "deputy", "died"), ("选民14", "member", "left")]
    assert [each.name for each in seen(database).winners] == ["选民10", "选民30", "选民16"]


def test_an_election_whose_winners_are_all_gone_is_called_off(database):
    decided(database)
    winners = (10, 12, 14, 30, 16)
    for number in winners:
        change(database, person(number), Change.DEATH)
    assert "call the election off" in take_office(database, *winners)["detail"]
    assert "code" not in take(database, commands.CallOffElection, by=DISTRICT, reason="无人就职")


def find_withdrawal(database):
    actions = list_vote_actions(database, CHAIR, ListVoteActions(vote_id=FIRST)).actions
    return next((each for each in actions if each.step == "withdraw_candidate"), None)


def test_a_chair_withdraws_a_dead_candidate_before_the_notice_and_can_name_another(database):
    frozen(database)
    election.nominate(database)
    change(database, person(17), Change.DEATH)
    assert flagged(desk(database)) == [("选民17", "candidate", "died")]
    assert find_withdrawal(database)
    assert lead(database, WithdrawCandidate, candidate="c08")["state"] == "roll_frozen"
    assert (flagged(desk(database)), len(desk(database).candidates)) == ([], 7)
    # The new candidate gets the code of the one who withdrew.
    election.nominate(database, (*range(10, 17), 18))
    assert desk(database).candidates[-1].name == "选民18"


def test_once_voting_has_opened_a_chair_withdraws_only_the_dead(database):
    election.prepare(database)
    assert find_withdrawal(database) is None
    change(database, person(16), Change.MOVE_AWAY)
    change(database, person(17), Change.DEATH)
    assert find_withdrawal(database).only == ("c08",)
    assert "ask the district" in lead(database, WithdrawCandidate, candidate="c07")["detail"]
    assert lead(database, WithdrawCandidate, candidate="c08")["state"] == "open"
    assert flagged(desk(database)) == [("选民16", "candidate", "moved_away")]


def test_a_chair_withdraws_a_dead_loser_but_no_dead_winner(database):
    published_tie(database)
    for number in (10, 11):
        change(database, person(number), Change.DEATH)
    assert find_withdrawal(database).only == ("c02",)
    assert lead(database, WithdrawCandidate, candidate="c01")["code"] == "forbidden"


def test_a_winner_who_withdraws_is_published_with_the_empty_seat(database):
    published_tie(database)
    for code in ("c01", "c02"):
        lead(database, WithdrawCandidate, by=DISTRICT, candidate=code)
    assert vacated(database) == [("选民10", "director", "withdrew")]


def test_an_election_of_a_released_cell_finishes_under_its_old_rules(database):
    frozen(database)
    as_upgraded(database)
    family = {"found_housemates": (*together(15, 0), *together(10, 14))}
    assert "code" not in election.nominate(database, **family)
    change(database, person(60), Change.MOVE_AWAY)
    assert "code" not in electing.mandate(database, 60, 5, vote=FIRST, by=CHAIR)
    election.plan(database)
    election.open_vote(database)
    assert signing_list(database, 2).proxies == {entitlement(60): "选民5"}
    election.close(database)
    election.count_with_a_tie(database)
    hold_run_off(database)
    certify(database, FIRST, SECOND)
    change(database, person(12), Change.DEATH)
    change(database, person(16), Change.MOVE_AWAY)
    assert "code" not in take(database, commands.TakeOffice, **family)
    assert in_office(database) == set(map(person, (10, 14, 30, 16)))
    assert vacated(database) == [("选民12", "deputy", "died")]


def test_the_verifier_accepts_an_election_with_marks_and_an_empty_seat(database):
    election.prepare(database)
    for number in (12, 60):
        change(database, person(number), Change.DEATH)
    election.close(database)
    election.count_with_a_tie(database)
    certify(database, FIRST)
    assert "code" not in take_office(database, 12, confirmed=True)
    content = verified(database)
    assert content["counts"]["n"] == election.ELECTORS
