"""Template messages 模板消息 by the district's WeChat official account 微信公众号.

For ten minutes WeChat sends one message for each pair of recipient and `client_msg_id`. Source:
developers.weixin.qq.com/doc/service/api/notify/template/api_sendtemplatemessage.
"""

from uuid import UUID

from services.registry.messaging.delivery.message import NO_TEMPLATE, Channel, Outcome, State, TemplateMessage
from services.registry.messaging.delivery.tencent import Account, Tencent
from services.registry.messaging.delivery.tencent_settings import WechatSettings

_SEND = "/cgi-bin/message/template/send"


class Wechat:
    """A WeChat client that sends template messages and identifies users."""

    channel = Channel.WECHAT

    def __init__(self, settings: WechatSettings) -> None:
        self._settings = settings
        self.app_id = settings.app_id
        query = {"grant_type": "client_credential", "appid": settings.app_id, "secret": settings.secret}
        self._tencent = Tencent(Account(settings.endpoint, "/cgi-bin/token", query))

    def send(self, delivery_id: UUID, message: TemplateMessage) -> Outcome:
        """Send a message."""
        template = self._settings.templates.get(message.template)
        if template is None:
            return NO_TEMPLATE
        body = {
            "touser": message.open_id,
            "template_id": template.template_id,
            "url": message.link,
            "client_msg_id": delivery_id.hex,
            "data": {template.field: {"value": message.number}},
        }
        answer = self._tencent.call(_SEND, body)
        if isinstance(answer, Outcome):
            return answer
        return Outcome(State.ACCEPTED, receipt=str(answer.get("msgid", "")))

    def identify(self, code: str) -> str | Outcome:
        """Exchange a web authorization 网页授权 code for the user's id; empty if there is none."""
        query = {
            "appid": self._settings.app_id,
            "secret": self._settings.secret,
            "code": code,
            "grant_type": "authorization_code",
        }
        answer = self._tencent.ask("/sns/oauth2/access_token", query)
        return answer if isinstance(answer, Outcome) else str(answer.get("openid", ""))

    def problem(self) -> str:
        """Return why the account cannot be used, or an empty string."""
        return self._tencent.problem()
