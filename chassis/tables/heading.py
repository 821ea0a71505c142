"""Finds a table's heading, which may follow titles and notes and may span two rows. Pure."""

import re
from collections.abc import Container, Iterator, Mapping, Sequence
from copy import copy
from typing import NamedTuple

from chassis.tables.cells import Row, compact
from chassis.tables.errors import InvalidFile

_FIRST_ROWS = 40
# What stands beside a heading: (必填), ［元］, *, and a colon at its end.
_REMARKS = re.compile(r"\([^)]*\)|\[[^]]*\]|【[^】]*】|[*:]+")
# Headings that tables of many kinds have, and what only a filled-in row has.
_USUAL = re.compile(
    r".{0,6}(姓名|名称|序号|编号|编码|代码|号码|证号|电话|地址|住址|日期|人数|户数|面积|关系|备注)"
    r"|(所属|所在)?(街道|社区|网格|小区|楼栋|楼号|单元|门牌|房号|部门|单位)|性别|民族|年龄|岗位|职务|手机号?|邮箱|登录名"
    r"|片区|责任区|辖区|居委会|村居|负责人|联系人|网格[员长]|户主|.{0,4}(范围|类别|类型|状态|方式|面貌|程度)"
)
_FILLED_IN = re.compile(r"\d{3}|[:@].")
_MAX_NAMED = 12


class Layout:
    """The columns of a kind of table, each with its accepted headings, the preferred heading first.

    `needed` lists the mandatory columns. A name in `alternatives` may match several columns of a file; the
    first non-empty cell is used. A file with a hidden row is refused, unless `reports_hidden` says that
    the reader of its lines reports such a row itself.

    A file needs at least one of the columns in `one_of`. A heading that is a key of `stand_ins` is read as
    the column that the key maps to, if the file lacks that column and any other that can replace it.

    `identifying` columns hold numbers or dates; there a text such as 0 or 未办理 counts as empty.

    `extras` are treated like `alternatives`, except that a row that fills only `extras` yields no line, and
    that their heading may also name a group of columns. `notes` are fields that the user can choose for a
    column, but that do not appear among a line's cells. An `exclusive` layout reads each name from its most
    preferred heading only.
    """

    def __init__(
        self,
        columns: Mapping[str, Sequence[str]],
        *,
        needed: Sequence[str],
        alternatives: Sequence[str] = (),
        reports_hidden: bool = False,
        one_of: Sequence[str] = (),
        extras: Sequence[str] = (),
        stand_ins: Mapping[str, str] | None = None,
        notes: Sequence[str] = (),
        exclusive: bool = False,
        identifying: Sequence[str] = (),
    ) -> None:
        self.identifying = frozenset(identifying)
        self.fields, self.exclusive = (*columns, *notes), exclusive
        self.one_of, self.stand_ins = tuple(one_of), stand_ins or {}
        self.reports_hidden = reports_hidden
        self.columns, self.needed, self.alternatives = columns, tuple(needed), frozenset(alternatives)
        self.extras = frozenset(extras)
        self.alternatives |= self.extras
        self.names = {
            _normalise(heading): name
            for name, headings in columns.items()
            for heading in (name, name.replace("_", " "), *headings)
        }
        self._order = {heading: order for order, heading in enumerate(self.names)}

    def with_headings(self, headings: Mapping[str, str]) -> Layout:
        """Return a layout that also accepts these headings, given by column name."""
        wider = copy(self)
        added = {_normalise(text): name for name, text in headings.items() if text and name in self.columns}
        wider.names = self.names | added
        return wider

    def find_column(self, heading: str) -> str | None:
        """Return the column name for a heading, or None."""
        text = _normalise(heading)
        return self.names.get(text) or self.names.get(_REMARKS.sub("", text))

    def knows(self, heading: str) -> bool:
        """Return whether a text is one of the accepted headings."""
        return len(heading) <= _MAX_HEADING_CHARS and self.find_column(heading) is not None

    def rank_heading(self, heading: str) -> int:
        """Return a heading's rank in the order of preference."""
        text = _normalise(heading)
        return self._order.get(text, self._order.get(_REMARKS.sub("", text), len(self._order)))

    def list_missing(self, names: Container[str | None]) -> list[str]:
        """Return the preferred headings of the needed columns that are not among `names`."""
        found = [self.get_heading(name) for name in self.needed if name not in names]
        if self.one_of and not any(name in names for name in self.one_of):
            found.append("/".join(map(self.get_heading, self.one_of)))
        return found

    def get_heading(self, name: str) -> str:
        """Return the preferred heading of a column."""
        return next(iter(self.columns[name]), name)


class Column(NamedTuple):
    """A column of a file: its heading, and the name under which it is read; None if it is ignored."""

    position: int
    heading: str
    name: str | None


class Heading(NamedTuple):
    """The columns, and the index of the first row below the heading."""

    columns: tuple[Column, ...]
    below: int


_MAX_HEADING_CHARS = 60


def find(rows: Sequence[Row], layout: Layout) -> Heading | None:
    """Return the heading with the most known columns among the first rows, or None if no row has any."""
    found = [each for each in _iter_candidates(rows, layout) if _list_column_names(each)]
    # Of equal ones the first: what looks the same further below is the heading of another page.
    return max(found, key=lambda each: len(_list_column_names(each)), default=None)


