from urllib.parse import parse_qs, urlsplit
from uuid import UUID

import pytest

from chassis.context import Context
from chassis.data.engine import Database
from chassis.principal import SHARED_PHONE, Principal
from chassis.refusal import Invalid, NotFound, Refusal
from contracts.registry.queries.accounts import AcceptLink, BeginLink, ListOwnContacts, RemoveLink
from contracts.registry.views.accounts import ContactView
from contracts.vocabulary import DeliveryChannel, Role
from services.registry.messaging import contact_queries
from tests.integration.registry.messaging.test_wechat_and_wecom import tencent  # noqa: F401 - a fixture
from tests.support.tencent import CODE

pytestmark = pytest.mark.usefixtures("tencent")
WECHAT, WECOM = DeliveryChannel.WECHAT, DeliveryChannel.WECOM
RESIDENT = Principal(subject=str(UUID(int=1)), roles=frozenset({Role.RESIDENT}))
CLERK = Principal(subject=str(UUID(int=2)), roles=frozenset({Role.CLERK}), scope={"community": "c01"})


def by(principal: Principal) -> Context:
    return Context(principal=principal, correlation_id="t")


def state(database: Database, principal: Principal, channel: DeliveryChannel = WECHAT) -> str:
    """Begin to link an account, and return what comes back besides the code."""
    url = contact_queries.begin_link(
        database, by(principal), BeginLink(channel=channel, site="https://q.example/")
    ).url
    given = parse_qs(urlsplit(url).query)
    assert given["redirect_uri"] == [f"https://q.example/notifications/{channel.value}"]
    assert url.endswith("#wechat_redirect")
    return given["state"][0]


def accept(
    database: Database, principal: Principal, given: str, channel: DeliveryChannel = WECHAT, code: str = CODE
) -> list[DeliveryChannel]:
    query = AcceptLink(channel=channel, authorization_code=code, state=given)
    return [each.channel for each in contact_queries.accept_link(database, by(principal), query).items]


@pytest.mark.parametrize(("principal", "channel"), [(RESIDENT, WECHAT), (CLERK, WECOM), (CLERK, WECHAT)])
def test_who_comes_back_from_wechat_or_wecom_is_reached_there_until_the_link_is_removed(
    database: Database, principal: Principal, channel: DeliveryChannel
) -> None:
    assert accept(database, principal, state(database, principal, channel), channel) == [channel]
    found = contact_queries.list_own_contacts(database, principal, ListOwnContacts())
    assert found.items == (ContactView(channel=channel, address=None),)
    assert channel in found.connected
    assert DeliveryChannel.EMAIL not in found.connected
    assert contact_queries.remove_link(database, by(principal), RemoveLink(channel=channel)).items == ()


def test_nobody_can_finish_what_somebody_else_has_begun(database: Database) -> None:
    begun = state(database, RESIDENT)
    other = Principal(subject=str(UUID(int=3)), roles=frozenset({Role.RESIDENT}))
    for principal, given in ((other, begun), (RESIDENT, ""), (RESIDENT, f"f{begun}"), (RESIDENT, "zx1")):
        with pytest.raises(Invalid):
            accept(database, principal, given)


def test_a_code_that_wechat_does_not_know_links_nothing(database: Database) -> None:
    with pytest.raises(Invalid):
        accept(database, RESIDENT, state(database, RESIDENT), code="another")
    with pytest.raises(Invalid):
        accept(database, CLERK, state(database, CLERK, WECOM), WECOM, code="another")


def test_residents_are_not_in_wecom(database: Database) -> None:
    with pytest.raises(NotFound):
        state(database, RESIDENT, WECOM)


def test_who_shares_a_phone_and_has_not_proven_who_they_are_links_nothing(database: Database) -> None:
    somebody = Principal(subject=RESIDENT.subject, roles=frozenset({Role.RESIDENT}), scope=dict(SHARED_PHONE))
    with pytest.raises(Refusal) as refused:
        state(database, somebody)
    assert refused.value.code == "proof_needed"
