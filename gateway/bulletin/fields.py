"""The fields that a template can name. They are in Chinese, because a district's clerk edits it. Pure.

Districts' own templates rely on them, so only add fields. docs/user/bulletin-template.md lists them.
"""

from collections.abc import Iterator, Sequence
from itertools import count
from typing import Any

from chassis.local_time import to_local_day
from chassis.spreadsheet import clean_xml_text
from contracts.intake.views.bulletin import (
    REST,
    Bulletin,
    BulletinPlace,
    BulletinProblem,
    GroupVolume,
    LabelCount,
    Results,
    UnitTable,
)
from contracts.intake.views.review import Share
from gateway.bulletin import wording
from gateway.bulletin.wording import RATES, format_day, format_percent, format_period

Fields = dict[str, Any]

# How many entries the chart shows, how many leading ones a sentence names, and how many rising ones.
_CHARTED, _NAMED, _RISING = 8, 3, 2


def build_fields(bulletin: Bulletin) -> Fields:
    """Return the values that a template can use, by their Chinese names.

    None of them depends on when the file is written.
    """
    table_numbers = count(1)
    fields: Fields = _clean(
        _describe_period(bulletin)
        | _describe_volume(bulletin)
        | _describe_sources(bulletin)
        | _describe_categories(bulletin)
        | _describe_places(bulletin, table_numbers)
        | _describe_units(bulletin, table_numbers)
        | _describe_overdue(bulletin, table_numbers)
    )
    return fields


def _clean(value: Any) -> Any:
    """Put each text on one line, and remove the characters that XML cannot contain."""
    if isinstance(value, dict):
        return {name: _clean(each) for name, each in value.items()}
    if isinstance(value, list):
        return [_clean(each) for each in value]
    return clean_xml_text(" ".join(value.split())) if isinstance(value, str) else value


def _describe_period(bulletin: Bulletin) -> Fields:
    this, before = wording.name_periods(bulletin)
    read_on = to_local_day(bulletin.at)
    return {
        "区名": bulletin.district,
        "中心": bulletin.centre,
        "有镇街": bool(bulletin.ways),
        "时段": format_period(bulletin.since, bulletin.until),
        "本期": this,
        "上期": before,
        "上期时段": format_period(bulletin.before.since, bulletin.before.until),
        "去年时段": format_period(bulletin.last_year.since, bulletin.last_year.until),
        "截至": format_day(read_on),
        "未结束": read_on < bulletin.until,
        "已锁定": bulletin.frozen_at is not None,
    }


def _describe_volume(bulletin: Bulletin) -> Fields:
    """Return the fields for the numbers of cases, and for the rates that are based on any case."""
    volume = bulletin.volume
    now, before = bulletin.results, bulletin.before.results
    _, before_name = wording.name_periods(bulletin)
    rates = [
        _describe_share(getattr(now, rate))
        | {
            "名称": name,
            "变化": wording.describe_rate_change(getattr(now, rate), getattr(before, rate), before_name),
        }
        for rate, name in RATES.items()
    ]
    return {
        "收到": volume.received,
        "并案": volume.merged,
        "撤销": volume.cancelled,
        "有效": now.reported,
        "上期有效": before.reported,
        "去年有效": bulletin.last_year.results.reported,
        "环比": wording.describe_change(now.reported, before.reported),
        "同比": wording.describe_change(now.reported, bulletin.last_year.results.reported),
        "交办": volume.assigned,
        "当场解决": volume.spot,
        "其他": volume.other,
        "已结案": volume.closed,
        "在办": volume.open,
        "不予受理": volume.refused,
        "比率": [each for each in rates if each["分母"]],
    }


def _describe_share(share: Share) -> Fields:
    return {
        "百分比": format_percent(share.numerator, share.denominator),
        "分子": share.numerator,
        "分母": share.denominator,
    }


def _describe_sources(bulletin: Bulletin) -> Fields:
    return {
        "来源": [
            {
                "名称": wording.SOURCES[each.source],
                "件数": each.reported,
                "占比": format_percent(each.reported, bulletin.results.reported),
            }
            for each in bulletin.sources
            if each.reported
        ],
        "转办来源": _describe_labels(bulletin.ticket_sources, "来源"),
        "转办类型": _describe_labels(bulletin.ticket_kinds, "类型"),
    }


def _describe_labels(counts: Sequence[LabelCount], subject: str) -> list[Fields]:
    """Return the counts by the city's label; an empty list if the city has labelled no ticket.

    `subject` says what is labelled, and completes the name of the row for tickets without a label.
    """
    if not any(each.label for each in counts):
        return []
    return [{"名称": each.label or wording.UNLABELLED + subject, "件数": each.reported} for each in counts]


