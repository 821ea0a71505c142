"""Who is in charge of a grid follows from the appointments of grid workers."""

from datetime import date
from uuid import uuid4

from contracts.appointments import Appointment
from contracts.vocabulary import Role
from services.registry.accounts.account import Account
from services.registry.accounts.grids import group_workers_by_grid

OWN, OTHER = "c01-g01", "c01-g02"
TODAY, FIRST, LAST = date(2026, 7, 1), date(2026, 7, 10), date(2026, 7, 20)


def term(grid: str, first: date | None = None, last: date | None = None) -> Appointment:
    return Appointment(roles=(Role.GRID_WORKER,), community="c01", grid=grid, first_day=first, last_day=last)


def a_worker(name: str, *terms: Appointment) -> Account:
    return Account(account_id=uuid4(), display_name=name, roles=(Role.GRID_WORKER,), appointments=terms)


def test_whoever_has_a_grid_of_their_own_stands_in_for_a_colleague_who_is_away() -> None:
    colleague = a_worker("李秀英", term(OTHER), term(OWN, FIRST, LAST))
    charged = group_workers_by_grid([colleague, a_worker("张三", term(OWN))], TODAY)
    own, absent = charged[OWN]
    assert (own.name, own.stands_in) == ("张三", False)
    assert (absent.name, absent.first_day, absent.last_day, absent.stands_in) == ("李秀英", FIRST, LAST, True)
    assert [each.stands_in for each in charged[OTHER]] == [False]


def test_whoever_moves_to_another_grid_stands_in_for_nobody() -> None:
    moving = a_worker("李秀英", term(OTHER, None, date(2026, 7, 9)), term(OWN, FIRST))
    assert [each.stands_in for each in group_workers_by_grid([moving], TODAY)[OWN]] == [False]


def test_a_grid_that_somebody_has_left_has_nobody() -> None:
    assert group_workers_by_grid([a_worker("张三", term(OWN, None, date(2026, 6, 30)))], TODAY) == {}


def test_an_account_without_appointments_has_its_grid_for_good() -> None:
    account = Account(
        account_id=uuid4(), display_name="网格员", roles=(Role.GRID_WORKER,), community="c01", grid=OWN
    )
    (charge,) = group_workers_by_grid([account], TODAY)[OWN]
    assert (charge.first_day, charge.last_day, charge.stands_in) == (None, None, False)
