"""The settings of the delivery channels, read from the environment."""

import base64
import ipaddress
import os
from collections.abc import Mapping
from functools import lru_cache
from typing import NamedTuple
from urllib.parse import urlsplit

from chassis.mail import SENDER, SMTP_URL, InvalidMailSettingsError, MailSettings, read_mail_settings
from services.registry.messaging.delivery.message import Channel, Template
from services.registry.messaging.delivery.tencent_settings import VARIABLES as TENCENT
from services.registry.messaging.delivery.tencent_settings import (
    WechatSettings,
    WecomSettings,
    read_wechat_settings,
    read_wecom_settings,
)

_SMS = ("ACCESS_KEY_ID", "ACCESS_KEY_SECRET", "SIGN_NAME", "CODE_TEMPLATE")
_ENDPOINT = "QIAOTOU_SMS_ENDPOINT"
_PROVIDER, _APP_ID, _REGION = "QIAOTOU_SMS_PROVIDER", "QIAOTOU_SMS_APP_ID", "QIAOTOU_SMS_REGION"
VARIABLE_LENGTH = "QIAOTOU_SMS_VARIABLE_LENGTH"
# What Tencent Cloud allows every account that has variables at all (document 382/13301).
MIN_VARIABLE_LENGTH = 6
TEXTS_A_DAY = "QIAOTOU_SMS_TEXTS_A_DAY"
# To one number: what carriers pass on, and what a new account of Tencent Cloud allows (document 382/13303).
CARRIERS_TEXTS_A_DAY, _TENCENT_TEXTS_A_DAY = 10, 2
# Registry gets these variables: they contain secrets.
_SUBJECT = ":subject"
_TEMPLATES = "QIAOTOU_SMS_TEMPLATES"
_SITE = "QIAOTOU_PUBLIC_URL"
_RATES = "QIAOTOU_DELIVERY_RATES"
# Messages a second. WeCom takes 150,000 requests an hour; the others have limits for each account.
RATES: Mapping[Channel, int] = {
    Channel.WECOM: 40,
    Channel.WECHAT: 100,
    Channel.SMS: 100,
    Channel.EMAIL: 5,
    Channel.WEBHOOK: 20,
}
_CODES = "QIAOTOU_CODES_A_DAY"
CODES_A_DAY = 10_000
_HOOK, _HOOK_SECRET = "QIAOTOU_FORWARD_URL", "QIAOTOU_FORWARD_SECRET"
_MIN_KEY_BYTES = 24
VARIABLES = (
    _HOOK,
    _HOOK_SECRET,
    _RATES,
    _CODES,
    *(f"QIAOTOU_SMS_{name}" for name in _SMS),
    _ENDPOINT,
    _PROVIDER,
    _APP_ID,
    _REGION,
    VARIABLE_LENGTH,
    TEXTS_A_DAY,
    _TEMPLATES,
    SMTP_URL,
    SENDER,
    _SITE,
    *TENCENT,
)


class WrongDeliverySettingsError(ValueError):
    """A variable is missing or invalid; the message names it, without its value."""


class TencentApp(NamedTuple):
    """An application 短信应用 of Tencent Cloud SMS, by its SDK AppID."""

    app_id: str
    region: str
    # The characters that the account may put in a variable, if the operator has said so.
    variable_length: int | None = None


class SmsSettings(NamedTuple):
    """An SMS account with an approved signature 签名 and templates 模板.

    The provider is Tencent Cloud if `tencent` is set, and Alibaba Cloud otherwise.
    """

    access_key_id: str
    access_key_secret: str
    sign_name: str
    templates: Mapping[str, str]
    endpoint: str = "https://dysmsapi.aliyuncs.com"
    # The texts whose template has the variable `subject` in place of `number`.
    by_subject: frozenset[str] = frozenset()
    tencent: TencentApp | None = None
    texts_a_day: int = CARRIERS_TEXTS_A_DAY


class WebhookSettings(NamedTuple):
    """The URL of the district's webhook, and the key that signs its messages."""

    url: str
    key: bytes


