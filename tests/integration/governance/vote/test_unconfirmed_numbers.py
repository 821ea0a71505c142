"""Ballots from a number that staff have entered."""

from datetime import timedelta

import pytest
from msgspec.structs import replace

from chassis.principal import UNCONFIRMED
from contracts.governance.queries import ListEntitlements
from services.governance.vote.queries import list_entitlements
from tests.support.voting import VOTE, cast, elector, open_vote, view


@pytest.mark.parametrize(
    ("days", "code"), [(1, "phone_unconfirmed"), (-30, "phone_unconfirmed"), (-31, None)]
)
def test_a_number_from_around_the_freezing_of_the_roll_casts_no_ballot(database, days, code):
    open_vote(database)
    since = view(database).roll.frozen_at + timedelta(days=days)
    by = replace(elector(0), scope=elector(0).scope | {UNCONFIRMED: since.isoformat()})
    assert bool(list_entitlements(database, by, ListEntitlements(vote_id=VOTE)).phone_unconfirmed) == bool(
        code
    )
    assert cast(database, 0, by=by).get("code") == code
    assert cast(database, 0).get("code") == (None if code else "participated")
