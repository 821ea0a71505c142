"""Invented calls from which departments can be learned."""

from itertools import islice, product

_MATTERS = {"CGJ": "路灯不亮", "ZJJ": "屋顶漏雨", "GSS": "自来水停了"}


def calls(count):
    """Return up to 360 different texts, each with its department."""
    every = product("甲乙丙丁戊己庚辛壬癸", "子丑寅卯辰巳午未申酉戌亥", _MATTERS)
    return [(f"{one}{other}巷的{_MATTERS[lead]}", lead) for one, other, lead in islice(every, count)]
