"""Text messages by Tencent Cloud 腾讯云短信, API version 2021-01-11.

Receipts are not fetched: a message stays `accepted`. Sources: cloud.tencent.com/document/api/382, documents
55981 (SendSms), 52067 (DescribeSmsTemplateList) and 52072 (signature v3).
"""

import hmac
import json
from datetime import UTC, datetime
from hashlib import sha256
from http import HTTPStatus
from typing import Any
from urllib.parse import urlsplit
from uuid import UUID

from services.registry.messaging.delivery import https
from services.registry.messaging.delivery.message import NO_TEMPLATE, Outcome, State, TextMessage
from services.registry.messaging.delivery.settings import SmsSettings, TencentApp

VERSION, ALGORITHM = "2021-01-11", "TC3-HMAC-SHA256"
_JSON = "application/json; charset=utf-8"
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
    """A client that sends text messages."""

    def __init__(self, settings: SmsSettings, app: TencentApp) -> None:
        self._settings, self._app = settings, app

    def send(self, delivery_id: UUID, message: TextMessage) -> Outcome:
        """Send a message; its one value, if any, fills the template's `{1}`."""
        if message.template not in self._settings.templates:
            return NO_TEMPLATE
        request = {
            "PhoneNumberSet": [f"+86{message.phone.removeprefix('0')}"],
            "SmsSdkAppId": self._app.app_id,
            "SignName": self._settings.sign_name,
            "TemplateId": self._settings.templates[message.template],
            "TemplateParamSet": list(message.values.values()),
            "SessionContext": str(delivery_id),
        }
        answer = self._call("SendSms", request)
        if isinstance(answer, Outcome):
            return answer
        status: dict[str, Any] = next(iter(answer.get("SendStatusSet") or ()), {})
        if status.get("Code") == "Ok":
            return Outcome(State.ACCEPTED, receipt=str(status.get("SerialNo", "")))
        return _refusal(str(status.get("Code", "")))

    def problem(self) -> str:
        """Check that the templates are approved, without sending anything; return what is wrong, if any."""
        wanted = sorted({int(each) for each in self._settings.templates.values()})
        answer = self._call("DescribeSmsTemplateList", {"International": 0, "TemplateIdSet": wanted})
        if isinstance(answer, Outcome):
            return answer.reason
        found = answer.get("DescribeTemplateStatusSet") or ()
        approved = {each.get("TemplateId") for each in found if each.get("StatusCode") == 0}
        return next((f"that template {each} is not approved" for each in wanted if each not in approved), "")

    def _call(self, action: str, request: dict[str, Any]) -> dict[str, Any] | Outcome:
        """Return the provider's response, or a failure outcome if it has refused or not answered."""
        body, now = json.dumps(request).encode(), datetime.now(UTC)
        headers = {
            "Authorization": authorization(self._settings, body, now=now),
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
        return _refusal(str(response["Error"].get("Code", ""))) if "Error" in response else response


def _refusal(code: str) -> Outcome:
    if not code or code.startswith("InternalError"):
        return Outcome(State.UNKNOWN, reason=code or "no_answer")
    return Outcome(State.WAITING if code.startswith(_AGAIN) else State.FAILED, reason=code)


def authorization(settings: SmsSettings, body: bytes, *, now: datetime, service: str = "sms") -> str:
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
