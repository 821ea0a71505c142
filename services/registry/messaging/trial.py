"""Test messages, with which an operator sees whether a channel works. Nothing of them is stored."""

from uuid import UUID, uuid4

import structlog

from chassis.context import Context
from chassis.data.engine import Database
from chassis.mail import is_address
from chassis.principal import require_account_id
from chassis.processing.queries import answer_in_context
from chassis.refusal import Forbidden, Invalid, NotFound
from contracts.notify.events import Notice
from contracts.registry.queries.accounts import SendTestMessage
from contracts.registry.views.accounts import VendorAnswer
from contracts.vocabulary import Role
from services.registry.messaging.delivery.message import NO_TEMPLATE, Channel, Content, Template, TextMessage
from services.registry.messaging.delivery.settings import is_configured
from services.registry.messaging.notices.composing import ChannelConfig, compose, compose_sample_announcement
from services.registry.messaging.notices.contacts import load_contacts
from services.registry.messaging.notices.handlers import load_channel_config
from services.registry.messaging.sender import get_clients
from services.registry.residents.people.caller import parse_phone

log = structlog.get_logger()

# As long as a real warning. Each clause says that it is a test, since a short template keeps only one.
_WARNING = "测试消息，这是险情通知模板的发送测试，本次测试没有险情，测试无需处理"


def send_test_message(database: Database, context: Context, query: SendTestMessage) -> VendorAnswer:
    """Send a test message at once, and return the vendor's answer. Raises: Forbidden, NotFound, Invalid."""
    principal, channel = context.require_principal(), query.channel
    if not principal.has(Role.OPERATOR):
        raise Forbidden
    if not is_configured(channel):
        raise NotFound("this channel is not set up")
    operator = require_account_id(principal)
    with database.writing(context) as uow:
        own = load_contacts(uow.connection, [operator]).get(operator, {})
        config = load_channel_config(uow)
    address = _parse_address(channel, query.to or "", own.get(channel))
    content = (
        _compose_test_warning(channel, address, config)
        if query.warning
        else _compose_test_message(channel, address, operator, config)
    )
    if content is None:
        return VendorAnswer(state=NO_TEMPLATE.state.value, reason=NO_TEMPLATE.reason, receipt="")
    outcome = get_clients()[type(content)].send(uuid4(), content)
    log.info("delivery.trial", channel=channel.value, state=outcome.state.value, reason=outcome.reason)
    return VendorAnswer(state=outcome.state.value, reason=outcome.reason, receipt=outcome.receipt)


def _parse_address(channel: Channel, typed: str, own: str | None) -> str:
    """Return where a test message goes: the typed address, or the caller's own WeChat or WeCom id."""
    if channel in (Channel.WECHAT, Channel.WECOM):
        if own is None:
            raise Invalid("link your own account first, at Notifications", field="channel")
        return own
    if channel is Channel.EMAIL:
        if not is_address(typed.strip()):
            raise Invalid("no e-mail address", field="email")
        return typed.strip()
    phone = parse_phone(typed, demo=True)
    return phone if channel is Channel.SMS else f"tel:{phone}"


def _compose_test_warning(channel: Channel, address: str, config: ChannelConfig) -> Content | None:
    return compose_sample_announcement(_WARNING, channel, address, config, danger=True)


def _compose_test_message(channel: Channel, address: str, operator: UUID, config: ChannelConfig) -> Content:
    if channel is Channel.SMS:
        # The one template that every district has.
        return TextMessage(phone=address, template=Template.CODE, values={"code": "000000"})
    notice = Notice(
        notice_id=uuid4(),
        person_id=operator,
        template=min(config.approved.get(channel, ("trial",))),
        channels=(channel,),
        number="TEST",
        subject_zh="测试消息",
        text_zh="这是桥头的测试消息，无需处理。",
        text_en="This is a test message from Qiaotou. There is nothing to do.",
        path="/",
    )
    composed = compose(notice, {channel: address}, config)
    assert composed is not None, "the channel is set up"
    return composed.content


QUERIES = (answer_in_context(SendTestMessage, send_test_message),)
