"""Text messages by Tencent Cloud 腾讯云短信, API version 2021-01-11.

Receipts are fetched by phone number. PullSmsSendStatus has to be enabled by Tencent's support, and gives each
receipt only once, so a killed process would lose some. Sources: cloud.tencent.com/document/api/382, documents
55981 (SendSms), 52067 (DescribeSmsTemplateList) and 52072 (signature v3), and the models of Tencent's SDK.
"""

import hmac
import json
import re
from collections.abc import Sequence
from datetime import UTC, date, datetime, time
from hashlib import sha256
from http import HTTPStatus
from typing import Any
from urllib.parse import urlsplit
from uuid import UUID

from chassis.local_time import SHANGHAI, to_local_day
from services.registry.messaging.delivery import https
from services.registry.messaging.delivery.message import (
    MAX_LENGTHS,
    NO_TEMPLATE,
    WARNED,
    Channel,
    Outcome,
    State,
    Template,
    TextMessage,
)
from services.registry.messaging.delivery.settings import (
    MIN_VARIABLE_LENGTH,
    VARIABLE_LENGTH,
    SmsSettings,
    TencentApp,
)
from services.registry.messaging.delivery.sms_variables import build_numbered_values
from services.registry.messaging.delivery.template_cache import TemplateCache

VERSION, ALGORITHM = "2021-01-11", "TC3-HMAC-SHA256"
_JSON = "application/json; charset=utf-8"
_PULL = "PullSmsSendStatusByPhoneNumber"
# China Mobile's service number, whose receipts are asked for to see whether the key may do so.
_NOBODYS_PHONE = "13800138000"
_TOO_LONG = "InvalidParameterValue.TemplateParameterLengthLimit"
# Fewer characters cannot say both what has happened and what to do.
_MIN_WARNING_LENGTH = 18
_TOO_OFTEN = ("LimitExceeded.PhoneNumberThirtySecondLimit", "LimitExceeded.PhoneNumberOneHourLimit")
# The request was not carried out and may be repeated.
_AGAIN = (*_TOO_OFTEN, "RequestLimitExceeded", "LimitExceeded.DeliveryFrequencyLimit")
OF_ONE_PHONE = (
    *_TOO_OFTEN,
    "LimitExceeded.PhoneNumberDailyLimit",
    "InvalidParameterValue.IncorrectPhoneNumber",
    "FailedOperation.PhoneNumberInBlacklist",
)


