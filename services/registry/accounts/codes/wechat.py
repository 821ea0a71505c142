"""Signs in a resident who opens Qiaotou inside WeChat, and has linked it. Staff need their password."""

from chassis.context import Context
from chassis.data.engine import Database
from chassis.local_time import to_local_day
from chassis.processing.queries import answer_in_context
from chassis.refusal import Unavailable
from contracts.registry.queries.sessions import SignInByWechat
from contracts.registry.views.accounts import AccountView
from services.registry import metrics
from services.registry.accounts.codes.errors import NotLinked
from services.registry.accounts.codes.queries import refresh_account
from services.registry.accounts.sessions import repository as sessions
from services.registry.messaging.delivery import contact_repository
from services.registry.messaging.delivery.message import Outcome, TemplateMessage
from services.registry.messaging.delivery.wechat import Wechat
from services.registry.messaging.sender import get_clients
from services.registry.residents.people.repository import PersonStore


def sign_in(database: Database, context: Context, query: SignInByWechat) -> AccountView:
    """Return the account of the one resident who has linked this WeChat user.

    Raises: NotLinked, Unavailable.
    """
    client = get_clients().get(TemplateMessage)
    open_id = client.identify(query.authorization_code) if isinstance(client, Wechat) else ""
    if isinstance(open_id, Outcome):
        raise Unavailable(open_id.reason)
    with metrics.count_sign_in():
        with database.writing(context) as uow:
            linked = contact_repository.find_linked_accounts(uow.connection, open_id) if open_id else []
            found = sessions.list_eligibilities(uow.connection, linked, on=to_local_day(uow.now))
            persons = [uow.store(PersonStore).get(each.person_id) for each in found if each.may_sign_in]
            if len(persons) == 1 and persons[0] is not None:
                return refresh_account(persons[0], uow)
        raise NotLinked


QUERIES = (answer_in_context(SignInByWechat, sign_in),)
