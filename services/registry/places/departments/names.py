"""Recognises a department by the spellings of its name that people use. Pure."""

import re
from collections.abc import Collection

from chassis.tables.cells import compact
from services.registry.places.organisation.department import Department

_OF_THE_DISTRICT = re.compile(r"^.{0,6}?[区县]")
_SHORT_NAMES = {
    "城管局": "城市管理局",
    "住建局": "住房和城乡建设局",
    "人社局": "人力资源和社会保障局",
    "卫健局": "卫生健康局",
    "应急局": "应急管理局",
    "市场监管局": "市场监督管理局",
    "市监局": "市场监督管理局",
    "医保局": "医疗保障局",
    "交通局": "交通运输局",
    "残联": "残疾人联合会",
}


def find_department(text: str, departments: Collection[Department]) -> Department | None:
    """Return the department of this name or code, also as `区城管局`."""
    plain = compact(text)
    short = _OF_THE_DISTRICT.sub("", plain)
    names = {compact(each.name_zh).removeprefix("区"): each for each in departments}
    names |= {key: each for each in departments for key in (compact(each.name_zh), each.code)}
    tried = (plain, plain.upper(), short, _SHORT_NAMES.get(short, short))
    return next((names[each] for each in tried if each in names), None)


def find_similar_department(name: str, departments: Collection[Department]) -> Department | None:
    """Return a department whose name is a longer or shorter form of this name, or None."""
    return next(
        (each for each in departments if _normalise_name(each.name_zh) == _normalise_name(name)), None
    )


def _normalise_name(name: str) -> str:
    plain = compact(name)
    short = (_OF_THE_DISTRICT.sub("", plain) or plain).replace("分局", "局")
    return _SHORT_NAMES.get(short, short)
