"""Departments are added, removed and brought back without a terminal."""

from datetime import timedelta
from uuid import uuid4

from msgspec.structs import replace

from contracts.appointments import Appointment
from contracts.registry.commands.departments import (
    AddDepartment,
    MoveCategories,
    RemoveDepartment,
    RestoreDepartment,
    SetDepartmentRemit,
)
from contracts.registry.commands.reference import DefineCategory, DefineDepartment, LoadReference
from contracts.registry.queries.reference import ListDepartmentUses
from contracts.vocabulary import Role
from demo.district.company import COMPANY
from demo.district.seed import seed
from services.registry.accounts.staff_reads import list_open_accounts
from services.registry.amendments import Amendments
from services.registry.places.departments.handlers import list_uses
from tests.integration.registry.staffing import OPERATOR, change, close, do, employ, sign_in, today
from tests.support.messages import data_of, sent


def ask(database, command, **fields):
    return do(database, command(command_id=uuid4(), **fields))


def why(answer):
    return answer["fields"]["why"]


def use_of(database, code):
    return next(
        each
        for each in list_uses(database, OPERATOR, ListDepartmentUses()).items
        if each.department.code == code
    )


def close_accounts_of(database, code):
    with database.reading() as connection:
        accounts = list_open_accounts(connection)
    for each in accounts:
        if each.department == code:
            close(database, each.account_id, unattended=True)


def start(database, **amended):
    seed(database, mode="test", district="140303", amended=Amendments(**amended))


def test_a_department_is_added_by_its_name_and_has_no_queue_whatever_changes(staffed):
    assert ask(staffed, AddDepartment, name_zh="林业局")["code"] == "LYJ"
    assert ask(staffed, AddDepartment, name_zh="旅游局")["code"] == "LYJA"
    assert why(ask(staffed, AddDepartment, name_zh="林业局 ")) == "department_named"
    ask(staffed, DefineDepartment, code="LYJ", on=today(staffed), name_zh="林草局")
    ask(staffed, LoadReference, content="编码,名称\nLYJ,林业和草原局\n".encode())
    start(staffed)
    told = [data_of(each) for each in sent(staffed) if each.subject == "department:LYJ"]
    assert [(each["name_en"], each["browser_only"]) for each in told] == [
        ("林业局", True),
        ("林草局", True),
        ("林业和草原局", True),
    ]


def test_a_second_spelling_is_added_only_as_a_different_department(staffed):
    refused = ask(staffed, AddDepartment, name_zh="区城管局")
    assert (why(refused), refused["fields"]["like"]) == ("like_department", "城市管理局")
    assert ask(staffed, AddDepartment, name_zh="开发区城管局", distinct=True)["name_zh"] == "开发区城管局"
    assert why(ask(staffed, AddDepartment, name_zh="城市管理局", distinct=True)) == "department_named"
    ask(staffed, RemoveDepartment, code=ask(staffed, AddDepartment, name_zh="林业局")["code"], open_orders=0)
    assert why(ask(staffed, AddDepartment, name_zh="区林业局")) == "like_removed_department"


def test_a_department_is_removed_only_when_nothing_names_it_today_or_later(staffed):
    day = today(staffed)
    ask(staffed, DefineCategory, code="0202", on=day + timedelta(days=9), department="TYJ")
    assert use_of(staffed, "TYJ").categories == ("0202", "0806")
    assert why(ask(staffed, RemoveDepartment, code="TYJ", open_orders=0)) == "department_has_categories"
    ask(staffed, MoveCategories, code="TYJ", department="MZJ")
    assert {"0202", "0806"} <= set(use_of(staffed, "MZJ").categories)
    assert why(ask(staffed, RemoveDepartment, code="TYJ", open_orders=1)) == "department_has_orders"
    close_accounts_of(staffed, "TYJ")
    assert ask(staffed, RemoveDepartment, code="TYJ", open_orders=0)["removed"]
    start(staffed)
    assert use_of(staffed, "TYJ").department.removed
    assert (
        why(ask(staffed, DefineCategory, code="0806", on=day, department="TYJ")) == "names_removed_department"
    )
    assert ask(staffed, MoveCategories, code="MZJ", department="TYJ")["code"] == "unknown_department"
    officer = Appointment(roles=(Role.DEPARTMENT,), department="TYJ")
    assert change(staffed, employ(staffed), appointments=(officer,))["code"] == "unknown_department"
    assert not ask(staffed, RestoreDepartment, code="TYJ")["removed"]
    assert ask(staffed, DefineCategory, code="0806", on=day, department="TYJ")["version"]


def test_a_department_is_not_removed_while_somebody_is_or_will_be_appointed_to_it(staffed):
    code = ask(staffed, AddDepartment, name_zh="林业局")["code"]
    officer = Appointment(roles=(Role.DEPARTMENT,), department=code)
    present = employ(staffed, officer)
    coming = employ(staffed, replace(officer, first_day=today(staffed) + timedelta(days=9)), login="li.si")
    for account_id in (present, coming):
        assert why(ask(staffed, RemoveDepartment, code=code, open_orders=0)) == "department_has_staff"
        close(staffed, account_id, unattended=True)
    assert ask(staffed, RemoveDepartment, code=code, open_orders=0)["removed"]


def test_the_guidance_centre_stays(staffed):
    ask(staffed, MoveCategories, code="DDC", department="MZJ")
    assert why(ask(staffed, RemoveDepartment, code="DDC", open_orders=0)) == "department_needed"


def test_one_that_an_older_version_removed_is_brought_back_for_good(staffed):
    start(staffed, removed=("TYJ",))
    known = use_of(staffed, "TYJ").department
    assert (known.removed, known.browser_only) == (True, True)
    ask(staffed, RestoreDepartment, code="TYJ")
    employ(staffed, Appointment(roles=(Role.DEPARTMENT,), department="TYJ"))
    start(staffed, removed=("TYJ",))
    assert not use_of(staffed, "TYJ").department.removed
    assert sign_in(staffed).department == "TYJ"


def test_a_company_gets_only_free_places_ordinary_repairs_and_a_bureau_that_stays(staffed):
    code, day = ask(staffed, AddDepartment, name_zh="安居物业")["code"], today(staffed)

    def give(to=code, **changes):
        return ask(staffed, SetDepartmentRemit, code=to, remit=replace(COMPANY.remit, **changes))

    assert why(give()) == "remits_overlap"
    assert why(give("CGJ")) == "department_has_categories"
    assert why(give(supervisor=COMPANY.code)) == "unfit_supervisor"
    assert why(give(places=("c02-g02-s11-d1",))) == "unfit_remit_place"
    for each in ("0305", "0604", "0402", "0804", "03"):
        assert why(give(categories=(each,))) == "unfit_remit_category"
    close_accounts_of(staffed, COMPANY.code)
    ask(staffed, RemoveDepartment, code=COMPANY.code, open_orders=0)
    assert give(supervisor="CZJ")["is_local"]
    assert why(ask(staffed, RemoveDepartment, code="CZJ", open_orders=0)) == "department_supervises"
    assert why(ask(staffed, DefineCategory, code="0202", on=day, department=code)) == "names_local_department"
    ask(staffed, DefineDepartment, code=code, on=day, name_zh="乐居物业")
    assert data_of(sent(staffed)[-1])["remit"]["supervisor"] == "CZJ"
    ask(staffed, SetDepartmentRemit, code=code, remit=None)
    assert not use_of(staffed, code).remit
