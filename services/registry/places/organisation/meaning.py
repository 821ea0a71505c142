"""Tells a category that is renamed from a code that gets another meaning. Pure."""

import re

from services.registry.places.organisation.category import Category

# Words that many names have, and that so say nothing about the matter.
_GENERAL = re.compile(
    r"其他|其它|问题|服务|管理|公共|投诉|举报|纠纷|故障|设施|事项|隐患|咨询|[与和及或类\W_]"
)


def is_same_matter(old: Category, new: Category) -> bool:
    """Guess whether a new definition of a category only renames the old one.

    One name must contain the other. If kind, department and urgency stay, a shared word is enough.
    """
    if old.is_group != new.is_group:
        return False
    is_same_task = (old.kind, old.department, old.urgency) == (new.kind, new.department, new.urgency)
    if old.name_zh == new.name_zh:
        return True
    shorter, longer = sorted((_GENERAL.sub("", each.name_zh) for each in (old, new)), key=len)
    words = [shorter[start : start + 2] for start in range(len(shorter) - 1)]
    if not words:
        return False
    shares_word = any(each in longer for each in words)
    return shorter in longer or (is_same_task and shares_word)


def has_new_meaning(old: object, new: object) -> bool:
    """Return whether both are categories, and `new` gives the code another meaning."""
    return isinstance(old, Category) and isinstance(new, Category) and new.traits.meaning > old.traits.meaning