class TencentCloud:
    """A client that sends text messages and fetches their delivery receipts."""

    def __init__(self, settings: SmsSettings, app: TencentApp) -> None:
        self._settings, self._app = settings, app
        self._max_length = app.variable_length or MAX_LENGTHS[Channel.SMS]
        self._templates = TemplateCache(self._fetch_approved_templates)

    def send(self, delivery_id: UUID, message: TextMessage) -> Outcome:
        """Send a message. If the provider finds its values too long, send it again with shortened values."""
        if message.template not in self._settings.templates:
            return NO_TEMPLATE
        if message.template == Template.CODE:
            return self._send(delivery_id, message, list(message.values.values()))
        content = self._templates.get_content(self._settings.templates[message.template])
        if isinstance(content, Outcome):
            return content
        outcome = self._send(delivery_id, message, _build_values(message, content, self._max_length))
        if outcome.reason == _TOO_LONG and self._max_length > MIN_VARIABLE_LENGTH:
            return self._send(delivery_id, message, _build_values(message, content, MIN_VARIABLE_LENGTH))
        return outcome

    def send_mailing(self, _mailing: UUID, _messages: Sequence[TextMessage]) -> Outcome | None:
        """Return None, because this client sends each message by itself."""
        return None

    def inquire(self, _delivery_id: UUID, message: TextMessage, *, on: date, receipt: str) -> Outcome | None:
        """Return the carrier's report on the message with the serial number `receipt`, or None."""
        answer = self._pull_receipts(message.phone, since=on) if receipt else {}
        if isinstance(answer, Outcome):
            return None
        for each in answer.get("PullSmsSendStatusSet") or ():
            if each.get("SerialNo") == receipt:
                if each.get("ReportStatus") == "SUCCESS":
                    return Outcome(State.DELIVERED)
                return Outcome(State.FAILED, reason=each.get("Description") or "FAIL")
        return None

    def _pull_receipts(self, phone: str, *, since: date) -> dict[str, Any] | Outcome:
        request = {
            "PhoneNumber": _to_e164(phone),
            "SmsSdkAppId": self._app.app_id,
            "BeginTime": int(datetime.combine(since, time(), SHANGHAI).timestamp()),
            "Offset": 0,
            "Limit": 100,
        }
        return self._call(_PULL, request)

    def preview(self, message: TextMessage) -> list[str]:
        """Return the values that a message would be sent with."""
        content = self._templates.get_content_for_preview(self._settings.templates[message.template])
        return _build_values(message, content, self._max_length)

    def _send(self, delivery_id: UUID, message: TextMessage, values: list[str]) -> Outcome:
        request = {
            "PhoneNumberSet": [_to_e164(message.phone)],
            "SmsSdkAppId": self._app.app_id,
            "SignName": self._settings.sign_name,
            "TemplateId": self._settings.templates[message.template],
            "TemplateParamSet": values,
            "SessionContext": str(delivery_id),
        }
        answer = self._call("SendSms", request)
        if isinstance(answer, Outcome):
            return answer
        status: dict[str, Any] = next(iter(answer.get("SendStatusSet") or ()), {})
        if status.get("Code") == "Ok":
            return Outcome(State.ACCEPTED, receipt=str(status.get("SerialNo", "")))
        return _classify_error(str(status.get("Code", "")))

    def find_problem(self) -> str:
        """Check that the templates are approved and can be filled, without sending; return what is wrong."""
        approved = self._fetch_approved_templates()
        if isinstance(approved, Outcome):
            return approved.reason
        receipts = self._pull_receipts(_NOBODYS_PHONE, since=to_local_day(datetime.now(UTC)))
        if isinstance(receipts, Outcome) and "Unauthorized" in receipts.reason:
            return f"{receipts.reason} when asked for receipts (allow the key sms:{_PULL})"
        found = (
            self._find_template_problem(text, _count_variables(approved[template]))
            if template in approved
            else f"that template {template} is not approved"
            for text, template in self._settings.templates.items()
        )
        return "; ".join(filter(None, found))

    def _find_template_problem(self, text: str, variables: int) -> str:
        """Return why a template with this number of variables cannot carry a text, or an empty string."""
        about = f"that the template for {text}"
        if text != WARNED:
            fits = variables == 1 or (variables == 0 and text != Template.CODE)
            return "" if fits else f"{about} has {variables} variables (choose one with a single variable)"
        if variables and self._app.variable_length is None:
            return (
                f"{about} has a variable, which may hold as few as {MIN_VARIABLE_LENGTH} characters "
                f"(set {VARIABLE_LENGTH} to what the console allows)"
            )
        if 0 < (room := variables * self._max_length) < _MIN_WARNING_LENGTH:
            return f"{about} holds only {room} characters (choose one with more variables, or with none)"
        return ""

    def _fetch_approved_templates(self) -> dict[str, str] | Outcome:
        wanted = sorted({int(each) for each in self._settings.templates.values()})
        answer = self._call("DescribeSmsTemplateList", {"International": 0, "TemplateIdSet": wanted})
        if isinstance(answer, Outcome):
            return answer
        return {
            str(each.get("TemplateId")): each.get("TemplateContent") or ""
            for each in answer.get("DescribeTemplateStatusSet") or ()
            if each.get("StatusCode") == 0
        }

    def _call(self, action: str, request: dict[str, Any]) -> dict[str, Any] | Outcome:
        """Return the provider's response, or a failure outcome if it has refused or not answered."""
        body = json.dumps(request).encode()
        now = datetime.now(UTC)
        headers = {
            "Authorization": build_authorization(self._settings, body, now=now),
            "Content-Type": _JSON,
            "Host": urlsplit(self._settings.endpoint).netloc,
            "X-TC-Action": action,
            "X-TC-Region": self._app.region,
            "X-TC-Timestamp": str(int(now.timestamp())),
            "X-TC-Version": VERSION,
        }
        sent = https.request("POST", f"{self._settings.endpoint}/", body=body, headers=headers)
        answer = https.parse_json(sent, below=HTTPStatus.INTERNAL_SERVER_ERROR)
        if isinstance(answer, Outcome):
            return answer
        response: dict[str, Any] = answer.get("Response") or {"Error": {}}
        return _classify_error(str(response["Error"].get("Code", ""))) if "Error" in response else response


def _to_e164(phone: str) -> str:
    return f"+86{phone.removeprefix('0')}"


def _count_variables(content: str) -> int:
    return len(set(re.findall(r"\{\d+\}", content)))


def _build_values(message: TextMessage, content: str, max_length: int) -> list[str]:
    variables = _count_variables(content) if content else len(message.values)
    return build_numbered_values(message, variables=variables, max_length=max_length)


def _classify_error(code: str) -> Outcome:
    if not code or code.startswith("InternalError"):
        return Outcome(State.UNKNOWN, reason=code or "no_answer")
    return Outcome(State.WAITING if code.startswith(_AGAIN) else State.FAILED, reason=code)


def build_authorization(settings: SmsSettings, body: bytes, *, now: datetime, service: str = "sms") -> str:
    """Return the header that signs a request; `now` is in UTC."""
    scope, names = f"{now:%Y-%m-%d}/{service}/tc3_request", "content-type;host"
    headers = f"content-type:{_JSON}\nhost:{urlsplit(settings.endpoint).netloc}\n"
    request = "\n".join(("POST", "/", "", headers, names, sha256(body).hexdigest()))
    text = f"{ALGORITHM}\n{int(now.timestamp())}\n{scope}\n{sha256(request.encode()).hexdigest()}"
    key = f"TC3{settings.access_key_secret}".encode()
    for part in (*scope.split("/"), text):
        key = hmac.digest(key, part.encode(), "sha256")
    credential = f"{settings.access_key_id}/{scope}"
    return f"{ALGORITHM} Credential={credential}, SignedHeaders={names}, Signature={key.hex()}"
