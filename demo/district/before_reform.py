"""A demo's district before the article's reform: a street office and seven communities. Pure.

The article gives the totals alone. Names, boundaries and the staff of each unit are invented to fit them.
"""

from collections.abc import Iterable, Iterator
from datetime import date

from msgspec.structs import replace

from contracts.registry.events import Tier
from contracts.vocabulary import Role
from demo.district.accounts import DemoAccount, make_demo_account
from services.registry.places.organisation.place import Place

SINCE = date(2012, 1, 1)
NEW = ("c01", "c02", "c03", "c04", "c05")
OFFICE = "s01"
# The names of each old community, how many of the 50 grids it has in their order, and its heir.
OLD = {
    "o01": ("桥东", "Qiaodong", 8, "c01"),
    "o02": ("四矿口", "Sikuangkou", 7, "c02"),
    "o03": ("南沟", "Nangou", 7, "c02"),
    "o04": ("和平", "Heping", 7, "c03"),
    "o05": ("向阳", "Xiangyang", 7, "c04"),
    "o06": ("北坡", "Beipo", 7, "c04"),
    "o07": ("松林", "Songlin", 7, "c05"),
}
STAFF_OF_EACH = 11
LEADERS = tuple(f"leader{number}-{OFFICE}" for number in range(1, 6))
OFFICE_STAFF = tuple(f"staff{number}-{OFFICE}" for number in range(1, 24))


def list_old_places(today: list[Place]) -> list[Place]:
    """Return the places before the reform, derived from the current ones."""
    district = next(each.code for each in today if each.tier is Tier.DISTRICT)
    units = [(code, f"{zh}社区(虚构)", f"{en} community (fictional)") for code, (zh, en, *_) in OLD.items()]
    old = [
        Place(
            code=code,
            tier=Tier.STREET if code == OFFICE else Tier.COMMUNITY,
            parent=district if code == OFFICE else OFFICE,
            name_zh=zh,
            name_en=en,
            fictional=code != OFFICE,
            valid_from=SINCE,
        )
        for code, zh, en in ((OFFICE, "桥头街道办事处", "Qiaotou street office"), *units)
    ]
    parents = _map_grids_to_old_communities(today)
    kept = (each for each in today if each.code not in NEW)
    return [
        *(replace(each, valid_from=SINCE, parent=parents.get(each.code, each.parent)) for each in kept),
        *old,
    ]


def iter_old_accounts(usual: Iterable[DemoAccount], today: list[Place]) -> Iterator[DemoAccount]:
    """Yield the usual accounts at their old posts, with the chairs and the staff of the street office."""
    parents = _map_grids_to_old_communities(today)
    posts = (code for code, (_, _, grids, _) in OLD.items() for _ in range(STAFF_OF_EACH - grids - 1))
    for login, account in usual:
        if account.grid is not None:
            community = parents.get(account.grid, account.community)
        elif account.community in NEW:
            community = "o02" if Role.RESIDENT in account.roles else next(posts)
        else:
            community = account.community
        yield DemoAccount(login, replace(account, community=community))
    for code, (zh, *_) in OLD.items():
        yield make_demo_account(f"chair-{code}", f"{zh}社区主任", Role.COMMITTEE, Role.CLERK, community=code)
    for title, logins in (("街道领导", LEADERS), ("街道工作人员", OFFICE_STAFF)):
        for number, login in enumerate(logins, start=1):
            yield make_demo_account(login, f"{title}{number}", Role.CLERK, community=OFFICE)


def _map_grids_to_old_communities(today: list[Place]) -> dict[str, str]:
    grids = sorted(each.code for each in today if each.tier is Tier.GRID and each.parent in NEW)
    return dict(zip(grids, (code for code, (_, _, many, _) in OLD.items() for _ in range(many)), strict=True))
