"""Finds the unfilled posts that would keep a report from being handled. Pure."""

from collections.abc import Iterable, Mapping, Sequence
from datetime import date

from contracts.registry.views.setup import Vacancy
from contracts.vocabulary import Name, Role
from services.registry.accounts.account import Account
from services.registry.accounts.staff import list_appointments

_OF_DISTRICT = (Role.DISPATCHER, Role.ARCHIVIST)
_PLACE_OF = {Role.GRID_WORKER: "grid", Role.CLERK: "community", Role.DEPARTMENT: "department"}


def find_vacancies(
    accounts: Iterable[Account], needed: Mapping[Role, Mapping[str, Name]], today: date
) -> tuple[Vacancy, ...]:
    """Return the posts that nobody holds today. `needed` lists, for each role, the places that need it."""
    held = {
        (role, getattr(term, _PLACE_OF[role]) if role in _PLACE_OF else None)
        for account in accounts
        for term in list_appointments(account)
        if term.counts_on(today)
        for role in term.roles
    }
    lacking = {
        role: tuple(name for code, name in places.items() if (role, code) not in held)
        for role, places in needed.items()
    }
    return (
        *(Vacancy(role=role) for role in _OF_DISTRICT if (role, None) not in held),
        *(Vacancy(role=role, places=places) for role, places in lacking.items() if places),
    )


def has_centre(vacant: Sequence[Vacancy]) -> bool:
    """Return whether the district centre has its dispatcher and its archivist."""
    return all(each.role not in _OF_DISTRICT for each in vacant)
