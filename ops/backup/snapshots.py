"""Which backups are kept, and which one a day or a time means."""

import re
import unicodedata
from collections.abc import Sequence
from datetime import date, datetime, time, timedelta

import msgspec

from chassis.local_time import SHANGHAI, to_local_day
from ops.errors import OperatorError

# Shorter than a period of the keys, so that every backup can be restored with its names (ADR 0030).
KEEP_DAYS = 28
_ALL_FOR, _HOURLY_FOR = timedelta(days=1), timedelta(days=7)
# Whatever their age, in case the newest cannot be restored.
_ALWAYS_KEPT = 2
_WEEKDAYS = ("monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday")
_DAYS_AGO = {"today": 0, "yesterday": 1, "今天": 0, "昨天": 1, "前天": 2}
_CHINESE_WEEKDAY = re.compile(r"(?:(?P<week>[上本这])个?)?(?:周|星期|礼拜)(?P<day>[一二三四五六日天])")
# Chinese puts no blank between a day and a time.
_BEFORE_CLOCK = re.compile(r"(?<=[一二三四五六日天])(?=\d)")


class Snapshot(msgspec.Struct, frozen=True, order=True):
    """One backup in the repository, with the time at which it began."""

    time: datetime
    id: str

    def __str__(self) -> str:
        return f"{self.time.astimezone(SHANGHAI):%A %Y-%m-%d %H:%M} (Beijing time)"


def select_expired(
    snapshots: Sequence[Snapshot], *, now: datetime, keep_days: int = KEEP_DAYS
) -> list[Snapshot]:
    """Return the backups to delete.

    Every backup is kept for a day. After that, the last backup of each hour is kept for a week, and then the
    last backup of each day, up to `keep_days`.
    """
    ordered = sorted(snapshots)
    last = {_get_slot(each, now): each for each in ordered if now - each.time <= timedelta(days=keep_days)}
    kept = set(last.values())
    return [each for each in ordered[:-_ALWAYS_KEPT] if each not in kept]


def _get_slot(snapshot: Snapshot, now: datetime) -> str:
    """Return the hour or the day within which only the last backup is kept."""
    age = now - snapshot.time
    if age <= _ALL_FOR:
        return snapshot.id
    return snapshot.time.astimezone(SHANGHAI).strftime("%F %H" if age <= _HOURLY_FOR else "%F")


def find_snapshot(snapshots: Sequence[Snapshot], when: str, *, now: datetime) -> Snapshot:
    """Return the last backup of the day in `when` or, if `when` has a time, the last one up to that time.

    Raises: OperatorError.
    """
    text = _BEFORE_CLOCK.sub(" ", unicodedata.normalize("NFKC", when))
    day_text, _, clock = " ".join(text.lower().split()).removeprefix("last ").partition(" ")
    if ":" in day_text and not clock:
        day_text, clock = "today", day_text
    try:
        day = _parse_day(day_text, to_local_day(now))
        until = time.fromisoformat(clock.zfill(5)).replace(second=59, tzinfo=None) if clock else time.max
    except ValueError as error:
        raise OperatorError(
            f"{when!r} is not understood. Write 2027-03-02, '2027-03-02 14:30', yesterday or tuesday.\n"
            "  看不懂这个时间。请写成 2027-03-02、昨天、周二、上周二或 '昨天 14:30'。"
        ) from error
    of_day = (each for each in snapshots if to_local_day(each.time) == day)
    if fitting := [each for each in of_day if each.time.astimezone(SHANGHAI).time() <= until]:
        return max(fitting)
    raise OperatorError(
        f"There is no backup of {day}{clock and f' up to {clock}'}. ./qiaotou backup list shows all.\n"
        "  没有这个时间的备份。./qiaotou backup list 会列出全部备份。"
    )


def _parse_day(day_text: str, today: date) -> date:
    if found := _CHINESE_WEEKDAY.fullmatch(day_text):
        weekday = "一二三四五六日".index(found["day"].replace("天", "日"))
        if found["week"]:
            # 上周二 is in the week before this one, even if this week's Tuesday has passed.
            return today + timedelta(days=weekday - today.weekday(), weeks=-1 if found["week"] == "上" else 0)
        day_text = _WEEKDAYS[weekday]
    if day_text in _WEEKDAYS:
        return today - timedelta(days=(today.weekday() - _WEEKDAYS.index(day_text)) % 7 or 7)
    return (
        today - timedelta(days=_DAYS_AGO[day_text]) if day_text in _DAYS_AGO else date.fromisoformat(day_text)
    )
