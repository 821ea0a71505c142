"""The columns of a district's sheet of categories. Pure."""

from collections.abc import Container, Sequence
from itertools import product

from chassis.tables.heading import Layout
from chassis.tables.matching import Match

_NAME = ("", "名称", "_NAME")
_NUMBER = ("编号", "编码", "代码", "ID", "号", "_CODE")


def _rank(word: str) -> list[str]:
    return [f"{word}级", *(f"{word}级{each}" for each in ("分类", "类别", "类型", "事项", "目录", "类目"))]


def _size(word: str) -> list[str]:
    return [f"{each}{word}类" for each in ("", "事件", "事项", "问题", "案件", "部件", "诉求")]


# From the top down. A sheet has two or three of them.
_LEVELS = {
    "area": ["事件类型", "事项类型", "问题类型", "案件类型", "诉求类型", "事件类别", "领域", "EVENT_TYPE"],
    "major": [*_size("大"), *_rank("一"), "主类", "MAIN_TYPE"],
    "middle": [*_size("中"), *_rank("二")],
    "minor": [*_size("小"), *_rank("三"), "子类", "细类", "SUB_TYPE", "事项"],
}
LEVELS = tuple(_LEVELS)


def _join(stems: Sequence[str], endings: Sequence[str]) -> list[str]:
    return ["".join(each) for each in product(stems, endings)]


class _LevelsLayout(Layout):
    """A layout in which a row with any level is data, so that 社区服务 alone in a row is no footnote."""

    def list_missing(self, names: Container[str | None]) -> list[str]:
        return [] if any(each in names for each in LEVELS) else super().list_missing(names)


_LEADS = _join(("责任", "主办", "处置", "承办", "牵头", "办理", "主责"), ("单位", "部门"))
LAYOUT = _LevelsLayout(
    {
        **{
            name: headings
            for level, stems in _LEVELS.items()
            for name, headings in ((level, _join(stems, _NAME)), (f"{level}_number", _join(stems, _NUMBER)))
        },
        "number": _join(("", "类别", "分类"), ("编号", "编码", "代码")),
        "lead": _join((*_LEADS, "DISPOSE_UNIT"), _NAME),
        "lead_number": _join((*_LEADS, "DISPOSE_UNIT", "单位", "部门"), _NUMBER),
        "kind": ("类型", "性质", "事部件类型"),
        "urgency": ("紧急程度",),
        "handling": ("办理方式",),
        "limit": _join(("", "办理", "处置", "办结", "处理", "结案"), ("时限", "期限")),
    },
    needed=("major",),
    one_of=("minor", "middle"),
    stand_ins={"名称": "minor", "类别名称": "minor"},
    exclusive=True,
)


def is_category_sheet(match: Match) -> bool:
    """Return whether a file has columns for two levels, or one for groups and none for our codes."""
    levels = match.names.intersection(LEVELS)
    return len(levels - {"area"}) > 1 or ("number" not in match.names and bool(levels - {"minor"}))
