"""Agreements with local units, branches and groups, and the offers of Party members."""

from datetime import timedelta
from uuid import UUID, uuid4

import pytest
from msgspec.structs import replace

from chassis.context import Context
from chassis.principal import SHARED_PHONE
from chassis.refusal import Refusal
from contracts.registry.commands import agreements, party
from contracts.registry.commands.people import CorrectPerson
from contracts.registry.commands.rounds import EndCommitment
from contracts.registry.queries.committees import GetOwnOffices
from contracts.registry.queries.organisation import (
    GetChart,
    GetPartyWork,
    ListAgreements,
    ListOwnAgreements,
    ListOwnOffers,
)
from contracts.registry.queries.privacy import GetOwnRecord, HandOutRecord
from contracts.registry.queries.rounds import GetCertificate
from services import retention
from services.registry.demo import derive_account_id
from services.registry.privacy.deletion import delete_person
from services.registry.residents.changes.handlers import apply_person_changes
from tests.integration.registry.residents.test_people import everything
from tests.integration.reorganisation.town import grid, plan

CLERK, SECRETARY, OFFER = "clerk-east", "clerk2-east", "会修电器，周末可以上门"


def an_agreement(town, unit="第一小学", **more):
    key = uuid4()
    pledges = tuple(
        agreements.Pledge(about=f"第{days}天", due_on=town.today + timedelta(days=days))
        for days in (10, 20, 90)
    )
    term = {"starts_on": town.today, "ends_on": town.today + timedelta(days=100)}
    town.does(
        CLERK,
        agreements.DraftAgreement,
        agreement_id=key,
        unit=unit,
        contact="李主任",
        pledges=pledges,
        **term,
        **more,
    )
    return key


def public(town, code="east"):
    return town.ask(ListAgreements(code=code))


def test_promises_are_kept_or_ended_openly_and_the_end_is_announced(town):
    key = an_agreement(town)
    assert (public(town).items, town.ask(ListOwnAgreements(), CLERK).items[0].contact) == ((), "李主任")
    assert town.tries("clerk-west", agreements.SignAgreement, agreement_id=key)["code"] == "not_found"
    town.does(CLERK, agreements.SignAgreement, agreement_id=key)
    first, second, _ = public(town).items[0].pledges
    town.does(CLERK, agreements.SettlePledge, agreement_id=key, commitment_id=first.commitment_id)
    assert (
        town.tries(CLERK, EndCommitment, commitment_id=second.commitment_id, reason="绕过协议")["code"]
        == "not_found"
    )
    town.wait(39)
    found = public(town)
    assert (found.kept, found.due, found.items[0].days_left, found.items[0].contact) == (1, 2, None, None)
    assert [each.late for each in found.items[0].pledges] == [False, True, False]
    town.wait(1)
    assert public(town).items[0].days_left == 60
    town.does(CLERK, agreements.EndAgreement, agreement_id=key, reason="学校迁走")
    found = public(town)
    assert [(each.state, each.reason) for each in found.items[0].pledges] == [
        ("kept", None),
        *[("ended", "学校迁走")] * 2,
    ]
    assert (found.kept, found.due) == (1, 2)
    assert "李主任".encode() not in everything(town.databases["registry"])


def test_a_renewal_replaces_an_agreement_once_it_is_signed_and_both_go_to_the_heir(town):
    first = an_agreement(town)
    town.does(CLERK, agreements.SignAgreement, agreement_id=first)
    town.wait(50)
    second = an_agreement(town, renews=first)
    assert [each.state for each in public(town).items] == ["running"]
    town.does(CLERK, agreements.SignAgreement, agreement_id=second)
    town.reorganise(plan(ended={"east": "west"}))
    assert [each.state for each in public(town, "west").items] == ["running", "renewed"]
    owed = public(town, "west").items[1].pledges[0].commitment_id
    town.does("clerk-west", agreements.SettlePledge, agreement_id=first, commitment_id=owed)
    town.wait(1096 + 60)
    with town.databases["registry"].writing(Context.for_system()) as uow:
        now = uow.now
    retention.delete_old(town.databases["registry"], now=now)
    assert [(each.agreement_id, len(each.pledges)) for each in public(town, "west").items] == [(second, 3)]


@pytest.fixture
def led(town):
    for login in (SECRETARY, "clerk2-west", "officer-sfj", "officer-cgj"):
        town.does("dispatcher", party.NameSecretary, account_id=derive_account_id(login))
    return town


def test_staff_learn_whether_they_are_secretary_without_being_refused(led):
    logins = (SECRETARY, "officer-sfj", "clerk-east")
    assert [led.ask(GetOwnOffices(), by).is_secretary is True for by in logins] == [True, True, False]


def offers_of(town, by):
    try:
        return [each.offer for each in town.ask(GetPartyWork(), by).offers]
    except Refusal as refusal:
        return refusal.code


def an_offer(town, member, **more):
    key = uuid4()
    town.does(member, party.MakeOffer, offer_id=key, offer=OFFER, reach="周末打电话", home="SFJ", **more)
    return key


