"""Makes a readable login from a name. Pure."""

import re
from collections.abc import Container
from itertools import chain, count

from services.registry.accounts.account import is_login
from services.registry.pinyin import pinyin_of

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
_LONGEST = 40


def login_for(name: str, taken: Container[str]) -> str:
    """Return the pinyin of a name as a login that is free: `zhangsan`, else `zhangsan2`."""
    spelt = pinyin_of(_SURNAMES.get(name[:1], name[:1]) + name[1:])
    stem = re.sub(r"[^a-z0-9]", "", spelt)[:_LONGEST] or "user"
    logins = chain([stem], (f"{stem}{number}" for number in count(2)))
    return next(each for each in logins if is_login(each) and each not in taken)
