"""A server of this machine that speaks Alibaba Cloud's protocol for text messages, as its documents say."""

import contextlib
import hmac
import json
import re
import threading
from collections.abc import Iterator
from datetime import datetime, timedelta, timezone
from hashlib import sha256
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any
from urllib.parse import parse_qsl, urlsplit
from uuid import uuid4

KEY_ID, SECRET, SIGN_NAME, TEMPLATE = "LTAItest", "a secret", "桥头社区", "SMS_123456789"
ILLEGAL = "19900000404"
# The approved templates for messages of notify.
NOTICES = {"case.answered": "SMS_1", "case.asked": "SMS_2", "daily": "SMS_3"}
ANNOUNCEMENTS = {f"announcement.{each}": f"SMS_{each}" for each in ("made", "over", "danger", "danger_over")}
NOTICES |= ANNOUNCEMENTS | {"duty.urgent": "SMS_4", "phone.changed": "SMS_5"}
# What a variable must not hold: help.aliyun.com, 通知短信模板规范, and document 101346.
_FORBIDDEN = {
    "(?s).{36}": "isv.PARAM_LENGTH_LIMIT",
    r"https?:|www\.|\w\.(com|cn)": "isv.PARAM_NOT_SUPPORT_URL",
    r"[【】]|(?<!\d)(1[3-9]\d{9}|0\d{2,3}-?\d{7,8})(?!\d)": "isv.TEMPLATE_PARAMS_ILLEGAL",
}
_BEIJING = timezone(timedelta(hours=8))
_SERVING: list[SmsProvider] = []


class SmsProvider(ThreadingHTTPServer):
    """`sent` are the messages that it has accepted; `behaviour` is how it treats the next ones.

    A behaviour is `accept`, `lose the answer` (after accepting), `hang up` (before accepting), `fail` (status
    500) or an error code of the provider.
    """

    daemon_threads = True
    request_queue_size = 128

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), _Handler)
        self.sent: list[dict[str, str]] = []
        self.sent_at: dict[str, datetime] = {}
        self.asked: list[str] = []
        self.behaviour = "accept"
        self.status = 3
        # TemplateStatus of GetSmsTemplate: 0 under review, 1 approved, 2 rejected.
        self.review = "1"
        self.content = "您反映的问题${number}有了进展。"

    @property
    def url(self) -> str:
        """Return its address."""
        return f"http://127.0.0.1:{self.server_port}"

    @property
    def variables(self) -> dict[str, str]:
        """Return the settings of a customer."""
        return {
            "QIAOTOU_SMS_ACCESS_KEY_ID": KEY_ID,
            "QIAOTOU_SMS_ACCESS_KEY_SECRET": SECRET,
            "QIAOTOU_SMS_SIGN_NAME": SIGN_NAME,
            "QIAOTOU_SMS_CODE_TEMPLATE": TEMPLATE,
            "QIAOTOU_SMS_ENDPOINT": self.url,
        }

    @property
    def with_notices(self) -> dict[str, str]:
        """Return the settings of a customer who has texts for messages of notify too."""
        approved = ",".join(f"{text}={template}" for text, template in NOTICES.items())
        return self.variables | {"QIAOTOU_SMS_TEMPLATES": approved}

    def codes(self) -> list[str]:
        """Return the codes in the accepted messages."""
        return [json.loads(each["TemplateParam"])["code"] for each in self.sent]

    def answer(self, action: str, given: dict[str, str]) -> dict[str, Any]:
        """Carry out an action."""
        self.asked.append(action)
        if action == "GetSmsTemplate":
            known = given["TemplateCode"] in (TEMPLATE, *NOTICES.values())
            content = "您的验证码为${code}。" if given["TemplateCode"] == TEMPLATE else self.content
            content = "社区通知：${text}" if given["TemplateCode"] in ANNOUNCEMENTS.values() else content
            content = "本号码已被更换。" if given["TemplateCode"] == NOTICES["phone.changed"] else content
            code = "OK" if known else "isv.SMS_TEMPLATE_ILLEGAL"
            return {"Code": code, "TemplateContent": content, "TemplateStatus": self.review}
        if action == "QuerySendDetails":
            return {"Code": "OK", "SmsSendDetailDTOs": {"SmsSendDetailDTO": self._details(given)}}
        return self._send(given)

    def _send(self, given: dict[str, str]) -> dict[str, Any]:
        values = json.loads(given["TemplateParam"]).values()
        for rule, code in _FORBIDDEN.items():
            if any(re.search(rule, each) for each in values):
                return {"Code": code}
        if self.review != "1":
            return {"Code": "isv.SMS_TEMPLATE_ILLEGAL"}
        if given["SignName"] != SIGN_NAME or given["TemplateCode"] not in (TEMPLATE, *NOTICES.values()):
            return {"Code": "isv.SMS_SIGNATURE_ILLEGAL", "Message": given["PhoneNumbers"]}
        if self.behaviour.startswith(("isv.", "isp.", "Throttling")):
            return {"Code": self.behaviour, "Message": given["PhoneNumbers"]}
        if ILLEGAL in given["PhoneNumbers"]:
            return {"Code": "isv.MOBILE_NUMBER_ILLEGAL"}
        self.sent_at[given["OutId"]] = datetime.now(_BEIJING)
        self.sent.extend(given | {"PhoneNumbers": each} for each in given["PhoneNumbers"].split(","))
        return {"Code": "OK", "Message": "OK", "BizId": f"{len(self.sent)}^0"}

    def _details(self, given: dict[str, str]) -> list[dict[str, Any]]:
        return [
            {"OutId": each["OutId"], "SendStatus": self.status, "ErrCode": "MOBILE_NOT_ON_SERVICE"}
            for each in self.sent
            if each["PhoneNumbers"] == given["PhoneNumber"]
            and given["SendDate"] == f"{self.sent_at[each['OutId']]:%Y%m%d}"
        ]