class DeliverySettings(NamedTuple):
    """The channels that are set up; `site` is the address of the web client, for links."""

    sms: SmsSettings | None
    email: MailSettings | None
    site: str = ""
    wechat: WechatSettings | None = None
    wecom: WecomSettings | None = None
    webhook: WebhookSettings | None = None
    rates: Mapping[Channel, int] = RATES
    codes_a_day: int = CODES_A_DAY

    @property
    def channels(self) -> tuple[Channel, ...]:
        """The channels that are set up."""
        return tuple(each for each in Channel if getattr(self, each.value, None) is not None)

    @property
    def approved(self) -> dict[Channel, frozenset[str]]:
        """For each channel that requires approved templates, the names of the texts that have one."""
        return {
            Channel.SMS: frozenset() if self.sms is None else frozenset(self.sms.templates) - {Template.CODE},
            Channel.WECHAT: frozenset() if self.wechat is None else frozenset(self.wechat.templates),
        }

    @property
    def by_subject(self) -> dict[Channel, frozenset[str]]:
        """By channel, the texts whose approved template names a case by its subject, not its number."""
        return {Channel.SMS: frozenset() if self.sms is None else self.sms.by_subject}


def read(environ: Mapping[str, str]) -> DeliverySettings:
    """Read the variables. Raises: WrongDeliverySettingsError."""
    try:
        email = read_mail_settings(environ)
    except InvalidMailSettingsError as error:
        raise WrongDeliverySettingsError(str(error)) from error
    settings = DeliverySettings(
        sms=_read_sms_settings(environ),
        email=email,
        site=environ.get(_SITE, "").rstrip("/"),
        wechat=read_wechat_settings(environ, WrongDeliverySettingsError),
        wecom=read_wecom_settings(environ, WrongDeliverySettingsError),
        webhook=_read_webhook_settings(environ),
        rates=_read_rate_limits(environ),
        codes_a_day=_read_number(environ, _CODES, default=CODES_A_DAY),
    )
    for account in (settings.wechat, settings.wecom):
        if account is not None and not _is_safe_endpoint(account.endpoint):
            raise WrongDeliverySettingsError(
                "the addresses of WeChat and WeCom must be https, without a path"
            )
    return settings


@lru_cache(maxsize=1)
def get_delivery_settings() -> DeliverySettings:
    """Return this process's settings. Raises: WrongDeliverySettingsError."""
    return read(os.environ)


def is_configured(channel: Channel) -> bool:
    """Return whether messages can be sent by this channel."""
    return channel in get_delivery_settings().channels


def is_any_configured() -> bool:
    """Return whether messages can be sent at all."""
    return bool(get_delivery_settings().channels)


def _read_number(environ: Mapping[str, str], variable: str, *, default: int) -> int:
    text = environ.get(variable, "").strip() or str(default)
    if not text.isdecimal():
        raise WrongDeliverySettingsError(f"{variable} must be a whole number")
    return int(text)


def _read_sms_settings(environ: Mapping[str, str]) -> SmsSettings | None:
    values = {name: environ.get(f"QIAOTOU_SMS_{name}", "").strip() for name in _SMS}
    if not any(values.values()):
        return None
    if missing := [f"QIAOTOU_SMS_{name}" for name, value in values.items() if not value]:
        raise WrongDeliverySettingsError(f"{', '.join(missing)} missing: text messages need all four")
    templates = _parse_pairs(environ, _TEMPLATES, like="case.answered=SMS_1,case.closed=SMS_2")
    settings = SmsSettings(
        access_key_id=values["ACCESS_KEY_ID"],
        access_key_secret=values["ACCESS_KEY_SECRET"],
        sign_name=values["SIGN_NAME"].strip("【】"),
        templates={Template.CODE.value: values["CODE_TEMPLATE"]}
        | {text: template.removesuffix(_SUBJECT) for text, template in templates.items()},
        by_subject=frozenset(text for text, template in templates.items() if template.endswith(_SUBJECT)),
    )
    if (app := _read_tencent_app(environ, settings)) is not None:
        settings = settings._replace(
            tencent=app, endpoint="https://sms.tencentcloudapi.com", texts_a_day=_TENCENT_TEXTS_A_DAY
        )
    settings = settings._replace(texts_a_day=_read_number(environ, TEXTS_A_DAY, default=settings.texts_a_day))
    endpoint = environ.get(_ENDPOINT, "").rstrip("/")
    if not endpoint:
        return settings
    if not _is_safe_endpoint(endpoint):
        raise WrongDeliverySettingsError(f"{_ENDPOINT} must be an https address without a path")
    return settings._replace(endpoint=endpoint)