def _describe_categories(bulletin: Bulletin) -> Fields:
    """Return the fields for the categories in the chart, the largest ones, and those that grew most."""

    def describe(category: GroupVolume) -> Fields:
        more = category.reported - category.reported_before
        return {
            "名称": category.name,
            "件数": category.reported,
            "上期件数": category.reported_before,
            "增加": more,
        }

    found = [describe(each) for each in bulletin.categories if each.code != REST and each.reported]
    rising = sorted((each for each in found if each["增加"] > 0), key=lambda each: -each["增加"])
    leading = found[:_NAMED]
    return {
        "类别": found[:_CHARTED],
        "主要类别": leading,
        "主要类别占比": format_percent(sum(each["件数"] for each in leading), bulletin.results.reported),
        "增加类别": rising[:_RISING] if bulletin.before.results.reported else [],
    }


def _describe_places(bulletin: Bulletin, table_numbers: Iterator[int]) -> Fields:
    """Return the fields for hot places and recurring problems. An empty table takes no table number."""
    return {
        "小区": [_describe_place(each) for each in bulletin.estates],
        "村": [_describe_place(each) for each in bulletin.villages],
        "区域表号": next(table_numbers) if bulletin.estates or bulletin.villages else None,
        "反复问题数": bulletin.problem_count,
        "反复问题": [_describe_problem(each) for each in bulletin.problems],
    }


def _describe_place(place: BulletinPlace) -> Fields:
    return {
        "名称": place.name,
        "属地": place.area or None,
        "件数": place.cases,
        "在办": place.open,
        "类别": place.category,
        "类别件数": place.category_cases,
        "编号": place.example and place.example.number,
    }


def _describe_problem(problem: BulletinProblem) -> Fields:
    return {
        "地点": problem.place,
        "类别": problem.category,
        "单位": problem.lead,
        "首次": format_day(problem.first_on),
        "累计": problem.cases,
        "新增": problem.new,
        "在办": problem.open,
        "重办": problem.reworked,
        "进展": wording.PROGRESS.get(problem.status, ""),
        "编号": problem.example and problem.example.number,
    }


def _describe_units(bulletin: Bulletin, table_numbers: Iterator[int]) -> Fields:
    """Return the fields for the weights and for the tables of units, each of which is a numbered section."""
    weights, units = bulletin.weights, bulletin.units
    tables = [(name, table) for name, table in wording.list_unit_tables(bulletin) if table.rows]
    return {
        "分值": weights and {name: getattr(weights, rate) for rate, name in RATES.items()},
        "最少件数": bulletin.minimum_volume,
        "单位组": [
            _describe_table(table) | {"名称": name, "序号": ordinal, "表号": next(table_numbers)}
            for ordinal, (name, table) in zip("一二", tables, strict=False)
        ],
        "村级承办": units.villages.total.reported,
        "重复计时": units.timed_again,
    }


def _describe_table(table: UnitTable) -> Fields:
    """Return the fields for a group of units: its rows, the best ranked, the busiest, and the total."""
    rows: list[Fields] = [
        _describe_results(row.results) | {"名称": row.name, "名次": row.rank, "得分": row.score}
        for row in table.rows
    ]
    most = max(row["承办量"] for row in rows)
    ranked = [row for row in rows if row["名次"]]
    return {
        "单位": rows,
        "单位数": len(rows),
        "排名数": len(ranked),
        "前列": [row for row in ranked if row["名次"] <= _NAMED],
        "最多": [row for row in rows if row["承办量"] == most],
        "合计": _describe_results(table.total),
    }


def _describe_results(results: Results) -> Fields:
    rates = {name: _describe_share(getattr(results, rate)) for rate, name in RATES.items()}
    return {"承办量": results.reported, **rates}


def _describe_overdue(bulletin: Bulletin, table_numbers: Iterator[int]) -> Fields:
    overdue = bulletin.overdue
    return {
        "超期": overdue.late,
        "超期已办结": overdue.finished,
        "超期未办结": overdue.open,
        "超期表号": next(table_numbers) if overdue.rows else None,
        "超期单位": [
            {
                "名称": row.name or "其他",
                "超期": row.late,
                "已办结": row.finished,
                "未办结": row.open,
                "编号": [each.number for each in row.cases],
            }
            for row in overdue.rows
        ],
    }
