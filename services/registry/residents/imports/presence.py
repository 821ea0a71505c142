"""Reads whether a row says that its person has died or left. Pure.

Only a bare word in a status column or after the name is certain. Any other mention is a question, because it
may be about somebody else: 配偶已故 describes a widow.
"""

import re
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from chassis.tables.cells import Cell, compact, to_half_width
from chassis.tables.heading import Column
from chassis.tables.reader import Line

_DIED = "死亡|已故|去世|过世|离世|逝世|病故|病逝|身故|亡故|已亡|已死|已逝|殁|deceased|died"
_MOVED = "迁出|迁走|迁往|外迁|搬走|搬出|搬离|注销|销户|退租|movedout"
_RESIGNED = "离职|辞职|辞退|解聘|开除|调离|调出|调走|离岗|离任|退休|停用|不在职|不在岗|resigned|retired"

_STATUS = re.compile(
    r"(人员|人口|居民|居住|生存|当前|在职|在岗|任职|员工)?(状态|现状)|(变动|在职)情况|status"
)
_REMARK = re.compile(
    r"备注|说明|附注|(户籍|户口|居住|人员|健康|工作)(状态|情况|状况|类别|类型)|(变动|注销)(类型|原因)|remark|^notes?$"
)
# A person who is gone has a "no" under these headings, and anything else under the next ones.
_IF_PRESENT = re.compile(r"是否(健在|在世|在职|在岗)")
_IF_GONE = re.compile(r"是否已?(死亡|去世|迁出|注销|离职)|(迁出|注销|离职)(日期|时间)")
# The same for a column that somebody has chosen as the status.
_FLAG = "(?:是否)?已?({})(?:标[识志记]|状态|情况|与否)?"
_PRESENT_FLAG = re.compile(_FLAG.format("健在|在世|在职|在岗"))
_GONE_FLAG = re.compile(_FLAG.format(f"{_DIED}|{_MOVED}|{_RESIGNED}"))
_YES = frozenset({"是", "有", "yes", "y", "1", "true", "√", "✓", "✔"})
_NO = frozenset({"否", "不是", "no", "n", "0", "false", "×"})
_EMPTY = frozenset({"", "无", "暂无", "不详", "null", "n/a"})
# An untidy cell of these columns does not keep its row out, so it is read like a remark.
_LENIENT = ("relation", "phone", "post", "email")
_BRACKET = re.compile(r"[(\[【]")
_SIGNS = " ()[]【】-—,、/.。"
_MAX_READ_LENGTH = 500
NOTES = ("status", "remark")


class Wording:
    """Patterns for the phrases which say that a person no longer belongs on a list, such as after a death."""

    def __init__(self, *words: str) -> None:
        either = "|".join(words)
        self.mention = re.compile(rf"(已经?)?(?<!未)({either})|(?<!\w)[故亡](?!\w)")
        self.hint = re.compile(f"{either}|[故亡]")
        self.statement = re.compile(rf"[-\d./年月日]*(已经?)?({either}|故|亡)(注销)?")


# An owner may live anywhere, and a resident may have retired.
OWNERS, RESIDENTS, STAFF = Wording(_DIED), Wording(_DIED, _MOVED), Wording(_DIED, _RESIGNED)


class Absence(NamedTuple):
    """A text which says, or may say, that the person of a row is gone."""

    column: str
    text: str
    is_certain: bool


def get_column_role(column: Column) -> str | None:
    """Return the name under which a column is read, including `status` and `remark`.

    `status` and `remark` are not among a line's cells, because a file may have several such columns, and a
    row with only these cells describes no person.
    """
    return column.name or _classify_note_column(column)


def _classify_note_column(column: Column) -> str | None:
    if column.name in NOTES:
        return column.name
    heading = _simplify_heading(column)
    if any(each.fullmatch(heading) for each in (_STATUS, _IF_PRESENT, _IF_GONE)):
        return "status"
    return "remark" if _REMARK.search(heading) else None


