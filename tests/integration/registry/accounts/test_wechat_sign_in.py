"""Signing in inside WeChat by its web authorization 网页授权, and the operator's test messages."""

from uuid import uuid4

import pytest

from chassis.principal import Principal
from chassis.refusal import Refusal
from contracts.registry.commands.sessions import SignOutPerson
from contracts.registry.queries.accounts import AcceptLink, SendTestMessage
from contracts.registry.queries.sessions import SignInByWechat
from contracts.registry.views.people import Relation
from contracts.vocabulary import DeliveryChannel, Role
from demo.district.people import derive_person_id
from services.registry.accounts.codes import wechat
from services.registry.messaging import contact_queries, trial
from services.registry.service import COMMANDS
from tests.integration.registry.accounts.test_codes import (  # noqa: F401
    CLERK,
    HEAD,
    NEXT_DOOR,
    NOBODY,
    codes_file,
    district,
)
from tests.integration.registry.accounts.test_linking import WECHAT, WECOM, accept, by, state
from tests.integration.registry.delivering import configure
from tests.integration.registry.messaging.test_wechat_and_wecom import tencent  # noqa: F401 - a fixture
from tests.support.messages import a_command
from tests.support.sms_provider import ILLEGAL, sms_provider
from tests.support.tencent import CODE

OPERATOR = Principal(subject=str(uuid4()), roles=frozenset({Role.OPERATOR}))


@pytest.fixture
def cell(request):
    return request.getfixturevalue("district"), request.getfixturevalue("tencent")


def resident(person_id):
    return Principal(subject=str(person_id), roles=frozenset({Role.RESIDENT}))


def link(database, principal):
    accept(database, principal, state(database, principal))


def who(database, code=CODE):
    try:
        return wechat.sign_in(database, NOBODY, SignInByWechat(authorization_code=code)).account_id
    except Refusal as refusal:
        return refusal.code


def test_a_link_signs_its_resident_in_until_she_is_signed_out_everywhere(cell):
    database, _ = cell
    assert who(database) == "not_linked"
    link(database, resident(HEAD))
    assert (who(database), who(database, "a made-up code")) == (HEAD, "not_linked")
    COMMANDS.process(database, [a_command(SignOutPerson(command_id=uuid4(), person_id=HEAD), CLERK)])
    assert who(database) == "not_linked"
    link(database, resident(HEAD))
    assert who(database) == HEAD


def test_staff_and_a_wechat_that_two_have_linked_are_not_signed_in(cell):
    database, _ = cell
    link(database, CLERK)
    assert who(database) == "not_linked"
    link(database, resident(HEAD))
    link(database, resident(derive_person_id(NEXT_DOOR, Relation.HEAD)))
    assert who(database) == "not_linked"


@pytest.mark.parametrize("is_followed", [True, False])
def test_who_links_is_told_to_follow_the_account(cell, is_followed):
    """WeChat, api_userinfo: `subscribe` is 0 for somebody who does not follow."""
    database, server = cell
    server.is_followed = is_followed
    asked = AcceptLink(channel=WECHAT, authorization_code=CODE, state=state(database, resident(HEAD)))
    assert contact_queries.accept_link(database, by(resident(HEAD)), asked).must_follow is not is_followed


def test_an_operator_tries_each_channel_and_reads_the_vendors_answer(cell, monkeypatch):
    database, server = cell

    def tried(channel, to=None, principal=OPERATOR):
        try:
            outcome = trial.send_test_message(
                database, by(principal), SendTestMessage(channel=DeliveryChannel(channel), to=to)
            )
        except Refusal as refusal:
            return refusal.code
        return outcome.reason or outcome.state

    with sms_provider() as provider:
        configure(monkeypatch, server.variables | provider.variables)
        assert [tried("sms", each) for each in ("+86 199 0000 0001", ILLEGAL, "1")] == [
            "accepted",
            "isv.MOBILE_NUMBER_ILLEGAL",
            "invalid",
        ]
        assert provider.codes() == ["000000"]
    assert (tried("email", "a@example.org"), tried("wechat"), tried("sms", "", CLERK)) == (
        "not_found",
        "invalid",
        "forbidden",
    )
    link(database, OPERATOR)
    accept(database, OPERATOR, state(database, OPERATOR, WECOM), WECOM)
    assert (tried("wechat"), tried("wecom")) == ("accepted", "accepted")
    server.is_followed = False
    assert tried("wechat") == "errcode_43004"


def test_the_template_for_warnings_can_be_tried(cell, monkeypatch):
    database, server = cell
    link(database, OPERATOR)
    query = SendTestMessage(channel=WECHAT, warning=True)
    assert trial.send_test_message(database, by(OPERATOR), query).reason == "no_template"
    configure(monkeypatch, server.variables | {"QIAOTOU_WECHAT_TEMPLATES": "announcement.danger=WARNING"})
    assert trial.send_test_message(database, by(OPERATOR), query).state == "accepted"
    assert all("测试" in server.sent[0]["data"][each]["value"] for each in ("thing1", "thing2"))
