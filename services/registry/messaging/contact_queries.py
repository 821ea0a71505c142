"""Handlers for an account's contact channels, links to WeChat or WeCom, and undelivered messages."""

import hmac
from datetime import datetime, timedelta
from urllib.parse import urlencode
from uuid import UUID

from msgspec.structs import replace

from chassis.context import Context
from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.processing.queries import answer, answer_in_context
from chassis.refusal import Forbidden, Invalid, NotFound, Unavailable
from contracts.registry.queries.accounts import (
    AcceptLink,
    BeginLink,
    ListOwnContacts,
    ListUndelivered,
    RemoveLink,
)
from contracts.registry.views.accounts import ContactView, LinkBegun, OwnContacts, UndeliveredList
from contracts.vocabulary import Role
from services.registry.messaging.delivery import contact_repository, repository
from services.registry.messaging.delivery.contact_repository import Contact
from services.registry.messaging.delivery.message import Channel, Outcome
from services.registry.messaging.delivery.settings import is_configured
from services.registry.messaging.delivery.wechat import Wechat
from services.registry.messaging.delivery.wecom import Wecom
from services.registry.messaging.notices.contacts import load_contacts
from services.registry.messaging.notices.handlers import publish_reach_changes
from services.registry.messaging.sender import get_clients
from services.registry.residents.people import masking
from services.registry.residents.people.errors import ProofNeeded
from services.registry.residents.people.settings import get_person_settings

LIFETIME = timedelta(minutes=10)
_AUTHORIZE = "https://open.weixin.qq.com/connect/oauth2/authorize"


def list_own_contacts(database: Database, principal: Principal, _query: ListOwnContacts) -> OwnContacts:
    """Return the channels on which the caller can be reached. Raises: Forbidden."""
    account_id = _require_account(principal)
    with database.reading() as connection:
        found = load_contacts(connection, [account_id]).get(account_id, {})
    items = tuple(
        ContactView(channel=channel, address=_mask_address(channel, found[channel]))
        for channel in Channel
        if channel in found and is_configured(channel)
    )
    connected = tuple(each for each in Channel if is_configured(each))
    return OwnContacts(items=items, linkable=tuple(_list_linkable_channels(principal)), connected=connected)


def list_undelivered(database: Database, principal: Principal, _query: ListUndelivered) -> UndeliveredList:
    """Return a summary of undelivered messages. Raises: Forbidden."""
    if not principal.has(Role.OPERATOR):
        raise Forbidden
    with database.reading() as connection:
        return UndeliveredList(items=tuple(repository.summarise_undelivered(connection)))


def begin_link(database: Database, context: Context, query: BeginLink) -> LinkBegun:
    """Return the vendor's authorization URL, which redirects back with a code.

    Raises: Forbidden, ProofNeeded, NotFound.
    """
    account_id, client = _get_account_and_client(context.require_principal(), query.channel)
    with database.writing(context) as uow:
        state = _sign_oauth_state(account_id, uow.now + LIFETIME)
    params = {
        "appid": client.app_id,
        "redirect_uri": f"{query.site.rstrip('/')}/notifications/{query.channel.value}",
        "response_type": "code",
        "scope": "snsapi_base",
        "state": state,
    }
    return LinkBegun(url=f"{_AUTHORIZE}?{urlencode(params)}#wechat_redirect")


def accept_link(database: Database, context: Context, query: AcceptLink) -> OwnContacts:
    """Exchange an authorization code for the vendor's user id and store the link.

    Raises: Forbidden, ProofNeeded, NotFound, Invalid, Unavailable.
    """
    principal = context.require_principal()
    account_id, client = _get_account_and_client(principal, query.channel)
    with database.writing(context) as uow:
        if not _is_valid_state(query.state, account_id, now=uow.now):
            raise Invalid("begin again", field="state")
    address = client.identify(query.authorization_code)
    if isinstance(address, Outcome):
        raise Unavailable(address.reason)
    if not address:
        raise Invalid("nobody is known by it", field="authorization_code")
    with database.writing(context) as uow:
        contact_repository.save(uow.connection, Contact(account_id, query.channel, address))
    publish_reach_changes(database)
    must_follow = isinstance(client, Wechat) and client.is_not_followed(address)
    return replace(list_own_contacts(database, principal, ListOwnContacts()), must_follow=must_follow)


def remove_link(database: Database, context: Context, query: RemoveLink) -> OwnContacts:
    """Delete the caller's link on a channel. Raises: Forbidden."""
    principal = context.require_principal()
    with database.writing(context) as uow:
        contact_repository.delete(uow.connection, _require_account(principal), query.channel)
    publish_reach_changes(database)
    return list_own_contacts(database, principal, ListOwnContacts())


def _require_account(principal: Principal) -> UUID:
    if principal.account is None:
        raise Forbidden
    return principal.account


def _list_linkable_channels(principal: Principal) -> list[Channel]:
    wanted = (Channel.WECHAT,) if principal.has(Role.RESIDENT) else (Channel.WECOM, Channel.WECHAT)
    return [each for each in wanted if is_configured(each)]


def _get_account_and_client(principal: Principal, channel: Channel) -> tuple[UUID, Wechat | Wecom]:
    """Return the account to link and the channel's client."""
    account_id = _require_account(principal)
    if not principal.is_proven:
        # Otherwise a person who shares a phone would get the messages of the others.
        raise ProofNeeded
    if channel not in _list_linkable_channels(principal):
        raise NotFound("nobody can link this here")
    found = [each for each in get_clients().values() if isinstance(each, Wechat | Wecom)]
    return account_id, next(each for each in found if each.channel is channel)


def _sign_oauth_state(account_id: UUID, until: datetime) -> str:
    """Return the signed OAuth `state`, which ensures that only this account can complete the link."""
    end = f"{int(until.timestamp()):x}"
    return f"{end}x{get_person_settings().vault.index(f'{account_id} {end}', column='contact link').hex()}"


def _is_valid_state(state: str, account_id: UUID, *, now: datetime) -> bool:
    try:
        until = datetime.fromtimestamp(int(state.partition("x")[0], 16), now.tzinfo)
    except ValueError, OverflowError, OSError:
        return False
    return now < until and hmac.compare_digest(_sign_oauth_state(account_id, until).encode(), state.encode())


def _mask_address(channel: Channel, address: str) -> str | None:
    if channel is Channel.WEBHOOK:
        scheme, _, address = address.partition(":")
        channel = Channel.SMS if scheme == "tel" else Channel.EMAIL
    if channel is Channel.SMS:
        return masking.mask_phone(address)
    if channel is Channel.EMAIL:
        name, _, host = address.partition("@")
        return f"{name[:1]}***@{host}"
    return None


QUERIES = (
    answer(ListOwnContacts, list_own_contacts),
    answer(ListUndelivered, list_undelivered),
    answer_in_context(BeginLink, begin_link),
    answer_in_context(AcceptLink, accept_link),
    answer_in_context(RemoveLink, remove_link),
)
