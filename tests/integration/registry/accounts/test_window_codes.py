"""Codes that a clerk hands out at the window."""

from uuid import uuid4

import pytest
import sqlalchemy as sa

from chassis.context import Context
from chassis.principal import Principal
from contracts.registry.commands.sessions import SignOutPerson
from contracts.registry.queries.privacy import GetOwnRecord
from contracts.registry.queries.sessions import HandOutWindowCode, SignInByWindowCode
from services.registry.accounts.codes import window
from services.registry.accounts.codes.errors import WrongCode
from services.registry.privacy.own_data import get_own_record
from services.registry.service import COMMANDS
from tests.integration.registry.accounts.test_codes import CLERK, HEAD, HOME, NOBODY
from tests.support.messages import a_command, rows
from tests.unit.registry.neighbours import registering


@pytest.fixture
def district(estate):
    COMMANDS.process(estate, [a_command(registering(HOME, person_id=HEAD, phone=None), CLERK)])
    return estate


def hand_out(database):
    context = Context(principal=CLERK, correlation_id="t")
    return window.issue_code(database, context, HandOutWindowCode(person_id=HEAD)).code


def sign_in(database, code):
    return window.sign_in(database, NOBODY, SignInByWindowCode(code=code))


def test_somebody_without_a_phone_signs_in_once_and_finds_the_code_in_their_data(district):
    code = hand_out(district)
    assert code not in repr(rows(district, "SELECT * FROM login_code"))
    assert sign_in(district, code).account_id == HEAD
    with pytest.raises(WrongCode):
        sign_in(district, code)
    (logged,) = get_own_record(district, Principal(subject=str(HEAD)), GetOwnRecord()).seen_by
    assert (logged.fields, logged.revealed_to) == (("window_code",), CLERK.subject)


def sign_out(database):
    COMMANDS.process(database, [a_command(SignOutPerson(command_id=uuid4(), person_id=HEAD), CLERK)])


def wait(database):
    with database.engine.begin() as connection:
        connection.execute(sa.text("UPDATE login_code SET requested_at = requested_at - interval '30 min'"))


@pytest.mark.parametrize("end", [hand_out, sign_out, wait])
def test_a_new_code_a_sign_out_and_half_an_hour_end_a_code(district, end):
    code = hand_out(district)
    end(district)
    with pytest.raises(WrongCode):
        sign_in(district, code)