class _Handler(BaseHTTPRequestHandler):
    server: SmsProvider

    def do_POST(self) -> None:
        """Check the signature, and answer."""
        if self.server.behaviour == "hang up":
            return
        if self.server.behaviour == "fail":
            self._reply(500, {"Code": "InternalError"})
            return
        if not self._is_signed():
            self._reply(400, {"Code": "SignatureDoesNotMatch", "Message": "…"})
            return
        given = dict(parse_qsl(urlsplit(self.path).query))
        answer = self.server.answer(self.headers["x-acs-action"], given)
        if self.server.behaviour != "lose the answer" or self.headers["x-acs-action"] != "SendSms":
            self._reply(200, answer | {"RequestId": str(uuid4())})

    def _is_signed(self) -> bool:
        scheme, _, rest = self.headers["authorization"].partition(" ")
        parts = dict(each.split("=", 1) for each in rest.split(","))
        names = parts["SignedHeaders"].split(";")
        lines = [f"{name}:{self.headers[name].strip()}" for name in names]
        body = sha256(b"").hexdigest()
        request = "\n".join(["POST", "/", urlsplit(self.path).query, *lines, "", ";".join(names), body])
        text = f"ACS3-HMAC-SHA256\n{sha256(request.encode()).hexdigest()}"
        wanted = hmac.new(SECRET.encode(), text.encode(), sha256).hexdigest()
        return (scheme, parts["Credential"], parts["Signature"]) == ("ACS3-HMAC-SHA256", KEY_ID, wanted)

    def _reply(self, status: int, answer: dict[str, Any]) -> None:
        body = json.dumps(answer).encode()
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_: object) -> None:
        """Say nothing."""


@contextlib.contextmanager
def sms_provider() -> Iterator[SmsProvider]:
    """Serve it on the loopback address."""
    server = SmsProvider()
    thread = threading.Thread(target=server.serve_forever, kwargs={"poll_interval": 0.05})
    thread.start()
    _SERVING.append(server)
    try:
        yield server
    finally:
        _SERVING.remove(server)
        server.shutdown()
        server.server_close()
        thread.join()


def backdate_messages(by: timedelta) -> None:
    """Let the running providers have accepted their messages so much earlier: they file them by day."""
    for server in _SERVING:
        server.sent_at = {out_id: at - by for out_id, at in server.sent_at.items()}