def _read_tencent_app(environ: Mapping[str, str], settings: SmsSettings) -> TencentApp | None:
    provider = environ.get(_PROVIDER, "").strip() or "alibaba"
    app_id = environ.get(_APP_ID, "").strip()
    if provider == "alibaba" and not app_id:
        return None
    if provider != "tencent":
        raise WrongDeliverySettingsError(f"{_PROVIDER} is alibaba, or tencent with {_APP_ID}")
    if not app_id.isdecimal():
        raise WrongDeliverySettingsError(f"{_APP_ID} must be the SDK AppID, such as 1400000000")
    if not all(each.isdecimal() for each in settings.templates.values()):
        raise WrongDeliverySettingsError(f"QIAOTOU_SMS_CODE_TEMPLATE and {_TEMPLATES} need Tencent's numbers")
    length = environ.get(VARIABLE_LENGTH, "").strip()
    if length and not (length.isdecimal() and int(length) >= MIN_VARIABLE_LENGTH):
        raise WrongDeliverySettingsError(
            f"{VARIABLE_LENGTH} must be a whole number, {MIN_VARIABLE_LENGTH} or more"
        )
    region = environ.get(_REGION, "").strip() or "ap-guangzhou"
    return TencentApp(app_id, region, int(length) if length else None)


def _read_webhook_settings(environ: Mapping[str, str]) -> WebhookSettings | None:
    url, secret = environ.get(_HOOK, "").strip(), environ.get(_HOOK_SECRET, "").strip()
    if not url and not secret:
        return None
    if not _is_safe_endpoint(url, with_path=True):
        raise WrongDeliverySettingsError(f"{_HOOK} must be an https address without a login")
    try:
        key = base64.b64decode(secret.removeprefix("whsec_"), validate=True)
    except ValueError:
        key = b""
    if len(key) < _MIN_KEY_BYTES:
        raise WrongDeliverySettingsError(
            f"{_HOOK_SECRET} is whsec_ and {_MIN_KEY_BYTES} or more random bytes in base64"
        )
    return WebhookSettings(url, key)


def _read_rate_limits(environ: Mapping[str, str]) -> dict[Channel, int]:
    like = "sms=200,email=10"
    pairs = _parse_pairs(environ, _RATES, like=like)
    if not all(name in RATES and rate.isdecimal() and int(rate) for name, rate in pairs.items()):
        raise WrongDeliverySettingsError(f"{_RATES} must look like {like}")
    return {**RATES, **{Channel(name): int(rate) for name, rate in pairs.items()}}


def _parse_pairs(environ: Mapping[str, str], variable: str, *, like: str) -> dict[str, str]:
    """Parse a variable of `name=value` pairs, separated by commas or spaces."""
    pairs = [each.partition("=") for each in environ.get(variable, "").replace(",", " ").split()]
    if not all(name and value for name, _, value in pairs):
        raise WrongDeliverySettingsError(f"{variable} must look like {like}")
    return {name: value for name, _, value in pairs}


def _is_safe_endpoint(endpoint: str, *, with_path: bool = False) -> bool:
    """Return whether an endpoint uses HTTPS, or plain HTTP on a loopback address."""
    try:
        parts = urlsplit(endpoint)
        local = parts.scheme == "http" and ipaddress.ip_address(parts.hostname or "").is_loopback
        is_host = bool(parts.hostname) and not parts.username and parts.port != 0
    except ValueError:
        return False
    return is_host and (with_path or not parts.path) and (parts.scheme == "https" or local)