def guess(rows: Sequence[Row]) -> Heading:
    """Return the first of the widest rows at the top, for a table whose headings are unknown."""
    filled = [sum(bool(cell.text) for cell in row.cells) for row in rows[:_FIRST_ROWS]]
    at = filled.index(max(filled))
    cells = enumerate(rows[at].cells)
    return Heading(
        tuple(Column(index, cell.text[:_MAX_HEADING_CHARS], None) for index, cell in cells if cell.text),
        at + 1,
    )


def check(heading: Heading | None, layout: Layout, rows: Sequence[Row]) -> Heading:
    """Check that all needed columns are there. Raises: InvalidFile, with the headings that `rows` have."""
    names = set() if heading is None else _list_column_names(heading)
    missing = layout.list_missing(names)
    if heading is None or missing:
        found = _quote_headings(rows, layout)
        raise InvalidFile(
            "column_missing", columns="、".join(missing), **({"headings": found} if found else {})
        )
    return heading


def _quote_headings(rows: Sequence[Row], layout: Layout) -> str:
    """Return the headings of a table of any kind, or nothing if no row is clearly a heading.

    A refusal is stored, so it must not quote a row about a person.
    """
    for row in rows[:_FIRST_ROWS]:
        texts = [compact(cell.text) for cell in row.cells if cell.text]
        usual = [each for each in texts if layout.knows(each) or _USUAL.fullmatch(each)]
        if 2 * len(usual) > len(texts) > 1 and not any(map(_FILLED_IN.search, texts)):
            more = "…" if len(texts) > _MAX_NAMED else ""
            return "、".join(each[:_MAX_HEADING_CHARS] for each in texts[:_MAX_NAMED]) + more
    return ""


def _list_column_names(heading: Heading) -> set[str]:
    return {column.name for column in heading.columns if column.name is not None}


def _iter_candidates(rows: Sequence[Row], layout: Layout) -> Iterator[Heading]:
    """Yield each of the first rows as a possible heading, alone and merged with the next row."""
    for index, row in enumerate(rows[:_FIRST_ROWS]):
        single = [cell.text for cell in row.cells]
        candidates = [_build_heading(single, layout, below=index + 1)]
        if index + 1 < len(rows):
            double = _merge_two_rows(single, [cell.text for cell in rows[index + 1].cells], layout)
            if double is not None:
                candidates.append(_build_heading(double, layout, below=index + 2))
        # The columns of a group are preferred to the group's own heading.
        has_group = (_list_column_names(candidates[-1]) - _list_column_names(candidates[0])) & layout.extras
        yield from candidates[::-1] if has_group else candidates


def _build_heading(texts: Sequence[str], layout: Layout, *, below: int) -> Heading:
    columns = [Column(position, text, None) for position, text in enumerate(texts) if text]
    return Heading(name_columns(columns, layout), below)


def name_columns(columns: Sequence[Column], layout: Layout) -> tuple[Column, ...]:
    """Return the columns with the names that a layout gives their headings."""
    columns = [
        each._replace(
            name=layout.find_column(each.heading) if len(each.heading) <= _MAX_HEADING_CHARS else None
        )
        for each in columns
    ]
    present = {each.name for each in columns}
    if not present.isdisjoint(layout.one_of):
        present.update(layout.one_of)
    wanted = {heading: name for heading, name in layout.stand_ins.items() if name not in present}
    return tuple(each._replace(name=wanted.get(compact(each.heading), each.name)) for each in columns)


def _merge_two_rows(upper: list[str], lower: list[str], layout: Layout) -> list[str] | None:
    """Return the headings of two rows, the upper one of which names groups of columns.

    `产权人` above `姓名` and `身份证号` gives `产权人姓名` and `产权人身份证号`. Returns None if the second
    row holds data. A cell counts as data if the heading above it is already complete by itself.
    """
    width = max(len(upper), len(lower))
    upper, lower = _pad(upper, width), _pad(lower, width)
    group, texts = "", []
    for above, below in zip(upper, lower, strict=True):
        group = above or group
        both = group + below
        if not below:
            texts.append(above)
        elif below == above or not layout.knows(above) or layout.find_column(above) in layout.extras:
            texts.append(both if layout.knows(both) and below != above else below)
        elif layout.knows(both):
            texts.append(both)
        elif layout.find_column(above) in layout.one_of and layout.knows(below):
            texts.append(below)
        else:
            return None
    return texts


def _pad(texts: list[str], width: int) -> list[str]:
    return texts + [""] * (width - len(texts))


def _normalise(heading: str) -> str:
    return compact(heading).lower().replace("_", "")


def is_repeated(row: Row, heading: Heading, layout: Layout) -> bool:
    """Return whether a row is the heading again, as on each page of a printed list."""
    repeated = 0
    for column in heading.columns:
        text = row.cells[column.position].text if column.position < len(row.cells) else ""
        if column.name is not None and text:
            if text != column.heading and layout.find_column(text) != column.name:
                return False
            repeated += 1
    return repeated > 1
