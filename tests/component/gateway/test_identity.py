from typing import Any

import pytest

from gateway.identity.factors import has_two_factors
from gateway.identity.settings import InvalidProviderSettingsError, read_provider_settings
from gateway.identity.ticket import LIFETIME, Ticket, Tickets
from gateway.settings import GatewaySettings

REGISTERED = {"oidc_client_id": "qiaotou", "oidc_client_secret": "secret"}
TICKET = Ticket(state="s", nonce="n", verifier="v", redirect_uri="https://qiaotou.district.example/signed-in")


@pytest.mark.parametrize(
    ("claims", "expected"),
    [
        ({}, False),
        ({"amr": ["pwd"]}, False),
        ({"amr": ["pwd", "pin"]}, False),
        ({"amr": ["otp", "hwk"]}, False),
        ({"amr": ["pwd", "otp"]}, True),
        ({"amr": ["fpt", "hwk"]}, True),
        ({"amr": ["pwd", "mfa"]}, True),
        ({"amr": "mfa"}, False),
        ({"amr": [["mfa"], None]}, False),
        ({"acr": "http://schemas.openid.net/pape/policies/2007/06/multi-factor"}, True),
        ({"acr": "1"}, False),
    ],
)
def test_two_factors_are_of_different_kinds(claims: dict[str, Any], expected: bool) -> None:  # noqa: FBT001
    assert has_two_factors(claims) is expected


@pytest.mark.parametrize(
    ("issuer", "mode", "is_accepted"),
    [
        ("https://id.district.example/realms/staff", "production", True),
        ("http://id.district.example", "production", False),
        ("http://id.district.example", "demo", False),
        ("http://127.0.0.1:9400", "production", False),
        ("http://127.0.0.1:9400", "demo", True),
        ("http://localhost:9400", "test", True),
        ("http://[::1]:9400", "test", True),
        ("http://[", "test", False),
        ("id.district.example", "test", False),
        ("ftp://127.0.0.1", "test", False),
    ],
)
def test_a_provider_is_reached_over_tls_or_on_this_machine_in_a_demo(
    issuer: str,
    mode: str,
    is_accepted: bool,  # noqa: FBT001
) -> None:
    settings = GatewaySettings(mode=mode, oidc_issuer=issuer, **REGISTERED)
    if is_accepted:
        provider = read_provider_settings(settings)
        assert provider is not None
        assert provider.issuer == issuer
    else:
        with pytest.raises(InvalidProviderSettingsError, match="https://"):
            read_provider_settings(settings)


def test_a_provider_needs_issuer_client_and_secret() -> None:
    assert read_provider_settings(GatewaySettings()) is None
    assert read_provider_settings(GatewaySettings(oidc_name="a name alone")) is None
    with pytest.raises(InvalidProviderSettingsError, match="QIAOTOU_OIDC_ISSUER missing"):
        read_provider_settings(GatewaySettings(**REGISTERED))


def test_a_ticket_counts_with_its_signature_for_ten_minutes(monkeypatch: pytest.MonkeyPatch) -> None:
    tickets = Tickets("a key")
    cookie = tickets.sign(TICKET)
    assert tickets.read(cookie) == TICKET
    assert [tickets.read(each) for each in ("", "x", cookie[:-1], Tickets("another").sign(TICKET))] == [
        None
    ] * 4
    later = tickets._signer.make_signer().get_timestamp() + LIFETIME.total_seconds() + 1
    monkeypatch.setattr("itsdangerous.timed.time.time", lambda: later)
    assert tickets.read(cookie) is None
