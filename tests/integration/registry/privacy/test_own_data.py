"""What the register tells a person of themselves, and what a clerk gets who hands it to them."""

from datetime import date
from uuid import UUID

import msgspec
import pytest

from chassis.context import Context
from chassis.data.engine import Database
from chassis.principal import SHARED_PHONE, Principal
from chassis.refusal import Forbidden, Refusal
from contracts.registry.queries.people import ListReveals, RevealPerson
from contracts.registry.queries.privacy import GetOwnRecord, HandOutRecord
from contracts.registry.views.people import Revealable
from contracts.registry.views.privacy import PersonRecord
from contracts.vocabulary import Role
from services.registry.privacy import own_data
from services.registry.residents.people import queries
from services.registry.service import COMMANDS
from tests.support.messages import a_command
from tests.unit.registry.neighbours import an_id_number, correcting, registering

HOME, PHONE, NUMBER = "c02-g01-s01-d1-h101", "19912340001", an_id_number(date(1970, 1, 1), 771)
CLERK = Principal(subject="clerk", roles=frozenset({Role.CLERK}), scope={"community": "c02"})
REASON = "本人到窗口申请，已核对身份证"


@pytest.fixture
def flower(estate: Database) -> Principal:
    """Somebody whose name was put right, and who signs in."""
    asked = registering(HOME, name="欧阳小花", phone=PHONE, id_number=NUMBER)
    COMMANDS.process(estate, [a_command(asked, CLERK)])
    COMMANDS.process(estate, [a_command(correcting(asked.person_id, name="欧阳晓花"), CLERK)])
    return Principal(subject=str(asked.person_id), roles=frozenset({Role.RESIDENT}))


def own(database: Database, by: Principal) -> PersonRecord:
    return own_data.get_own_record(database, by, GetOwnRecord())


def test_somebody_sees_their_record_without_masks_and_who_was_given_it(
    estate: Database, flower: Principal
) -> None:
    found = own(estate, flower)
    assert found.person is not None
    assert (found.person.name, found.person.phone, found.person.id_number) == ("欧阳晓花", PHONE, NUMBER)
    assert [(each.household, each.address.zh) for each in found.homes] == [(HOME, "四矿小区1号楼1单元101")]
    assert [each.value for each in found.corrections[0].earlier] == ["欧阳小花"]
    assert found.seen_by == ()

    query = HandOutRecord(person_id=UUID(flower.subject), reason=REASON)
    handed = own_data.hand_out_record(estate, Context(principal=CLERK, correlation_id="t"), query)
    (seen,) = own(estate, flower).seen_by
    assert (seen.revealed_to, seen.fields, seen.reason) == ("clerk", ("everything",), REASON)
    assert handed == msgspec.structs.replace(found, seen_by=(seen,))


def test_who_shares_a_phone_and_proves_nothing_sees_nobodys_record(
    estate: Database, flower: Principal
) -> None:
    with pytest.raises(Refusal) as refusal:
        own(estate, msgspec.structs.replace(flower, scope=SHARED_PHONE))
    assert refusal.value.code == "proof_needed"


def test_an_account_that_is_not_on_the_register_has_no_record(estate: Database) -> None:
    stranger = Principal(subject=str(UUID(int=1)), roles=frozenset({Role.RESIDENT}))
    assert own(estate, stranger) == PersonRecord(person=None)


def test_the_community_does_not_learn_whom_a_dispatcher_called_about_a_confidential_report(
    estate: Database, flower: Principal
) -> None:
    person_id = UUID(flower.subject)
    dispatcher = Context(
        principal=Principal(subject="dispatcher", roles=frozenset({Role.DISPATCHER})), correlation_id="t"
    )
    query = RevealPerson(
        person_id=person_id, fields=(Revealable.PHONE,), reason="回访案件 1", confidential=True
    )
    assert queries.reveal(estate, dispatcher, query).phone == PHONE
    for more in ({"confidential": False}, {"fields": (Revealable.ID_NUMBER,)}):
        with pytest.raises(Forbidden):
            queries.reveal(estate, dispatcher, msgspec.structs.replace(query, **more))
    assert [each.reason for each in own(estate, flower).seen_by] == ["回访案件 1"]
    assert queries.list_reveals(estate, CLERK, ListReveals(person_id=person_id)).items == ()
    handing = HandOutRecord(person_id=person_id, reason=REASON)
    handed = own_data.hand_out_record(estate, Context(principal=CLERK, correlation_id="t"), handing)
    assert [each.reason for each in handed.seen_by] == [REASON]
