"""Lays a warning out in the short fields of a template, so that its instruction survives. Pure."""

import re
from collections.abc import Iterable, Iterator, Sequence

_STOPS = "，。；！？,;!? "
_CLAUSE = re.compile(f"[^{_STOPS}]+[{_STOPS}]*")
# A clause that says when or for whom the next one holds.
_CONDITION = re.compile(f"^(如|若|一旦|万一|待)|(居民|住户|人员|的|者|时|后)[{_STOPS}]*$")
_ESCAPE = re.compile("撤|疏散|转移|离开|远离|前往|躲|留在|待在|[到去往在].+(集合|避险|避难)")
_REQUEST = re.compile("请|立即|立刻|马上|迅速|尽快|赶紧|务必|不要|不得|勿|禁止|严禁|关闭|关好|切断|停止")
_DONE = re.compile("已|正在")
_COURTESY = re.compile("谅解|理解|配合|转告|关注|谢|咨询|恐慌|惊慌")
_HAZARD = re.compile(
    "(燃气|煤气|天然气)?(管道)?(泄[漏露]|漏气|爆炸)|一氧化碳|火灾|[起着失山]火|"
    "[坍倒]塌|塌[方陷]|山洪|洪水|暴雨|内涝|滑坡|泥石流|地震|漏电|[有中]毒|污染"
)
_NEGATION = "不|没|未|无|勿|别|严禁|禁止|停止|避免"
_NEGATED = re.compile(f"({_NEGATION})[^{_STOPS}]*")
# Without one of these, the rest of a clause would say something else.
_QUALIFIER = re.compile(f"{_NEGATION}|暂|如|若|一旦|万一|待|可能|疑似|准备|演练|测试")


def lay_out(text: str, *, fields: int, max_length: int) -> tuple[str, ...]:
    """Split a warning into at most `fields` parts of at most `max_length` characters.

    If the warning does not fit, its clauses are kept by priority: where to go, what has happened, other
    instructions, then the rest. The clauses that are kept stay in the writer's order.
    """
    clauses = list(_split_clauses(text))
    if not clauses or not fields:
        return ()
    if whole := _pack_fields(clauses, fields, max_length):
        return whole
    kept: dict[int, str] = {}
    parts: tuple[str, ...] = ()
    for position, wording in _rank_clauses(clauses, fields, max_length):
        more = kept | {position: wording}
        if packed := _pack_fields([more[each] for each in sorted(more)], fields, max_length):
            kept, parts = more, packed
    return parts


def is_complete(text: str, parts: Iterable[str]) -> bool:
    """Return whether the parts hold all of a text, apart from its punctuation."""
    without_stops = str.maketrans("", "", _STOPS)
    return "".join(text.split()).translate(without_stops) in "".join(parts).translate(without_stops)


def _split_clauses(text: str) -> Iterator[str]:
    pending = ""
    for clause in _CLAUSE.findall(" ".join(text.split())):
        pending += clause
        if not _CONDITION.search(clause):
            yield pending
            pending = ""
    if pending:
        yield pending


def _rank_clauses(clauses: Sequence[str], fields: int, max_length: int) -> Iterator[tuple[int, str]]:
    """Yield each clause's position and text, the most important first.

    A position can be yielded twice; the later text then replaces the earlier one.
    """
    instructions = [position for position, each in enumerate(clauses) if _is_instruction(each)]
    hazard = next((position for position, each in enumerate(clauses) if _HAZARD.search(each)), 0)
    escapes = [each for each in instructions if _ESCAPE.search(clauses[each])]
    first = next(iter((*escapes, *instructions)), hazard)
    essential = clauses[first]
    # Its beginning may say who is meant, so it goes only if nothing else helps.
    for keyword in (_HAZARD, _REQUEST, _ESCAPE):
        if not _pack_fields([essential], fields, max_length):
            essential = _cut_before_keyword(keyword, essential)
    cuts = (essential, *(f"{essential[: room * max_length - 1]}…" for room in range(fields, 0, -1)))
    yield first, next(each for each in cuts if _pack_fields([each], fields, max_length))
    if hazard not in (first, *instructions):
        yield hazard, _cut_before_keyword(_HAZARD, clauses[hazard])
    for position in (*escapes, *instructions, hazard, *range(len(clauses))):
        yield position, clauses[position]


def _is_instruction(clause: str) -> bool:
    if _ESCAPE.search(clause):
        return bool(_REQUEST.search(clause)) or not _DONE.search(clause)
    return bool(_REQUEST.search(clause)) and not (_COURTESY.search(clause) or _DONE.search(clause))


def _cut_before_keyword(keyword: re.Pattern[str], clause: str) -> str:
    """Return the end of a clause, from its keyword or from a negation or condition before the keyword."""
    found = keyword.search(clause)
    if found is None:
        return clause
    return clause[(_QUALIFIER.search(clause, 0, found.start()) or found).start() :]


def _pack_fields(clauses: Sequence[str], fields: int, max_length: int) -> tuple[str, ...]:
    """Fill the fields, breaking between clauses if possible; return nothing if they do not fit."""
    lines: list[str] = []
    for clause in clauses:
        if lines and len((lines[-1] + clause).rstrip(_STOPS)) <= max_length:
            lines[-1] += clause
        else:
            lines.append(clause)
    for texts in (lines, ["".join(lines)]):
        bare = [each.rstrip(_STOPS) for each in texts]
        parts = tuple(each[at : at + max_length] for each in bare for at in range(0, len(each), max_length))
        if len(parts) <= fields and not any(_splits_negation(each, max_length) for each in bare):
            return parts
    return ()


def _splits_negation(line: str, max_length: int) -> bool:
    """Return whether a field break would separate a negation from its verb, as in 请不要 / 开灯."""
    return any(
        each.start() // max_length != (each.end() - 1) // max_length for each in _NEGATED.finditer(line)
    )
