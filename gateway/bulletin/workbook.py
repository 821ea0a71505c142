"""Writes the bulletin's tables as a workbook, with a sheet for each. Pure."""

from collections.abc import Iterator, Sequence

from chassis.local_time import to_local_day
from chassis.spreadsheet import Percent, Worksheet, write_workbook
from contracts.intake.views.bulletin import (
    REST,
    Bulletin,
    BulletinPlace,
    ComparedPeriod,
    GroupVolume,
    LabelCount,
    Results,
    UnitTable,
)
from contracts.intake.views.review import MedianTime, Share, Way
from gateway.bulletin import wording
from gateway.bulletin.wording import RATES, format_day, format_period

Row = Sequence[str | float | None]
Table = tuple[str, Row, Sequence[Row]]

_TOTAL = "合计"
_WAYS = {Way.STREET: "经街道办理", Way.DIRECT: "直派社区"}
_VOLUME = {
    "received": "收到诉求",
    "merged": "并案",
    "cancelled": "撤销",
    "assigned": "交承办单位办理",
    "spot": "当场解决",
    "other": "其他",
    "closed": "已结案",
    "open": "在办",
    "refused": "不予受理",
}


def write_tables(bulletin: Bulletin) -> bytes:
    """Return the .xlsx file. Each sheet has a title, its headings, and then its rows."""
    period = f"{bulletin.district}{format_period(bulletin.since, bulletin.until)}"
    as_of = f"数据截至{format_day(to_local_day(bulletin.at))}{'，已锁定' if bulletin.frozen_at else ''}"
    return write_workbook(
        Worksheet(name, [[f"{period}　{name}（{as_of}）"], headings, *rows], heading=1)
        for name, headings, rows in _list_tables(bulletin)
    )


def _list_tables(bulletin: Bulletin) -> Iterator[Table]:
    yield from _list_totals(bulletin)
    yield from _list_units(bulletin)
    yield _tabulate_overdue(bulletin)
    yield _tabulate_counts(
        "来源", [(wording.SOURCES[each.source], each.reported) for each in bulletin.sources]
    )
    if bulletin.ticket_sources:
        yield _tabulate_labels("市级转办来源", bulletin.ticket_sources)
        yield _tabulate_labels("市级转办类型", bulletin.ticket_kinds)
    yield _tabulate_groups("类别", bulletin.categories, rest_name="未分类")
    yield _tabulate_groups("属地", bulletin.communities, rest_name="不计入属地")
    yield _tabulate_places("诉求集中的小区", bulletin.estates)
    if bulletin.villages:
        yield _tabulate_places("诉求集中的村（社区）", bulletin.villages)
    yield _tabulate_problems(bulletin)
    if bulletin.ways:
        yield _tabulate_ways(bulletin)


def _list_totals(bulletin: Bulletin) -> Iterator[Table]:
    this = ComparedPeriod(since=bulletin.since, until=bulletin.until, results=bulletin.results)
    periods = {"本期": this, "上期": bulletin.before, "去年同期": bulletin.last_year}
    rows = [
        (name, format_period(each.since, each.until), *_list_results(each.results))
        for name, each in periods.items()
    ]
    yield "总体情况", ("期间", "时段", "有效诉求", *_list_rate_headings(*RATES.values())), rows
    counts = [(name, getattr(bulletin.volume, field)) for field, name in _VOLUME.items()]
    # The row of valid reports goes after those of the received, merged and cancelled ones.
    yield "受理情况", ("项目", "件数"), [*counts[:3], ("有效诉求", bulletin.results.reported), *counts[3:]]


def _list_units(bulletin: Bulletin) -> Iterator[Table]:
    """Yield a table for each group of units, one with the totals of the groups, and one with any weights."""
    units = bulletin.units
    tables = wording.list_unit_tables(bulletin)
    for name, table in tables:
        yield _tabulate_units(name, table, is_scored=bulletin.weights is not None)
    if units.villages.rows:
        tables.append(("镇街所辖村（社区）", units.villages))
        yield _tabulate_units(*tables[-1], is_scored=False)
    sums = [
        *((name, table.total) for name, table in tables),
        ("不计入单位", units.rest),
        (_TOTAL, units.total),
    ]
    rows = [(name, *_list_results(results)) for name, results in sums]
    yield "承办单位汇总", ("分组", "件数", *_list_rate_headings(*RATES.values())), rows
    if weights := bulletin.weights:
        yield "分值", ("指标", "分值"), [(name, getattr(weights, rate)) for rate, name in RATES.items()]


