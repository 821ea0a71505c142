"""The gateway adds the register's names to the entitlements of a proxy."""

import pytest
from msgspec.structs import replace

from chassis.rpc_client import ServiceUnavailable
from contracts.governance.views.votes import BallotMode, Entitlements, EntitlementView
from contracts.registry.views.electors import EntitlementOwner
from tests.component.gateway.test_vote_routes import VIEW
from tests.contract.samples.votes import BALLOT, ENTITLEMENT, VOTE

OWN = EntitlementView(entitlement_id=ENTITLEMENT, area_hundredths_m2=0, participated=False, by_mandate=False)
HELD = replace(OWN, by_mandate=True)
OWNERS = {ENTITLEMENT: EntitlementOwner(names=("何卫东",), addresses=())}


@pytest.mark.parametrize(
    ("items", "mode", "state", "register", "is_named"),
    [
        ((HELD,), "secret", "open", OWNERS, True),
        ((HELD,), "secret", "extended", OWNERS, True),
        ((HELD,), "secret", "published", OWNERS, False),
        ((HELD,), "open", "published", OWNERS, True),
        ((OWN, replace(OWN, entitlement_id=BALLOT)), "open", "open", OWNERS, True),
        ((OWN,), "open", "open", OWNERS, False),
        ((HELD,), "open", "open", ServiceUnavailable("registry"), False),
    ],
)
def test_owners_are_named_where_ballots_could_be_confused_but_not_after_a_secret_vote(
    cell, items, mode, state, register, *, is_named
):
    cell.rpc.tell("governance", "entitlements", Entitlements(vote_id=VOTE, items=items))
    cell.rpc.tell("governance", "get_vote", replace(VIEW, mode=BallotMode(mode), state=state))
    cell.rpc.tell("registry", "name_entitlements", register)
    found = cell.get(f"/votes/{VOTE}/entitlements", token=cell.token("resident")).get_json()
    assert bool(found["items"][0]["owner"]) is is_named
