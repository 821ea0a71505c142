"""Sends messages to staff through an app in WeCom 企业微信.

Within its duplicate-check interval WeCom delivers identical content once, but reports success each time. Each
text therefore includes a reference to its delivery, so that a retry arrives once while a second alarm with
the same words still arrives. `invaliduser` lists unknown recipients. Source: developer.work.weixin.qq.com,
document 90236.
"""

from uuid import UUID

from services.registry.messaging.delivery.message import Channel, Outcome, StaffMessage, State
from services.registry.messaging.delivery.tencent import Account, Tencent
from services.registry.messaging.delivery.tencent_settings import WecomSettings

_SEND = "/cgi-bin/message/send"
_DUPLICATES_S = 4 * 3600
_REFERENCE_DIGITS = 8


class Wecom:
    """A WeCom client that sends messages to staff and identifies users."""

    channel = Channel.WECOM

    def __init__(self, settings: WecomSettings) -> None:
        self._settings = settings
        self.app_id = settings.corp_id
        query = {"corpid": settings.corp_id, "corpsecret": settings.secret}
        self._tencent = Tencent(Account(settings.endpoint, "/cgi-bin/gettoken", query))

    def send(self, delivery_id: UUID, message: StaffMessage) -> Outcome:
        """Send a message."""
        reference = f"消息编号 {delivery_id.hex[-_REFERENCE_DIGITS:]}"
        content = "\n".join(line for line in (message.text, reference, message.link) if line)
        body = {
            "touser": message.user_id,
            "msgtype": "text",
            "agentid": self._settings.agent_id,
            "text": {"content": content},
            "enable_duplicate_check": 1,
            "duplicate_check_interval": _DUPLICATES_S,
        }
        answer = self._tencent.call(_SEND, body)
        if isinstance(answer, Outcome):
            return answer
        if answer.get("invaliduser") or answer.get("unlicenseduser"):
            return Outcome(State.FAILED, reason="invaliduser")
        return Outcome(State.ACCEPTED, receipt=str(answer.get("msgid", "")))

    def identify(self, code: str) -> str | Outcome:
        """Exchange a web authorization 网页授权 code for the member's id; empty if there is none."""
        answer = self._tencent.call("/cgi-bin/auth/getuserinfo", code=code)
        if isinstance(answer, Outcome):
            return "" if answer.state is State.FAILED else answer
        return str(answer.get("userid", ""))

    def find_problem(self) -> str:
        """Return why the app cannot be used, or an empty string."""
        return self._tencent.find_problem()
