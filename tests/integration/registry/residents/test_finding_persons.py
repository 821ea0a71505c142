"""A clerk finds persons by what is known of them."""

from datetime import date

import pytest

from chassis.data.engine import Database
from chassis.principal import Principal
from contracts.registry.queries.people import FindPersons
from services.registry.residents.people.search import find_persons
from tests.integration.registry.residents.test_people import (
    CLERK,
    COMMITTEE,
    DISPATCHER,
    FOREIGNER,
    HOME,
    NAME,
    NUMBER,
    PHONE,
    do,
    flower,
    refused,
)
from tests.support.messages import rows
from tests.unit.registry.neighbours import correcting, registering


def found(database: Database, by: Principal = CLERK, **known: str) -> list[str]:
    return [str(each.person_id) for each in find_persons(database, by, FindPersons(**known)).items]


def test_a_person_is_found_by_name_phone_or_identity_number_as_people_write_them(estate: Database) -> None:
    person_id = str(flower(estate))
    do(estate, registering(HOME, name="欧阳大树"))
    assert found(estate, name="阳小花") == [person_id]
    assert found(estate, phone=f"+86 {PHONE[:3]}-{PHONE[3:]}") == [person_id]
    assert found(estate, id_number=f" {NUMBER[:6]} {NUMBER[6:].lower()}") == [person_id]
    (shown,) = find_persons(estate, CLERK, FindPersons(name=NAME)).items
    assert (shown.name, shown.phone) == (NAME, "199****5678")
    assert shown.home


@pytest.mark.parametrize(("by", "name", "looks"), [(CLERK, NAME, 1), (COMMITTEE, "欧*", 0)])
def test_only_a_clerk_gets_full_names_which_is_logged_once(
    estate: Database, by: Principal, name: str, looks: int
) -> None:
    flower(estate)
    for _ in range(2):
        assert [each.name for each in find_persons(estate, by, FindPersons(name="小花")).items] == [name]
    assert rows(estate, "SELECT revealed_to FROM reveal") == [(by.subject,)] * looks


def test_who_has_died_is_found_and_can_be_put_right(estate: Database) -> None:
    person_id = flower(estate)
    do(estate, correcting(person_id, died_on=date(2020, 1, 1)))
    (shown,) = find_persons(estate, CLERK, FindPersons(name=NAME)).items
    assert (shown.person_id, shown.died_on, shown.household) == (person_id, date(2020, 1, 1), None)


def test_only_those_who_keep_the_persons_of_a_community_find_them(estate: Database) -> None:
    flower(estate)
    assert found(estate, FOREIGNER, phone=PHONE) == []
    assert found(estate, FOREIGNER, name=NAME) == []
    assert refused(lambda: found(estate, DISPATCHER, phone=PHONE)) == "forbidden"


@pytest.mark.parametrize("known", [{}, {"name": NAME, "phone": PHONE}, {"name": "王"}])
def test_one_thing_must_be_known(estate: Database, known: dict[str, str]) -> None:
    assert refused(lambda: found(estate, **known)) == "invalid"


def test_an_address_reaches_a_namesake_beyond_those_that_one_answer_holds(
    estate: Database, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("services.registry.residents.people.search.MAX_RESULTS", 1)
    flower(estate)
    (other,) = do(estate, registering(HOME.replace("h101", "h102"), name=NAME))
    assert found(estate, name=NAME, address="1号楼102") == [other["person_id"]]
    assert found(estate, name=NAME, address="1号楼101") not in ([], [other["person_id"]])
    assert found(estate, name=NAME, address="11号楼") == []
