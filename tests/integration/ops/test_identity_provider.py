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
