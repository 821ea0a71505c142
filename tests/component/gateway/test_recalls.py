"""The gateway brings the sitting committee and the representatives to the draft of a recall."""

from datetime import date
from uuid import uuid4

from contracts.governance.commands.votes import RecallFacts
from contracts.governance.views.assemblies import RegisterEntry, RepresentativeRegister, Seat
from contracts.governance.views.votes import VoteReceipt
from contracts.registry.views.committees import OfficeHolder
from tests.component.gateway.cell import Cell, code_of
from tests.contract.samples.committee_elections import AT

MEMBER = OfficeHolder(
    person_id=uuid4(),
    account_id=uuid4(),
    name="周晓峰",
    election_id=uuid4(),
    is_by_election=False,
    first_day=date(2026, 1, 1),
    is_serving=True,
)
RECALL = {
    "place": "c01",
    "subject": "recall",
    "roll_kind": "representatives",
    "mode": "secret",
    "title": "罢免周晓峰",
    "text": "长期不到岗。",
    "recalls": str(MEMBER.person_id),
}


def test_article_20_a_recall_carries_what_the_gateway_found_and_nothing_the_caller_claims(cell: Cell) -> None:
    seated = {seat: RegisterEntry(person_id=uuid4(), seat=seat, added_at=AT) for seat in Seat}
    register = RepresentativeRegister(members=tuple(seated.values()), former=())
    cell.rpc.tell("governance", "representatives", register)
    cell.rpc.tell("registry", "office_holders", (MEMBER,))
    cell.rpc.tell("governance", "draft_vote", VoteReceipt(vote_id=uuid4(), state="draft", version=1))
    token = cell.token("committee", community="c01")

    assert cell.post("/votes", RECALL, token=token).status_code == 201
    *_, lookup, sent = cell.rpc.asked
    found = RecallFacts(members=(MEMBER,), representatives=(seated[Seat.REPRESENTATIVE].person_id,))
    assert (lookup.query.community, sent.command.recalls) == ("c01", MEMBER.person_id)
    assert sent.command.found_for_recall == found
    claimed = RECALL | {"found_for_recall": {"members": [], "representatives": []}}
    assert code_of(cell.post("/votes", claimed, token=token)) == "invalid"

    assert cell.post("/votes", RECALL | {"place": "c02"}, token=cell.token("dispatcher")).status_code == 201
    assert [each.query.community for each in cell.rpc.asked[-3:-1]] == ["c02", "c02"]
