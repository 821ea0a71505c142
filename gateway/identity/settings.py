"""The identity provider that the district has set up, read from the gateway's settings."""

import ipaddress
from urllib.parse import urlsplit

import msgspec

from gateway.settings import GatewaySettings

_PREFIX = "QIAOTOU_OIDC_"
# The gateway gets these variables and no other process: they contain a secret.
VARIABLES = tuple(f"{_PREFIX}{name}" for name in ("ISSUER", "CLIENT_ID", "CLIENT_SECRET", "NAME"))


class InvalidProviderSettingsError(ValueError):
    """A variable is missing or invalid; the message names it, without its value."""


class ProviderSettings(msgspec.Struct, frozen=True, kw_only=True):
    """An OpenID provider and the gateway's client registration with it.

    `name` labels the sign-in button; empty means the default label.
    """

    issuer: str
    client_id: str
    client_secret: str
    name: str
    allows_loopback: bool = False

    def accepts(self, url: object) -> bool:
        """Return whether a provider URL is safe to use: HTTPS, or a loopback address in a demo."""
        return isinstance(url, str) and (_is_https(url) or (self.allows_loopback and _is_loopback(url)))


def read_provider_settings(settings: GatewaySettings) -> ProviderSettings | None:
    """Return the provider's settings, or None if none is set up. Raises: InvalidProviderSettingsError."""
    params = {
        "ISSUER": settings.oidc_issuer,
        "CLIENT_ID": settings.oidc_client_id,
        "CLIENT_SECRET": settings.oidc_client_secret,
    }
    if not any(params.values()):
        return None
    if missing := [f"{_PREFIX}{name}" for name, value in params.items() if not value]:
        raise InvalidProviderSettingsError(
            f"{', '.join(missing)} missing: an identity provider needs all three"
        )
    provider = ProviderSettings(
        issuer=settings.oidc_issuer,
        client_id=settings.oidc_client_id,
        client_secret=settings.oidc_client_secret,
        name=settings.oidc_name,
        allows_loopback=settings.mode != "production",
    )
    if not provider.accepts(provider.issuer):
        raise InvalidProviderSettingsError(f"{_PREFIX}ISSUER must begin with https://")
    return provider


def _is_https(url: str) -> bool:
    return _parse_scheme_and_host(url)[0] == "https"


def _is_loopback(url: str) -> bool:
    scheme, host = _parse_scheme_and_host(url)
    if scheme != "http":
        return False
    try:
        return host == "localhost" or ipaddress.ip_address(host).is_loopback
    except ValueError:
        return False


def _parse_scheme_and_host(url: str) -> tuple[str, str]:
    """Return the scheme and the host of a URL, or two empty strings if it is malformed."""
    try:
        parts = urlsplit(url)
    except ValueError:
        return "", ""
    return (parts.scheme, parts.hostname) if parts.hostname else ("", "")
