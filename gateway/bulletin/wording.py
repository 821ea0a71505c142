"""How the bulletin's files write days, rates and changes, and what they call things. Pure."""

from datetime import date, timedelta

from chassis.local_time import add_months
from contracts.intake.views.bulletin import Bulletin, Source, UnitTable
from contracts.intake.views.recurring import ProblemStep
from contracts.intake.views.review import Share

RATES = {
    "response": "响应率",
    "on_time": "按期办结率",
    "resolution": "解决率",
    "overall_satisfaction": "满意率",
}
SOURCES = {
    Source.CITY: "市级转办",
    Source.GRID_WORKER: "网格员上报",
    Source.RESIDENT: "居民自行反映",
    Source.DESK: "窗口和来电",
    Source.OTHER: "其他来源",
}
PROGRESS: dict[ProblemStep | None, str] = {
    ProblemStep.REFERRED: "已提交联席会议",
    ProblemStep.RESOLVED: "联席会议已作决议",
    ProblemStep.TOPIC: "已提为居民议题",
}
UNLABELLED = "未注明"
_DAY, _WEEK = timedelta(days=1), timedelta(days=7)


def list_unit_tables(bulletin: Bulletin) -> list[tuple[str, UnitTable]]:
    """Return the two groups of units that are compared, with their names."""
    streets = "镇街和区直管社区" if bulletin.ways else "社区"
    return [("区直部门和企业", bulletin.units.bureaus), (streets, bulletin.units.streets)]


def is_month(since: date, until: date) -> bool:
    """Return whether a period is one calendar month."""
    return since.day == 1 and until == add_months(since, 1)


def format_day(day: date) -> str:
    """Return a day as 2026年11月2日."""
    return f"{day.year}年{day.month}月{day.day}日"


def format_period(since: date, until: date) -> str:
    """Return a period as 2026年3月, 2026年3月5日 or 2026年3月5日至11日. `until` is the day after its last."""
    last = until - _DAY
    if is_month(since, until):
        return f"{since.year}年{since.month}月"
    if last == since:
        return format_day(since)
    end = format_day(last).removeprefix(f"{since.year}年")
    return f"{format_day(since)}至{end.removeprefix(f'{since.month}月')}"


def name_periods(bulletin: Bulletin) -> tuple[str, str]:
    """Return what a sentence calls the bulletin's period, and the one before."""
    since, until = bulletin.since, bulletin.until
    # While a period is running, it is compared with only the same days (同期) of the one before.
    is_before_whole = bulletin.before.until == since
    if is_month(since, until):
        return f"{since.month}月", "上月" if is_before_whole else "上月同期"
    if until - since == _WEEK and since.weekday() == 0:
        return "本周", "上周" if is_before_whole else "上周同期"
    if until - since == _DAY and is_before_whole:
        return "当日", "前一日"
    return "本期", "上期"


def to_permille(part: int, whole: int) -> int | None:
    """Return a share in thousandths, rounded down as on every screen; None if there is no whole."""
    return 1000 * part // whole if whole else None


def format_percent(part: int, whole: int) -> str | None:
    """Return a share as 97.5%; None if there is no whole."""
    permille = to_permille(part, whole)
    if permille == 0 and part:
        return "不足0.1%"
    return None if permille is None else f"{permille / 10:.1f}%"


def describe_change(now: int, before: int) -> str:
    """Return how a count has changed; nothing if there was none before."""
    if not before:
        return ""
    if now == before:
        return "持平"
    more, rose = ("增加", "上升") if now > before else ("减少", "下降")
    difference = abs(now - before)
    return f"{more}{difference}件、{rose}{format_percent(difference, before)}"


def describe_rate_change(now: Share, before: Share, than: str) -> str:
    """Return a phrase such as 比上月提高1.2个百分点, where `than` is 上月; empty if either rate has no cases.

    The rates are rounded first, so that the difference agrees with the printed figures.
    """
    new, old = (to_permille(each.numerator, each.denominator) for each in (now, before))
    if new is None or old is None:
        return ""
    if new == old:
        return f"与{than}持平"
    return f"比{than}{'提高' if new > old else '下降'}{abs(new - old) / 10:.1f}个百分点"
