"""The accounts of a demo cell, all with the same password: one per role, one grid worker per grid. Pure.

A community has three clerks: two enter each paper ballot, and the third resolves a difference.
"""

from collections.abc import Iterable, Iterator
from typing import NamedTuple

from contracts.registry.events import Tier
from contracts.vocabulary import Role
from services.registry.accounts.account import Account
from services.registry.demo import OPERATOR, RESIDENT, SETTLED, derive_account_id
from services.registry.places.organisation.department import Department
from services.registry.places.organisation.place import Place


class DemoAccount(NamedTuple):
    """An account and its login."""

    login: str
    account: Account


def iter_demo_accounts(places: Iterable[Place], departments: Iterable[Department]) -> Iterator[DemoAccount]:
    """Yield the demo accounts for these places and departments."""
    yield from _iter_district_accounts()
    for place in places:
        if place.tier is Tier.COMMUNITY:
            for login, number in (("clerk", ""), ("clerk2", "二"), ("clerk3", "三")):
                name = f"{place.name_zh}服务中心{number}"
                yield make_demo_account(f"{login}-{place.code}", name, Role.CLERK, community=place.code)
            yield make_demo_account(
                f"committee-{place.code}", f"{place.name_zh}居委会", Role.COMMITTEE, community=place.code
            )
        elif place.tier is Tier.GRID:
            yield make_demo_account(
                f"worker-{place.code}",
                f"{place.name_zh}网格员",
                Role.GRID_WORKER,
                community=place.parent,
                grid=place.code,
            )
    for department in departments:
        yield make_demo_account(
            f"officer-{department.code.lower()}",
            f"{department.name_zh}经办人",
            Role.DEPARTMENT,
            department=department.code,
        )


def _iter_district_accounts() -> Iterator[DemoAccount]:
    yield make_demo_account(RESIDENT, "居民", Role.RESIDENT, community=SETTLED)
    yield make_demo_account("hotline", "热线", Role.HOTLINE)
    yield make_demo_account("dispatcher", "区指导中心调度员", Role.DISPATCHER)
    yield make_demo_account("archivist", "档案员", Role.ARCHIVIST)
    yield make_demo_account("inspector", "督查员", Role.INSPECTOR)
    yield make_demo_account(OPERATOR, "运维", Role.OPERATOR)


def make_demo_account(
    login: str,
    name: str,
    *roles: Role,
    community: str | None = None,
    grid: str | None = None,
    department: str | None = None,
) -> DemoAccount:
    """Return an account whose id is derived from its login."""
    account = Account(
        account_id=derive_account_id(login),
        display_name=name,
        roles=roles,
        community=community,
        grid=grid,
        department=department,
    )
    return DemoAccount(login, account)
