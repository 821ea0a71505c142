"""The kinds of list queries that are measured, each with its user and filters."""

from collections.abc import Callable
from datetime import UTC, datetime, timedelta
from random import Random
from typing import Any, NamedTuple
from uuid import UUID

from chassis.principal import Principal
from contracts.intake.views.cases import PageOrder
from contracts.vocabulary import Role
from services.intake.case.lists.filters import CURSORS, Cursor
from services.registry.demo import derive_account_id

COMMON = ("路灯", "垃圾", "小区", "居民")
SOMETIMES = ("井盖", "暖气", "漏水", "电梯", "遗产", "赛鱼路")
RARE = ("传销", "老虎机", "深基坑", "货梯", "煤气表", "琥珀", "翡翠超市", "鲸鱼")
_WORDS = (*COMMON, *SOMETIMES, *RARE)
_OPEN = ("reported", "classified", "in_progress", "suspended", "answered", "checked")
_LATE = ("archived", "refused", "merged")
_CATEGORIES = ("0101", "0202", "0503", "0304", "0505")
_COMMUNITIES = ("c01", "c02", "c11", "c24")
_LONG = ("健身器材螺丝脱落", "路灯坏了", "路灯 不亮 小学西墙外", "电梯困人", "LED路灯", "暖气不热 老人")
_ADDRESSES = ("赛鱼路15号", "平坦街", "桥头大街 301室", "松园路 路灯")


class User(NamedTuple):
    """A user of the demo district: login, role and scope."""

    login: str
    role: Role
    scope: dict[str, str]

    @property
    def principal(self) -> Principal:
        """The principal that the gateway sends for this user."""
        return Principal(
            subject=str(derive_account_id(self.login)), roles=frozenset({str(self.role)}), scope=self.scope
        )


DISPATCHER = User("dispatcher", Role.DISPATCHER, {})
INSPECTOR = User("inspector", Role.INSPECTOR, {})
CLERK = User("clerk-c01", Role.CLERK, {"community": "c01"})
WORKER = User("worker-c02-g03", Role.GRID_WORKER, {"community": "c02", "grid": "c02-g03"})
RESIDENT = User("resident", Role.RESIDENT, {})
HOTLINE = User("hotline", Role.HOTLINE, {})
OFFICER = User("officer-cgj", Role.DEPARTMENT, {"department": "CGJ"})
USERS = (DISPATCHER, INSPECTOR, CLERK, WORKER, RESIDENT, HOTLINE, OFFICER)


class Kind(NamedTuple):
    """A kind of list query: its name, its user, and `filters`, a function that returns random filters."""

    name: str
    user: User
    filters: Callable[[Random], dict[str, Any]]


def _make_random_filters(**choices: tuple[str, ...] | str) -> Callable[[Random], dict[str, Any]]:
    """Return a function that makes filters: a string is used as it is, and a tuple gives a random item."""
    return lambda random: {
        name: chosen if isinstance(chosen, str) else random.choice(chosen) for name, chosen in choices.items()
    }


def _make_deep_page_filters(**choices: tuple[str, ...] | str) -> Callable[[Random], dict[str, Any]]:
    """Return a function that makes filters for a page starting at a random day of the last five years."""

    def filters(random: Random) -> dict[str, Any]:
        at = datetime.now(UTC) - timedelta(days=365 * 5) * random.random()
        cursor = Cursor(at, UUID(int=random.getrandbits(128), version=4), PageOrder.NEWEST)
        return _make_random_filters(**choices)(random) | {"cursor": CURSORS.encode(cursor)}

    return filters


KINDS = (
    Kind("list: district", DISPATCHER, _make_random_filters()),
    Kind("list: community", CLERK, _make_random_filters()),
    Kind("list: grid", WORKER, _make_random_filters()),
    Kind("list: own", RESIDENT, _make_random_filters()),
    Kind("list: hotline", HOTLINE, _make_random_filters()),
    Kind("list: department", OFFICER, _make_random_filters()),
    Kind("list: deep page, district", DISPATCHER, _make_deep_page_filters()),
    Kind("list: deep page, community", CLERK, _make_deep_page_filters()),
    Kind("filters: open state, oldest first", DISPATCHER, _make_random_filters(state=_OPEN, order="oldest")),
    Kind("filters: open state, community", CLERK, _make_random_filters(state=_OPEN, order="oldest")),
    Kind("filters: open state, grid", WORKER, _make_random_filters(state=_OPEN)),
    Kind("filters: open state, department", OFFICER, _make_random_filters(state=_OPEN)),
    Kind("filters: late state", INSPECTOR, _make_random_filters(state=_LATE)),
    Kind("filters: category", DISPATCHER, _make_random_filters(category=_CATEGORIES)),
    Kind(
        "filters: category, community",
        DISPATCHER,
        _make_random_filters(category=_CATEGORIES, community=_COMMUNITIES),
    ),
    Kind(
        "filters: category, state, lead",
        INSPECTOR,
        _make_random_filters(category=_CATEGORIES, state=_OPEN, lead="CGJ"),
    ),
    Kind("filters: category, deep page", CLERK, _make_deep_page_filters(category=_CATEGORIES)),
    Kind("word: common, district", DISPATCHER, _make_random_filters(q=COMMON)),
    Kind("word: common, district, no addresses", INSPECTOR, _make_random_filters(q=COMMON)),
    Kind("word: sometimes, district", DISPATCHER, _make_random_filters(q=SOMETIMES)),
    Kind("word: rare, district", DISPATCHER, _make_random_filters(q=RARE)),
    Kind("word: rare, district, no addresses", INSPECTOR, _make_random_filters(q=RARE)),
    Kind("word: any, community", CLERK, _make_random_filters(q=_WORDS)),
    Kind("word: any, grid", WORKER, _make_random_filters(q=_WORDS)),
    Kind("word: any, own", RESIDENT, _make_random_filters(q=_WORDS)),
    Kind("word: any, hotline", HOTLINE, _make_random_filters(q=_WORDS)),
    Kind("word: any, department", OFFICER, _make_random_filters(q=_WORDS)),
    Kind("word: deep page, district", DISPATCHER, _make_deep_page_filters(q=_WORDS)),
    Kind("word: deep page, community", CLERK, _make_deep_page_filters(q=_WORDS)),
    Kind("word: oldest first", INSPECTOR, _make_random_filters(q=_WORDS, order="oldest")),
    Kind("word: open state", DISPATCHER, _make_random_filters(q=_WORDS, state=_OPEN)),
    Kind("word: open state, community", CLERK, _make_random_filters(q=_WORDS, state=_OPEN)),
    Kind("word: late state", INSPECTOR, _make_random_filters(q=_WORDS, state=_LATE)),
    Kind("word: category", DISPATCHER, _make_random_filters(q=_WORDS, category=_CATEGORIES)),
    Kind(
        "word: category, community, state",
        INSPECTOR,
        _make_random_filters(q=_WORDS, category=_CATEGORIES, community=_COMMUNITIES, state="archived"),
    ),
    Kind("several words, longer words", DISPATCHER, _make_random_filters(q=_LONG)),
    Kind("address, known to the caller", DISPATCHER, _make_random_filters(q=_ADDRESSES)),
    Kind("address, not known to the caller", INSPECTOR, _make_random_filters(q=_ADDRESSES)),
    Kind("number: its end", DISPATCHER, _make_random_filters(q=("000031", "000007", "00012", "031"))),
    Kind("number: its day", CLERK, _make_random_filters(q=("20260302", "20250818", "202411"))),
)
