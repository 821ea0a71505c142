"""Finds the departments that a list of units leaves without a counterpart, and proposes one. Pure."""

import re
from collections.abc import Collection, Iterable, Mapping

from contracts.categories import DANGERS
from contracts.registry.views.units import UnitRow, UnitVerdict, UnlistedDepartment
from services.registry.places.organisation.category import Category
from services.registry.places.organisation.department import Department

# What the names of the built-in departments have in common from district to district.
_WORDS = {
    "DDC": "指挥中心|指导中心|网格管理|城运中心|城市运行|治理中心",
    "ZZB": "组织部",
    "ZFW": "政法",
    "XFJ": "信访",
    "SFJ": "司法",
    "YJJ": "应急|安全生产|安监",
    "MZJ": "民政",
    "WJJ": "卫生|卫健|卫计",
    "RSJ": "人力|人社|劳动",
    "CGJ": "城市管理|城管|行政执法",
    "GAF": "公安",
    "ZJJ": "住房|住建|城乡建设|建设局",
    "SCJ": "市场.*监|工商(?!联|业)|质量.*监",
    "JYJ": "教育|教体",
    "ZRZ": "自然资源|国土|规划|规土|规自",
    "STJ": "生态|环境(?!卫生)|环保",
    "XFD": "消防(?!安全)",
    "JTJ": "交通|运输",
    "WTJ": "文化|文体|文旅|旅游|体育",
    "TYJ": "退役",
    "YBJ": "医疗保障|医保",
    "CZJ": "财政",
    "XSJ": "审批|政务服务",
    "CLH": "残疾人|残联",
    "GSS": "供水|自来水|水务.*(?:公司|集团)",
    "GDS": "供电|电力|电网",
    "GRS": "供热|热力|供暖",
    "RQS": "燃气|天然气|煤气",
}
_OF_A_STREET = re.compile(r"街道|办事处|镇")


def list_unlisted_departments(
    departments: Iterable[Department],
    categories: Collection[Category],
    rows: Iterable[UnitRow],
    chosen: Mapping[str, int | None],
) -> tuple[UnlistedDepartment, ...]:
    """Return those of the unmatched `departments` that lead something or were chosen, rescuers first."""
    new = [each for each in rows if each.verdict is UnitVerdict.NEW and not each.supervisor]
    found = []
    for department in departments:
        code = department.code
        led = [each for each in categories if each.department == code]
        if code in chosen or (new and led and not department.number):
            found.append(
                UnlistedDepartment(
                    code=code,
                    name_zh=department.name_zh,
                    categories=len(led),
                    dangers=tuple(each for each in DANGERS if any(one.traits.serves(each) for one in led)),
                    chosen=chosen.get(code),
                    likely=None if code in chosen else _find_likely_row(department, new),
                )
            )
    return tuple(sorted(found, key=lambda each: (not each.dangers, -each.categories, each.code)))


def _find_likely_row(department: Department, new: Iterable[UnitRow]) -> int | None:
    """Prefer a body of the same rank, such as a 局 for a 局, and then the name with most of the words."""
    if (words := _WORDS.get(department.code)) is None:
        return None
    ranked = [
        (not name.endswith(department.name_zh[-1]), -len(hits), len(name), each.rows[0])
        for each in new
        # A unit that serves one street cannot take the work of the whole district.
        if not any(map(_OF_A_STREET.search, each.written))
        for name in each.written
        if (hits := re.findall(words, name))
    ]
    return min(ranked)[-1] if ranked else None
