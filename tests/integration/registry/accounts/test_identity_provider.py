"""Signing in through the identity provider of the district: whose account it is, and who is refused."""

from datetime import UTC, datetime, timedelta
from typing import Any

import pyotp
import pytest

from chassis.data.engine import Database
from chassis.refusal import Refusal
from contracts.appointments import Appointment
from contracts.registry.queries.accounts import (
    AcceptSecondFactor,
    GetStaffAccount,
    OfferSecondFactor,
    SignInByProvider,
)
from contracts.vocabulary import Role
from services.registry.accounts import provider_queries, second_factor_queries, staff_queries
from services.registry.accounts.attempts import LIMIT
from tests.integration.registry import staffing
from tests.integration.registry.staffing import close, employ, history, invite, today, token_for
from tests.support.messages import rows

ZHANG = {"issuer": "https://id.district.example", "subject": "248289761001"}
OWNER = {"login": "zhang.san", "password": staffing.PASSWORD}


def sign_in(database: Database, **changes: Any) -> str:
    """The login of whoever is let in, or the refusal's code."""
    query = SignInByProvider(**{**ZHANG, **changes})
    try:
        return provider_queries.sign_in(database, staffing.NOBODY, query).login
    except Refusal as refusal:
        return refusal.code


def second_factor(database: Database) -> pyotp.TOTP:
    """Set up an authenticator app."""
    offered = second_factor_queries.offer(database, staffing.NOBODY, OfferSecondFactor(**OWNER))
    app = pyotp.TOTP(offered.secret)
    second_factor_queries.accept(database, staffing.NOBODY, AcceptSecondFactor(**OWNER, code=app.now()))
    return app


def test_the_password_links_an_identity_which_is_enough_from_then_on(staffed: Database) -> None:
    account_id = employ(staffed)
    assert sign_in(staffed, login=" Zhang.San ", password=staffing.PASSWORD) == "zhang.san"
    assert sign_in(staffed) == "zhang.san"
    assert history(staffed, account_id)[0] == "identity_linked"
    assert history(staffed, account_id).count("identity_linked") == 1


@pytest.mark.parametrize(
    ("proof", "refusal"),
    [
        ({}, "link_needed"),
        ({"login": "zhang.san", "second_factor": True}, "link_needed"),
        ({"login": "zhang.san", "password": staffing.ANOTHER}, "wrong_credentials"),
        ({"password": staffing.PASSWORD}, "wrong_credentials"),
        ({"invitation": "x" * 43}, "wrong_invitation"),
    ],
)
def test_nobody_but_its_owner_links_an_account(
    staffed: Database, proof: dict[str, Any], refusal: str
) -> None:
    employ(staffed)
    assert sign_in(staffed, **proof) == refusal
    assert rows(staffed, "TABLE identity") == []


def test_a_second_identity_is_refused_until_the_password_is_reset(staffed: Database) -> None:
    account_id = employ(staffed)
    assert sign_in(staffed, **OWNER) == "zhang.san"
    assert sign_in(staffed, subject="another", **OWNER) == "other_identity"
    token = token_for(staffed, account_id)
    assert history(staffed, account_id)[:2] == ["invited", "identity_removed"]
    assert sign_in(staffed) == "link_needed"
    assert sign_in(staffed, subject="another", invitation=token) == "zhang.san"


def test_another_provider_replaces_the_first(staffed: Database) -> None:
    employ(staffed)
    assert sign_in(staffed, **OWNER) == "zhang.san"
    assert sign_in(staffed, issuer="https://new.district.example") == "link_needed"
    assert sign_in(staffed, issuer="https://new.district.example", **OWNER) == "zhang.san"


def test_an_invitation_links_an_identity_without_a_password_and_is_used_up(staffed: Database) -> None:
    account_id = invite(staffed)
    token = token_for(staffed, account_id)
    assert sign_in(staffed, invitation=token) == "zhang.san"
    assert (sign_in(staffed), staffing.accept(staffed, token)) == ("zhang.san", "wrong_invitation")
    query = GetStaffAccount(account_id=account_id)
    assert staff_queries.get_staff_account(staffed, staffing.OPERATOR, query).state == "active"


def test_a_closed_account_is_refused_and_its_successor_can_be_linked(staffed: Database) -> None:
    account_id = employ(staffed)
    assert sign_in(staffed, **OWNER) == "zhang.san"
    close(staffed, account_id, unattended=True)
    assert (sign_in(staffed), sign_in(staffed, **OWNER)) == ("link_needed", "wrong_credentials")
    employ(staffed, login="zhang.san2")
    assert sign_in(staffed, login="zhang.san2", password=staffing.PASSWORD) == "zhang.san2"


def test_who_has_no_role_today_is_refused_and_keeps_the_invitation(staffed: Database) -> None:
    tomorrow = today(staffed) + timedelta(days=1)
    token = token_for(staffed, invite(staffed, Appointment(roles=(Role.HOTLINE,), first_day=tomorrow)))
    assert sign_in(staffed, invitation=token) == "no_role_today"
    assert staffing.accept(staffed, token) == "zhang.san"


@pytest.mark.parametrize("by", ["password", "invitation"])
def test_linking_needs_our_second_factor_whatever_the_provider_has_checked(
    staffed: Database, by: str
) -> None:
    account_id = employ(staffed)
    following = second_factor(staffed).at(datetime.now(UTC), counter_offset=1)
    proof = OWNER if by == "password" else {"invitation": token_for(staffed, account_id)}
    assert sign_in(staffed, second_factor=True, **proof) == "code_needed"
    assert sign_in(staffed, second_factor=True, code="000000", **proof) == "wrong_second_factor"
    assert sign_in(staffed, second_factor=True, code=following, **proof) == "zhang.san"


def test_our_second_factor_is_needed_unless_the_provider_has_checked_two(staffed: Database) -> None:
    employ(staffed)
    assert sign_in(staffed, **OWNER) == "zhang.san"
    app = second_factor(staffed)
    following = app.at(datetime.now(UTC), counter_offset=1)
    assert sign_in(staffed) == "code_needed"
    assert sign_in(staffed, code="000000") == "wrong_second_factor"
    assert sign_in(staffed, code=following) == "zhang.san"
    assert sign_in(staffed, code=following) == "wrong_second_factor"
    assert sign_in(staffed, second_factor=True) == "zhang.san"


def test_wrong_passwords_are_limited_and_hold_up_no_linked_identity(staffed: Database) -> None:
    employ(staffed)
    assert sign_in(staffed, **OWNER) == "zhang.san"
    for _ in range(LIMIT):
        assert sign_in(staffed, subject="another", login="zhang.san", password="wrong") == "wrong_credentials"
    assert staffing.sign_in(staffed) == "too_many_requests"
    assert sign_in(staffed) == "zhang.san"


def test_administrators_of_a_real_district_need_two_factors_here_too(
    staffed: Database, monkeypatch: pytest.MonkeyPatch
) -> None:
    employ(staffed, Appointment(roles=(Role.OPERATOR,)))
    monkeypatch.setenv("QIAOTOU_MODE", "production")
    assert sign_in(staffed, **OWNER) == "second_factor_needed"
    assert sign_in(staffed, second_factor=True, **OWNER) == "zhang.san"
    assert sign_in(staffed) == "second_factor_needed"


def test_the_subject_is_not_in_the_database(staffed: Database) -> None:
    employ(staffed)
    assert sign_in(staffed, **OWNER) == "zhang.san"
    assert ZHANG["subject"] not in str(rows(staffed, "TABLE identity"))
