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
    IssueInvitation,
    OfferSecondFactor,
    SignInByProvider,
)
from contracts.vocabulary import Role
from services.registry.accounts import invitations, provider_queries, second_factor_queries, staff_queries
from services.registry.accounts.attempts import LIMIT
from tests.integration.registry import staffing
from tests.integration.registry.staffing import close, employ, history, invite, today
from tests.support.messages import rows

ZHANG = {"issuer": "https://id.district.example", "subject": "248289761001", "login": "zhang.san"}


def sign_in(database: Database, **changes: Any) -> str:
    """The login of whoever is let in, or the refusal's code."""
    query = SignInByProvider(**{**ZHANG, **changes})
    try:
        return provider_queries.sign_in(database, staffing.NOBODY, query).login
    except Refusal as refusal:
        return refusal.code


def second_factor(database: Database) -> pyotp.TOTP:
    """Set up an authenticator app."""
    who = {"login": "zhang.san", "password": staffing.PASSWORD}
    offered = second_factor_queries.offer(database, staffing.NOBODY, OfferSecondFactor(**who))
    app = pyotp.TOTP(offered.secret)
    second_factor_queries.accept(database, staffing.NOBODY, AcceptSecondFactor(**who, code=app.now()))
    return app


def test_the_login_names_the_account_once_and_the_subject_from_then_on(staffed: Database) -> None:
    account_id = employ(staffed)
    assert sign_in(staffed, login=" Zhang.San ") == "zhang.san"
    assert sign_in(staffed, login="another.name") == "zhang.san"
    assert sign_in(staffed, login=None) == "zhang.san"
    assert history(staffed, account_id)[0] == "identity_linked"
    assert history(staffed, account_id).count("identity_linked") == 1


@pytest.mark.parametrize("login", [None, "", "li.si", "张三"])
def test_nobody_gets_an_account_from_the_provider(staffed: Database, login: str | None) -> None:
    employ(staffed)
    assert sign_in(staffed, login=login) == "no_account"


def test_a_login_that_another_subject_takes_over_opens_nothing(staffed: Database) -> None:
    account_id = employ(staffed)
    assert sign_in(staffed) == "zhang.san"
    assert sign_in(staffed, subject="another") == "other_identity"
    query = IssueInvitation(account_id=account_id, site=staffing.SITE)
    invitations.issue(staffed, staffing.BY_OPERATOR, query)
    assert history(staffed, account_id)[:2] == ["invited", "identity_removed"]
    assert sign_in(staffed, subject="another") == "zhang.san"


def test_another_provider_replaces_the_first(staffed: Database) -> None:
    employ(staffed)
    assert sign_in(staffed) == "zhang.san"
    assert sign_in(staffed, issuer="https://new.district.example") == "zhang.san"


def test_who_is_invited_can_sign_in_without_a_password(staffed: Database) -> None:
    account_id = invite(staffed)
    assert sign_in(staffed) == "zhang.san"
    query = GetStaffAccount(account_id=account_id)
    assert staff_queries.get_staff_account(staffed, staffing.OPERATOR, query).state == "active"


def test_a_closed_account_is_refused_and_its_successor_can_be_linked(staffed: Database) -> None:
    account_id = employ(staffed)
    assert sign_in(staffed) == "zhang.san"
    close(staffed, account_id, unattended=True)
    assert sign_in(staffed) == "own_account_closed"
    employ(staffed, login="zhang.san2")
    assert sign_in(staffed, login="zhang.san2") == "zhang.san2"


def test_who_has_no_role_today_is_refused(staffed: Database) -> None:
    tomorrow = today(staffed) + timedelta(days=1)
    invite(staffed, Appointment(roles=(Role.HOTLINE,), first_day=tomorrow))
    assert sign_in(staffed) == "no_role_today"


def test_our_second_factor_is_needed_unless_the_provider_has_checked_two(staffed: Database) -> None:
    employ(staffed)
    app = second_factor(staffed)
    following = app.at(datetime.now(UTC), counter_offset=1)
    assert sign_in(staffed) == "code_needed"
    assert sign_in(staffed, code="000000") == "wrong_second_factor"
    assert sign_in(staffed, code=following) == "zhang.san"
    assert sign_in(staffed, code=following) == "wrong_second_factor"
    assert sign_in(staffed, second_factor=True) == "zhang.san"


def test_wrong_codes_are_limited_and_wrong_passwords_hold_up_nobody_without_a_code(staffed: Database) -> None:
    employ(staffed)
    for _ in range(LIMIT):
        assert staffing.sign_in(staffed, password="a wrong password") == "wrong_credentials"
    assert staffing.sign_in(staffed) == "too_many_requests"
    assert sign_in(staffed) == "zhang.san"


def test_administrators_of_a_real_district_need_two_factors_here_too(
    staffed: Database, monkeypatch: pytest.MonkeyPatch
) -> None:
    employ(staffed, Appointment(roles=(Role.OPERATOR,)))
    monkeypatch.setenv("QIAOTOU_MODE", "production")
    assert sign_in(staffed) == "second_factor_needed"
    assert sign_in(staffed, second_factor=True) == "zhang.san"


def test_the_subject_is_not_in_the_database(staffed: Database) -> None:
    employ(staffed)
    assert sign_in(staffed) == "zhang.san"
    assert ZHANG["subject"] not in str(rows(staffed, "TABLE identity"))