def _tabulate_units(name: str, table: UnitTable, *, is_scored: bool) -> Table:
    rows: list[Row] = []
    for unit in table.rows:
        score_cells: Row = (float(unit.score), unit.rank) if unit.score else ()
        rows.append((unit.name, *_list_results(unit.results), *score_cells))
    score_headings = ["得分", "名次"] if is_scored else []
    headings = ("单位", "承办量", *_list_rate_headings(*RATES.values()), *score_headings)
    return name, headings, [*rows, (_TOTAL, *_list_results(table.total))]


def _tabulate_overdue(bulletin: Bulletin) -> Table:
    overdue = bulletin.overdue
    rows = [
        (row.name or "其他", row.late, row.finished, row.open, "\n".join(each.number for each in row.cases))
        for row in overdue.rows
    ]
    total = (_TOTAL, overdue.late, overdue.finished, overdue.open)
    return "超期情况", ("单位", "超期", "已办结", "未办结", "未办结诉求编号（最多10个）"), [*rows, total]


def _tabulate_labels(name: str, counts: Sequence[LabelCount]) -> Table:
    return _tabulate_counts(name, [(each.label or wording.UNLABELLED, each.reported) for each in counts])


def _tabulate_counts(name: str, counts: Sequence[tuple[str, int]]) -> Table:
    total = sum(number for _, number in counts)
    rows = [(label, number, _to_percent(number, total)) for label, number in (*counts, (_TOTAL, total))]
    return name, (name, "有效诉求", "占比"), rows


def _tabulate_groups(name: str, groups: Sequence[GroupVolume], *, rest_name: str) -> Table:
    """Return the table of categories or communities. Households have no total, since groups share them."""
    rows: list[Row] = [
        (
            rest_name if each.code == REST else each.name,
            *(each.reported, each.reported_before, each.households, each.households_before),
        )
        for each in groups
    ]
    total = (_TOTAL, sum(each.reported for each in groups), sum(each.reported_before for each in groups))
    return name, (name, "有效诉求", "上期有效诉求", "涉及户数", "上期涉及户数"), [*rows, total]


def _tabulate_places(name: str, places: Sequence[BulletinPlace]) -> Table:
    rows = [
        (
            *(each.name, each.area, each.cases, each.open, each.category, each.category_cases),
            each.example.number if each.example else None,
        )
        for each in places
    ]
    return name, ("名称", "属地", "件数", "在办", "主要问题", "主要问题件数", "示例编号"), rows


def _tabulate_problems(bulletin: Bulletin) -> Table:
    rows = [
        (
            *(each.place, each.category, each.lead, format_day(each.first_on)),
            *(each.cases, each.new, each.open, each.reworked, wording.PROGRESS.get(each.status)),
            each.example.number if each.example else None,
        )
        for each in bulletin.problems
    ]
    headings = (
        "地点",
        "类别",
        "承办单位",
        "首次反映",
        "累计",
        "本期新增",
        "在办",
        "重办",
        "进展",
        "示例编号",
    )
    return "反复问题", headings, rows


def _tabulate_ways(bulletin: Bulletin) -> Table:
    """Return the table that compares cases handled through a street with those sent to a community."""
    rows = [
        (
            *(_WAYS[each.way], each.reported, *_list_median(each.signing), *_list_median(each.answering)),
            *(*_list_share(each.on_time), *_list_share(each.satisfaction)),
        )
        for each in bulletin.ways
    ]
    times = ("已签收", "签收用时中位数（小时）", "已答复", "答复用时中位数（小时）")
    return "办理途径", ("途径", "有效诉求", *times, *_list_rate_headings("按期办结率", "满意率")), rows


def _list_median(time: MedianTime) -> Row:
    """Return two cells: the number of cases that reached a step, and their median time to it in hours."""
    return time.cases, None if time.median_s is None else time.median_s / 3600


def _list_rate_headings(*names: str) -> list[str]:
    """Return three headings for each rate: for its percentage, its numerator and its denominator."""
    return [f"{name}{part}" for name in names for part in ("", "分子", "分母")]


def _list_results(results: Results) -> Row:
    """Return the number of cases, followed by the three cells of each rate."""
    return [results.reported, *(cell for rate in RATES for cell in _list_share(getattr(results, rate)))]


def _list_share(share: Share) -> Row:
    return _to_percent(share.numerator, share.denominator), share.numerator, share.denominator


def _to_percent(part: int, whole: int) -> Percent | None:
    """Return a share rounded down, as the bulletin prints it. A spreadsheet might round it up."""
    permille = wording.to_permille(part, whole)
    return None if permille is None else Percent(permille / 1000)
