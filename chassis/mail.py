"""Sending e-mail through the district's mail server, with implicit TLS (RFC 8314) or STARTTLS (RFC 3207)."""

import smtplib
import ssl
from collections.abc import Mapping
from datetime import UTC, datetime
from email.errors import HeaderParseError
from email.headerregistry import Address
from email.message import EmailMessage
from email.policy import SMTP
from email.utils import format_datetime, parseaddr
from typing import NamedTuple
from urllib.parse import unquote, urlsplit
from uuid import UUID

from contracts.limits import EMAIL_ADDRESS, MAX_ADDRESS_LENGTH

SMTP_URL, SENDER = "QIAOTOU_SMTP_URL", "QIAOTOU_MAIL_FROM"
_PORTS = {"smtps": 465, "smtp": 587}
_TIMEOUT_S = 15.0


class InvalidMailSettingsError(ValueError):
    """A variable is missing or invalid; the message names it, without its value."""


class MailSettings(NamedTuple):
    """The connection settings of a mail server, and the sender's address.

    `authorities` is a file of CA certificates to trust in addition to the system's.
    """

    host: str
    port: int
    starttls: bool
    user: str
    password: str
    sender: Address
    authorities: str = ""


def is_address(text: str) -> bool:
    """Return whether `text` is an e-mail address that a message can be sent to."""
    return len(text) <= MAX_ADDRESS_LENGTH and EMAIL_ADDRESS.fullmatch(text) is not None


def read_mail_settings(environ: Mapping[str, str]) -> MailSettings | None:
    """Read the mail settings from the environment; None if unset. Raises: InvalidMailSettingsError."""
    url, sender = environ.get(SMTP_URL, ""), environ.get(SENDER, "")
    if not url and not sender:
        return None
    if not url or not sender:
        raise InvalidMailSettingsError(f"{SENDER if url else SMTP_URL} missing: e-mail needs both")
    try:
        parts = urlsplit(url)
        port = parts.port or _PORTS[parts.scheme]
    except (KeyError, ValueError) as error:
        raise InvalidMailSettingsError(
            f"{SMTP_URL} must look like smtps://user:password@host:465, or smtp:// for STARTTLS; "
            "write special characters of the password as %XX"
        ) from error
    if not parts.hostname:
        raise InvalidMailSettingsError(f"{SMTP_URL} names no host")
    return MailSettings(
        host=parts.hostname,
        port=port,
        starttls=parts.scheme == "smtp",
        user=unquote(parts.username or ""),
        password=unquote(parts.password or ""),
        sender=_parse_sender(sender),
        authorities=environ.get("SSL_CERT_FILE", ""),
    )


def connect_smtp(settings: MailSettings) -> smtplib.SMTP:
    """Connect to the mail server and log in. Raises: OSError, smtplib.SMTPException."""
    context = ssl.create_default_context()
    if settings.authorities:
        context.load_verify_locations(settings.authorities)
    client: smtplib.SMTP
    if settings.starttls:
        client = smtplib.SMTP(settings.host, settings.port, timeout=_TIMEOUT_S)
    else:
        client = smtplib.SMTP_SSL(settings.host, settings.port, timeout=_TIMEOUT_S, context=context)
    try:
        if settings.starttls:
            client.starttls(context=context)
        if settings.user:
            client.login(settings.user, settings.password)
    except BaseException:
        client.close()
        raise
    return client


def compose_email(sender: Address, message_id: UUID, *, to: str, subject: str, text: str) -> bytes:
    """Build a plain-text e-mail and return its bytes, ready to send."""
    message = EmailMessage()
    message["From"] = sender
    message["To"] = to
    message["Subject"] = subject
    message["Date"] = format_datetime(datetime.now(UTC))
    message["Message-ID"] = f"<{message_id}@{sender.domain}>"
    # RFC 3834: no holiday notices in return.
    message["Auto-Submitted"] = "auto-generated"
    # RFC 6152: eight-bit text needs an extension that not every server has.
    message.set_content(text, cte="base64")
    return message.as_bytes(policy=SMTP)


def describe_failure(error: Exception) -> str:
    """Return why sending failed, without personal data: the mail server's code or the type of the error."""
    code = getattr(error, "smtp_code", None)
    return type(error).__name__ if code is None else f"smtp_{code}"


def _parse_sender(text: str) -> Address:
    name, address = parseaddr(text)
    if not text.isprintable() or not is_address(address):
        raise InvalidMailSettingsError(f"{SENDER} must be an address, or a name with <address>")
    try:
        return Address(display_name=name, addr_spec=address)
    except (HeaderParseError, ValueError) as error:
        raise InvalidMailSettingsError(f"{SENDER} has an invalid name") from error