def _simplify_heading(column: Column) -> str:
    return _BRACKET.split(compact(column.heading).lower())[0].strip("*:")


class PresenceReader:
    """Reads the statuses, remarks and notes after names in a file; `name` is the column of the names."""

    def __init__(self, columns: Iterable[Column], wording: Wording, name: str = "name") -> None:
        self._wording, self._name = wording, name
        self._columns = [
            (each.position, kind, _simplify_heading(each))
            for each in columns
            if (kind := _classify_note_column(each))
        ]

    def read(self, line: Line) -> tuple[Line, Absence | None]:
        """Return the row without any note after its name, and the clearest sign that the person is gone."""
        # Nearly every row of a plain list mentions nothing at all.
        written = "|".join([line.cells[each].text for each in (self._name, *_LENIENT) if each in line.cells])
        if not self._columns and not self._wording.hint.search(compact(written).lower()):
            return line, None
        texts = [*self.iter_notes(line), *((each, line.text(each) or "") for each in _LENIENT)]
        name, note = self._split_name(line.text(self._name) or "")
        if note:
            line = line._replace(cells={**line.cells, self._name: Cell(name)})
            texts.append((self._name, note))
        found = filter(None, (self._find_absence(column, text) for column, text in texts if text))
        return line, max(
            (*found, *self._iter_unclear_statuses(line)), key=lambda each: each.is_certain, default=None
        )

    def iter_notes(self, line: Line) -> Iterator[tuple[str, str]]:
        """Yield the kind and text of each status and remark; 是 under 是否死亡 becomes 死亡."""
        for kind, heading, text, plain in self._iter_filled_cells(line):
            if plain in _NO:
                if present := _PRESENT_FLAG.fullmatch(heading):
                    yield kind, "已故" if present[1] in {"健在", "在世"} else f"不{present[1]}"
            elif gone := _IF_GONE.fullmatch(heading) or _GONE_FLAG.fullmatch(heading):
                # A date of leaving may be a planned one, so only a plain yes is certain.
                yield kind, gone[1] if gone[1] and plain == "是" else f"{heading}：{text}"
            else:
                yield kind, text

    def _iter_filled_cells(self, line: Line) -> Iterator[tuple[str, str, str, str]]:
        """Yield the kind, heading, text and bare text of each status and remark."""
        for position, kind, heading in self._columns:
            text = line.row[position].text[:_MAX_READ_LENGTH] if position < len(line.row) else ""
            if (plain := compact(text).lower().strip(_SIGNS)) not in _EMPTY:
                yield kind, heading, text, plain

    def _iter_unclear_statuses(self, line: Line) -> Iterator[Absence]:
        """Yield an uncertain absence for each status that depends on a heading which is not understood."""
        for kind, heading, text, plain in self._iter_filled_cells(line):
            if kind != "status" or any(
                each.fullmatch(heading) for each in (_STATUS, _IF_GONE, _PRESENT_FLAG, _GONE_FLAG)
            ):
                continue
            if plain in _YES or plain in _NO or self._wording.mention.search(heading):
                yield Absence(kind, f"{heading}：{text}", is_certain=False)

    def _split_name(self, text: str) -> tuple[str, str]:
        """Split a name cell into the name and a note that the person may be gone, as in 张三(已故)."""
        text = to_half_width(text[:_MAX_READ_LENGTH])
        mention = self._wording.mention.search(text.lower())
        if mention is None:
            return text, ""
        bracket = _BRACKET.search(text, 0, mention.start())
        if bracket is None and mention[0].isascii():
            # Part of a name, as in Diedrich.
            return text, ""
        start = (bracket or mention).start()
        return text[:start].strip(_SIGNS) or text[mention.end() :].strip(_SIGNS), text[start:]

    def _find_absence(self, column: str, text: str) -> Absence | None:
        plain = compact(text).lower().strip(_SIGNS)
        if not self._wording.mention.search(plain):
            return None
        is_bare = self._wording.statement.fullmatch(plain) is not None
        return Absence(column, text, is_certain=is_bare and column in {"status", self._name})
