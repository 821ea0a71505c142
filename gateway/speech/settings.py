"""The speech server that the district has set up, read from the gateway's settings."""

import ipaddress
import re
from urllib.parse import urlsplit

import msgspec

from gateway.settings import GatewaySettings

# The gateway gets these variables and no other process: they contain a secret.
VARIABLES = URL, MODEL, KEY = ("QIAOTOU_SPEECH_URL", "QIAOTOU_SPEECH_MODEL", "QIAOTOU_SPEECH_KEY")
_TOKEN = re.compile("[!-~]*")


class InvalidSpeechSettingsError(ValueError):
    """A variable is missing or invalid; the message names it, without its value."""


class SpeechSettings(msgspec.Struct, frozen=True, kw_only=True):
    """A server that speaks OpenAI's API. `endpoint` is the whole address of its transcriptions."""

    endpoint: str
    model: str
    key: str = ""


def read_speech_settings(settings: GatewaySettings) -> SpeechSettings | None:
    """Return the server's settings, or None if none is set up. Raises: InvalidSpeechSettingsError."""
    url, model, key = (
        each.strip() for each in (settings.speech_url, settings.speech_model, settings.speech_key)
    )
    if not (url or model or key):
        return None
    if not (url and model):
        raise InvalidSpeechSettingsError(f"a speech server needs both {URL} and {MODEL}")
    if not _is_safe(url):
        raise InvalidSpeechSettingsError(
            f"{URL} must be an address such as https://models.city.example/v1, without a login or a query; "
            "http:// is accepted only for a private IP address or a name without dots"
        )
    if not _TOKEN.fullmatch(key):
        raise InvalidSpeechSettingsError(f"{KEY} must be ASCII without spaces")
    return SpeechSettings(endpoint=_find_endpoint(url), model=model, key=key)


def _find_endpoint(url: str) -> str:
    """Return the URL for transcriptions, given the configured one.

    A bare host, or an address that ends in `/v1`, gets the standard path. Any other is used as it is.
    """
    base = url.rstrip("/")
    if urlsplit(base).path and not base.endswith("/v1"):
        return url
    return base.removesuffix("/v1") + "/v1/audio/transcriptions"


def _is_safe(url: str) -> bool:
    """Return whether recordings that are sent to an address are encrypted, or stay in a private network."""
    try:
        parts = urlsplit(url)
        if not parts.hostname or parts.port == 0 or parts.username or parts.query or parts.fragment:
            return False
    except ValueError:
        return False
    return parts.scheme == "https" or (parts.scheme == "http" and _is_private(parts.hostname))


def _is_private(host: str) -> bool:
    try:
        return ipaddress.ip_address(host).is_private
    except ValueError:
        return "." not in host
