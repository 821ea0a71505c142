"""Makes a readable login from a name. Pure."""

import re
from collections.abc import Container
from itertools import chain, count

from chassis.pinyin import to_pinyin
from services.registry.accounts.account import is_login

# Characters that are read otherwise as a surname; ü is typed as v.
_SURNAMES = dict(
    zip(
        "曾单仇解区查朴乐翟覃盖缪种吕",
        (
            "zeng",
            "shan",
            "qiu",
            "xie",
            "ou",
            "zha",
            "piao",
            "yue",
            "zhai",
            "qin",
            "ge",
            "miao",
            "chong",
            "lv",
        ),
        strict=True,
    )
)
_MAX_LENGTH = 40


def make_login(name: str, taken: Container[str]) -> str:
    """Make an unused login from the pinyin of a name: `zhangsan`, else `zhangsan2`."""
    spelt = to_pinyin(_SURNAMES.get(name[:1], name[:1]) + name[1:])
    stem = re.sub(r"[^a-z0-9]", "", spelt)[:_MAX_LENGTH] or "user"
    logins = chain([stem], (f"{stem}{number}" for number in count(2)))
    return next(each for each in logins if is_login(each) and each not in taken)
