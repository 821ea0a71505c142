from uuid import UUID, uuid4

import pytest

from chassis.context import Context
from chassis.data.engine import Database
from chassis.refusal import Forbidden, Invalid, NotFound
from contracts.registry.queries.accounts import GetAccountEmail, SetAccountEmail
from contracts.registry.views.accounts import AccountEmail
from services.registry.accounts.email_addresses import get_account_email, set_account_email
from services.registry.messaging import sender
from services.registry.messaging.delivery.message import Channel
from tests.integration.registry.messaging.test_deliveries import set_the_clock
from tests.integration.registry.messaging.test_notices import EMAIL, a_notice, hear
from tests.integration.registry.staffing import BY_OPERATOR, employ, history, sign_in
from tests.support.mailbox import Mailbox
from tests.unit.dispatch.builders import somebody

ADDRESS, MISSPELT = "zhang.san@district.example", "zhang.sna@district.example"
pytestmark = pytest.mark.filterwarnings("ignore:Requiring AUTH while not requiring TLS")


def put(database: Database, account_id: UUID, email: str | None, by: Context = BY_OPERATOR) -> AccountEmail:
    return set_account_email(database, by, SetAccountEmail(account_id=account_id, email=email))


def get(database: Database, account_id: UUID, by: Context = BY_OPERATOR) -> AccountEmail:
    return get_account_email(database, by, GetAccountEmail(account_id=account_id))


def test_messages_go_to_the_corrected_address_until_it_is_removed(staffed: Database, box: Mailbox) -> None:
    set_the_clock(staffed, 12)  # at night a notice waits for the morning
    account_id = employ(staffed)
    put(staffed, account_id, MISSPELT)
    for email in (ADDRESS, None):
        expected = AccountEmail(email=email, has_mail_server=True)
        assert put(staffed, account_id, email) == get(staffed, account_id) == expected
        hear(staffed, a_notice(person_id=account_id, channels=(EMAIL,)))
        sender.send_due(staffed, Channel.EMAIL)
    assert [each["To"] for each in box.letters] == [ADDRESS]


def test_a_new_address_is_on_the_record_once_and_leaves_the_password(staffed: Database) -> None:
    account_id = employ(staffed)
    before = history(staffed, account_id)
    for _ in range(2):
        assert put(staffed, account_id, ADDRESS) == AccountEmail(email=ADDRESS, has_mail_server=False)
    assert history(staffed, account_id) == ["changed", *before]
    assert sign_in(staffed).account_id == account_id


def test_only_an_operator_reads_or_sets_an_address_of_staff(staffed: Database) -> None:
    account_id = employ(staffed)
    dispatcher = Context(principal=somebody("dispatcher", "dispatcher"), correlation_id="test")
    for refusal, asking in (
        (Forbidden, lambda: get(staffed, account_id, dispatcher)),
        (Forbidden, lambda: put(staffed, account_id, ADDRESS, dispatcher)),
        (NotFound, lambda: get(staffed, uuid4())),
        (NotFound, lambda: put(staffed, uuid4(), ADDRESS)),
        (Invalid, lambda: put(staffed, account_id, "zhang.san")),
    ):
        with pytest.raises(refusal):
            asking()
    assert get(staffed, account_id).email is None
