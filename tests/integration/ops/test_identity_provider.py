"""What `./qiaotou doctor` says of the identity provider."""

from ops.admin.doctor import check_identity_provider
from tests.support.token_issuer import issuing


def test_a_provider_that_does_not_answer_or_is_another_one_is_named() -> None:
    with issuing() as issuer:
        environ = {f"QIAOTOU_{name.upper()}": value for name, value in issuer.settings.items()}
        environ["QIAOTOU_MODE"] = "test"
        assert check_identity_provider(environ).text == f"{issuer.url} answers"
        issuer.metadata = {"issuer": "https://id.another.example"}
        found = check_identity_provider(environ)
        assert (found.verdict, "of another issuer" in found.text) == ("warn", True)
    assert "ConnectionError" in check_identity_provider(environ).text
    assert check_identity_provider({}).verdict == "good"


def test_a_secret_that_the_provider_refuses_is_named() -> None:
    """RFC 6749, 5.2: `invalid_client`."""
    with issuing() as issuer:
        environ = {f"QIAOTOU_{name.upper()}": value for name, value in issuer.settings.items()}
        found = check_identity_provider(
            environ | {"QIAOTOU_MODE": "test", "QIAOTOU_OIDC_CLIENT_SECRET": "old"}
        )
    assert (found.verdict, "invalid_client" in found.text) == ("warn", True)
