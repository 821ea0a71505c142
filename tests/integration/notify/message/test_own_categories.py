"""Messages name a case by what its category was, whatever the code is or has become."""

from typing import Any

from msgspec.structs import replace

from chassis.data.engine import Database
from chassis.principal import Principal
from contracts.categories import Flag, Traits
from contracts.intake import events as intake
from contracts.notify.queries import ListMessages
from contracts.procedures import UNRESTRICTED, Procedure, Restriction
from services.notify.message.queries import list_messages
from tests.integration.notify.message.test_telling import ACCOUNTS, LAMP, hear
from tests.unit.notify.builders import NUMBER, REPORTER, an_event

BICYCLES = replace(LAMP, name_zh="共享单车", traits=Traits(meaning=2, flags=(Flag.PUBLISHABLE,)))


def tell(database: Database, *categories: Any, **case: Any) -> str:
    """Define the categories, classify a case, and return what its reporter reads about that."""
    hear(database, *(("registry", each) for each in (*ACCOUNTS, *categories)))
    hear(
        database,
        *(("intake", an_event(each, **case)) for each in (intake.CaseReported, intake.CaseClassified)),
    )
    reporter = Principal(subject=str(REPORTER), roles=frozenset({"resident"}))
    return list_messages(database, reporter, ListMessages()).items[0].text_zh


def test_a_message_about_an_old_case_keeps_the_name_of_the_earlier_meaning(database: Database) -> None:
    assert "路灯故障" in tell(database, LAMP, BICYCLES)


def test_the_former_code_of_complaints_gets_an_ordinary_message_as_bicycle_hire(database: Database) -> None:
    categories = (replace(each, code="0702") for each in (LAMP, BICYCLES))
    assert "共享单车" in tell(database, *categories, category="0702", meaning=2, restriction=UNRESTRICTED)


def test_a_complaint_has_only_its_number_whatever_its_code_has_become(database: Database) -> None:
    complaint = Restriction(procedure=Procedure.COMPLAINT)
    assert NUMBER in tell(database, replace(BICYCLES, code="0702"), category="0702", restriction=complaint)