def test_an_offer_is_seen_by_its_member_and_both_organisations_alone(led):
    member, neighbour = led.resident("east-1a"), led.resident("east-1b", "司马小草")
    key = an_offer(led, member)
    assert offers_of(led, "officer-sfj") == []
    assert led.tries("clerk2-west", party.AcceptOffer, offer_id=key)["code"] == "not_found"
    assert led.tries(CLERK, party.AcceptOffer, offer_id=key)["code"] == "forbidden"
    assert led.tries(neighbour, party.EndOffer, offer_id=key)["code"] == "not_found"
    led.does(SECRETARY, party.AcceptOffer, offer_id=key)
    assert [offers_of(led, each) for each in (SECRETARY, "officer-sfj", "officer-cgj", "clerk2-west")] == [
        [OFFER],
        [OFFER],
        [],
        [],
    ]
    assert {offers_of(led, each) for each in (CLERK, "committee-east", "dispatcher", "operator", member)} == {
        "forbidden"
    }
    assert [len(led.ask(ListOwnOffers(), each).items) for each in (member, neighbour)] == [1, 0]
    assert OFFER in repr(led.ask(GetOwnRecord(), member))
    assert OFFER not in repr(
        led.ask(HandOutRecord(person_id=UUID(member.subject), reason="本人到窗口索取"), CLERK)
    )
    with pytest.raises(Refusal, match="proof_needed"):
        led.ask(ListOwnOffers(), replace(member, scope=member.scope | SHARED_PHONE))
    assert OFFER.encode() not in everything(led.databases["registry"])


def test_an_offer_that_is_declined_leaves_no_trace_and_neither_does_a_deleted_person(led):
    member = led.resident("east-1a")
    key = an_offer(led, member)
    led.does(SECRETARY, party.EndOffer, offer_id=key)
    assert str(key).encode() not in everything(led.databases["registry"])
    an_offer(led, member)
    with led.databases["registry"].writing(Context.for_system()) as uow:
        delete_person(uow, UUID(member.subject), at=uow.now)
    assert led.rows("registry", "SELECT * FROM party_offer") == []


def test_a_death_ends_an_offer_and_undoing_it_brings_the_offer_back_as_it_was(led):
    members = [
        led.resident("east-1a"),
        led.resident("east-1b", "司马小草"),
        led.resident("east-2a", "欧阳小河"),
    ]
    new, accepted, untouched = (an_offer(led, each) for each in members)
    led.does(SECRETARY, party.AcceptOffer, offer_id=accepted)

    def list_open_after(**correction):
        for each in members[:2]:
            led.does(CLERK, CorrectPerson, person_id=each.account, reason="家属来登记", **correction)
        apply_person_changes(led.databases["registry"])
        return dict(led.rows("registry", "SELECT offer_id, state FROM party_offer WHERE ended_at IS NULL"))

    assert list_open_after(died_on=led.today) == {untouched: "offered"}
    assert list_open_after(remove=("died_on",)) == {new: "offered", accepted: "active", untouched: "offered"}


@pytest.mark.parametrize("as_volunteer", [True, False])
def test_hours_reach_the_certificate_of_a_volunteer_if_the_member_wants_that(led, as_volunteer):
    member = led.resident("east-1a")
    key = an_offer(led, member, as_volunteer=as_volunteer)
    led.does(SECRETARY, party.AcceptOffer, offer_id=key)
    led.does(SECRETARY, party.RecordPartyService, offer_id=key, day=led.today, what="修电扇", minutes=90)
    assert led.ask(GetPartyWork(), SECRETARY).used == 1
    assert [each.minutes for each in led.ask(GetCertificate(), member).lines] == [90] * as_volunteer
    led.does(member, party.EndOffer, offer_id=key)
    assert (offers_of(led, SECRETARY), len(led.ask(ListOwnOffers(), member).items[0].services)) == ([], 1)


def test_branches_and_offers_go_with_their_grids_and_a_divided_grid_keeps_its_branch(led):
    an_offer(led, led.resident("east-1a"))
    for name, places in (("第一支部", ("east-1", "east-2")), ("一号楼小组", ("east-2a",))):
        led.does(SECRETARY, party.SavePartyUnit, unit_id=uuid4(), name=name, places=places)
    for places in (("west-1",), ("east-1", "east-1a")):
        assert (
            led.tries(SECRETARY, party.SavePartyUnit, unit_id=uuid4(), name="别处", places=places)["code"]
            == "invalid"
        )
    led.reorganise(plan(founded=(grid("g", "east"),), moved={"east-1": "west", "east-2b": "g"}))
    chart = led.ask(GetChart())
    assert {each.code: [one.places for one in each.branches] for each in chart.items} == {
        "east": [("east-2", "g")],
        "north": [],
        "west": [("east-1",)],
    }
    assert "小组" not in repr(chart)
    assert [each.places for each in led.ask(GetPartyWork(), SECRETARY).groups] == [("east-2a",)]
    assert (offers_of(led, SECRETARY), offers_of(led, "clerk2-west")) == ([], [OFFER])
