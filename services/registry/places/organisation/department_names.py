"""Recognises a department by the spellings of its name that people use. Pure."""

import re
from collections.abc import Collection

from chassis.folding import fold_text
from chassis.tables.cells import compact
from chassis.tables.own_numbers import normalise_own_number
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
    "政法委员会": "政法委",
    "住房和建设局": "住房和城乡建设局",
    "住房城乡建设局": "住房和城乡建设局",
    "人力资源局": "人力资源和社会保障局",
    "卫生和计划生育局": "卫生健康局",
    "卫生健康委员会": "卫生健康局",
    "卫健委": "卫生健康局",
    "安全生产监督管理局": "应急管理局",
    "城市管理和综合执法局": "城市管理局",
    "环境保护局": "生态环境局",
    "消防大队": "消防救援大队",
    "供电局": "供电公司",
    "自来水公司": "供水公司",
}
# A second nameplate, as in 财政局(国资办). A bracket that names a place or a number tells units apart.
_NAMEPLATE = re.compile(r"(?<=[局部委])\((?![^)]*(街道|办事处|镇|乡|社区))[^)]*[局办委]\)$")


def find_department(text: str, departments: Collection[Department]) -> Department | None:
    """Return the department of this name, number or code, also as `区城管局` or under a former name."""
    plain = compact(text)
    short = _OF_THE_DISTRICT.sub("", plain)
    names = {compact(each.name_zh).removeprefix("区"): each for each in departments}
    names |= {key: each for each in departments for key in (compact(each.name_zh), each.code)}
    tried = (plain, plain.upper(), short, _SHORT_NAMES.get(short, short))
    number = normalise_own_number(text)
    key = make_name_key(text)
    if numbered := [each for each in departments if each.number == number]:
        return numbered[0]
    if named := [names[each] for each in tried if each in names]:
        return named[0]
    earlier = [
        each for each in departments if key in map(make_name_key, (each.name_zh, *list_former_names(each)))
    ]
    return earlier[0] if len(earlier) == 1 else None


def list_former_names(department: Department) -> list[str]:
    """Return the names that a department has had, and the other spellings of its name in a list of units."""
    return [each.strip() for each in department.former.split(",") if each.strip()]


def make_name_key(name: str, district: str = "") -> str:
    """Return a key that is the same for a bureau's usual names: `公安局` for `河东公安分局` in 河东区."""
    own = re.escape(re.sub(r"(?<=..)[区县]$", "", district))
    short = re.sub(rf"^({own})?([区县]委?)?(?=...)", "", _NAMEPLATE.sub("", compact(name)))
    short = short.replace("分局", "局")
    return _SHORT_NAMES.get(short, short)


def find_similar_department(name: str, departments: Collection[Department]) -> Department | None:
    """Return a department whose name is a longer or shorter form of this name, or None."""
    return next(
        (each for each in departments if _normalise_name(each.name_zh) == _normalise_name(name)), None
    )


def _normalise_name(name: str) -> str:
    plain = fold_text(compact(name))
    short = (_OF_THE_DISTRICT.sub("", plain) or plain).replace("分局", "局")
    return _SHORT_NAMES.get(short, short)
