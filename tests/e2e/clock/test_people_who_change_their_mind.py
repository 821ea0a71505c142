"""Candidates withdraw, mandates are taken back, co-owners agree at last."""

import secrets
from collections.abc import Iterator
from typing import Any
from uuid import uuid4

import pytest

from tests.e2e import deciding
from tests.e2e.district import Person
from tests.e2e.neighbourhood import GRID, Neighbourhood, made, refused, state_when
from tests.e2e.neighbours import heads_of, owners_of_a_flat, signed_in
from tests.support import clock

pytestmark = pytest.mark.extended

ELECTION = {
    "subject": "election",
    "seats": 1,
    "roll_kind": "adults",
    "title": "居委会补选",
    "text": "补选居民委员会委员一名。",
}
REPAIRS = {
    "roll_kind": "owners",
    "mode": "open",
    "title": "续筹维修资金",
    "text": "是否同意业主续筹住宅专项维修资金?",
}


@pytest.fixture
def people(district: Any) -> Iterator[Neighbourhood]:
    yield Neighbourhood(district, [signed_in(district, phone) for phone in heads_of(GRID, at_most=5)])
    clock.reset(district)


def account_of(who: Person) -> str:
    return str(who.get("/me").json()["account"]["account_id"])


def ballot(who: Person, vote: str, choice: str) -> dict[str, Any]:
    entitlement = next(
        each for each in who.get(f"{vote}/entitlements").json()["items"] if not each["by_mandate"]
    )
    return {
        "entitlement_id": entitlement["entitlement_id"],
        "ballot_id": str(uuid4()),
        "choice": [choice],
        "nonce": secrets.token_hex(32),
    }


def test_candidates_withdraw_before_and_during_the_vote_and_a_mandate_is_taken_back(
    people: Neighbourhood,
) -> None:
    committee = people.committee
    *standing, giver, holder = people.residents
    vote = deciding.drafted(people, **ELECTION)
    deciding.listed(people, vote, "CN-2026.election")
    assert refused(committee, f"{vote}/roll/freeze", {}) == "too_early"
    people.pass_days(5.1)
    made(committee, f"{vote}/roll/freeze", {})
    candidates = [
        {
            "code": f"c{number}",
            "name": f"候选人{number}",
            "account": account_of(each),
            "nominated_by": "party",
        }
        for number, each in enumerate(standing, start=1)
    ]
    made(committee, f"{vote}/candidates", {"candidates": candidates})
    mandate = {
        "giver": account_of(giver),
        "holder": account_of(holder),
        "giver_name": "赵德明",
        "holder_name": "赵小军",
        "sha256": deciding.SCAN,
    }
    made(committee, f"{vote}/mandates", mandate)
    times = {"opens_at": people.at(days=16), "closes_at": people.at(days=17)}
    made(committee, f"{vote}/notice", times)
    made(committee, f"{vote}/candidates/withdrawals", {"candidate": "c3"})
    assert committee.get(vote).json()["options"] == ["c1", "c2"]
    people.pass_days(16.1)
    state_when(people, vote, "open")

    assert len(holder.get(f"{vote}/entitlements").json()["items"]) == 2
    made(giver, f"{vote}/mandates/revocations", {"giver": mandate["giver"]})
    assert len(holder.get(f"{vote}/entitlements").json()["items"]) == 1
    made(giver, f"{vote}/ballots", ballot(giver, vote, "c1"))
    made(committee, f"{vote}/candidates/withdrawals", {"candidate": "c2"})
    shown = committee.get(vote).json()["candidates"]
    assert [(each["code"], each["withdrawn"]) for each in shown] == [("c1", False), ("c2", True)]
    deciding.ended(people, vote)


def test_owners_raise_money_with_three_quarters_and_a_couple_agrees_at_last(people: Neighbourhood) -> None:
    committee = people.committee
    one, other = (signed_in(people.district, phone) for phone in owners_of_a_flat(GRID))
    vote = deciding.drafted(people, **REPAIRS)
    answer = committee.post(f"{vote}/rule", {"rule": "CN-OWNERS.ordinary"}).json()
    assert (answer["code"], answer["fields"]["subject"]) == ("rule_unfit", "repair_fund")
    assert "CN-OWNERS.major" in answer["detail"]
    deciding.listed(people, vote, "CN-OWNERS.major")
    deciding.opened(people, vote, days=15)
    assert made(one, f"{vote}/ballots", ballot(one, vote, "yes"))["standing"] == "counted"
    assert made(other, f"{vote}/ballots", ballot(other, vote, "no"))["standing"] == "quarantined"
    assert made(other, f"{vote}/ballots", ballot(other, vote, "yes"))["standing"] == "agreed"
    deciding.ended(people, vote)
