"""Reads and checks a cell's settings for sending text messages and e-mail."""

from collections.abc import Iterator, Mapping

import psutil
import psycopg

from chassis.mail import SENDER, SMTP_URL, InvalidMailSettingsError
from gateway.operations.heartbeat import HEARTBEAT_URL, check_heartbeat_url
from gateway.operations.mailing import ALERTS_TO, read_alert_mail_settings
from ops.errors import OperatorError
from services.registry.messaging.delivery.message import (
    DUTY,
    NO_ROOM,
    WARNED,
    Channel,
    Email,
    StaffMessage,
    Template,
    TemplateMessage,
    TextMessage,
    WebhookMessage,
)
from services.registry.messaging.delivery.settings import (
    VARIABLES,
    DeliverySettings,
    WrongDeliverySettingsError,
    read,
)
from services.registry.messaging.sender import build_clients

_NEEDED_TEXTS = {
    DUTY: "duty numbers get no text about dangers and urgent orders",
    Template.PHONE_CHANGED.value: "residents are not told when staff replace their number",
}
_MISSED = "watch.missed"
_WATCHED = "SELECT 1 FROM commitment WHERE alarm_at IS NOT NULL LIMIT 1"
# A text that was dropped to leave room for more important ones is not a failure.
_NOT_DELIVERED = """
SELECT channel, state, reason, count(*) FROM delivery
WHERE reason <> '' AND changed_at > clock_timestamp() - interval '1 day'
    AND (channel, reason) <> ('sms', %(no_room)s)
GROUP BY channel, state, reason ORDER BY count(*) DESC, reason LIMIT 5
"""


def read_delivery_variables(environ: Mapping[str, str]) -> dict[str, str]:
    """Return the variables that registry is given. Raises: OperatorError if one is wrong."""
    variables = {name: environ[name] for name in VARIABLES if environ.get(name)}
    read_settings(variables)
    return variables


def read_alert_variables(environ: Mapping[str, str]) -> dict[str, str]:
    """Return the variables with which the gateway sends alerts and its heartbeat. Raises: OperatorError."""
    try:
        check_heartbeat_url(environ.get(HEARTBEAT_URL, ""))
        mail = () if read_alert_mail_settings(environ) is None else (ALERTS_TO, SMTP_URL, SENDER)
    except (InvalidMailSettingsError, ValueError) as error:
        raise OperatorError(f"{error}. See docs/operator/monitoring.md.") from error
    return {name: environ[name] for name in (*mail, HEARTBEAT_URL) if environ.get(name)}


def read_settings(environ: Mapping[str, str]) -> DeliverySettings:
    """Read the settings. Raises: OperatorError."""
    try:
        return read(environ)
    except WrongDeliverySettingsError as error:
        raise OperatorError(f"{error}. See docs/operator/delivery.md.") from error


def find_problems(environ: Mapping[str, str], url: str) -> Iterator[str]:
    """Yield delivery problems, found by contacting the provider and mail server without sending.

    `environ` is registry's environment and `url` its database. Raises: OperatorError if a variable is
    invalid.
    """
    settings = read_settings(environ)
    names = {
        TextMessage: "the provider of text messages",
        Email: f"the mail server {settings.email.host}" if settings.email else "",
        TemplateMessage: "WeChat",
        StaffMessage: "WeCom",
        WebhookMessage: "the receiver of forwarded messages",
    }
    for content, client in build_clients(settings).items():
        if reason := client.find_problem():
            yield f"{names[content]} answers {reason}"
    for channel, approved in settings.approved.items():
        if channel in settings.channels and WARNED not in approved:
            yield f"no {channel} template for {WARNED}: this channel warns nobody of a danger"
    if settings.sms is not None and settings.webhook is None:
        for key, harm in _NEEDED_TEXTS.items():
            if key not in settings.approved[Channel.SMS]:
                yield f"no sms template for {key}: {harm}"
    with psycopg.connect(url) as connection:
        reaching = settings.approved[Channel.SMS] | settings.approved[Channel.WECHAT]
        if _MISSED not in reaching and settings.webhook is None and connection.execute(_WATCHED).fetchone():
            yield f"no template for {_MISSED}: neighbours learn of a missed sign only if they open Qiaotou"
        for channel, state, reason, number in connection.execute(_NOT_DELIVERED, {"no_room": NO_ROOM}):
            yield f"{number} {channel} {state} since yesterday: {reason}"


def read_environment(pid: int) -> dict[str, str]:
    """Return the environment that a process was started with. Raises: OperatorError."""
    try:
        return dict(psutil.Process(pid).environ())
    except psutil.Error as error:
        raise OperatorError("Only the user who runs registry can read its settings.") from error
