"""The privacy notice, from the retention rules in force. Source: 个人信息保护法, articles 17, 31 and 35."""

from collections import defaultdict
from collections.abc import Iterable
from datetime import timedelta
from pathlib import Path

import msgspec
import yaml

from contracts.retention import Kept, list_rules_in_force
from contracts.vocabulary import Name
from gateway.app_services import app_services
from gateway.site.pages import Params, page
from gateway.site.words import Words

_YEAR_DAYS = 365


class _Kind(Name, frozen=True, kw_only=True):
    """A kind of data with its purpose, and the keys of the retention rules that it describes."""

    rules: tuple[str, ...]


class _Notice(msgspec.Struct, frozen=True):
    texts: dict[str, Name]
    kinds: tuple[_Kind, ...]


_NOTICE = msgspec.convert(yaml.safe_load(Path(__file__).with_suffix(".yml").read_text("utf-8")), _Notice)
WORDING: dict[str, Name] = {key: kind for kind in _NOTICE.kinds for key in kind.rules}


def get_rule_key(rule: Kept) -> str:
    """Return the name of a rule in privacy.yml."""
    return f"{rule.database}.{rule.table}" + ("" if rule.only == "true" else f" where {rule.only}")


@page("/privacy", "privacy.html")
def show_privacy_notice(words: Words) -> Params:
    """Show the privacy notice: who processes which data, why, for how long, and people's rights."""
    settings = app_services().settings
    district = app_services().district.get()
    notice = Words(chinese=words.is_chinese, texts=_NOTICE.texts, centre=words.centre)
    name = words.of(Name(zh=district.name_zh, en=district.name_en)) if district else ""
    return {
        "notice": notice,
        "district": name or notice("this_district"),
        "periods": _group_by_period(notice, list_rules_in_force(settings.media_days)),
        "media_expire": bool(settings.media_days),
        "has_speech_server": bool(settings.speech_url),
        "has_map_service": bool(settings.map_tiles),
    }


def _group_by_period(notice: Words, rules: Iterable[Kept]) -> dict[str, list[str]]:
    """Return the kinds of data under the heading of each period, the longest first."""
    kinds: dict[str, list[str]] = defaultdict(list)
    for rule in sorted(rules, key=lambda each: each.period or timedelta.max, reverse=True):
        listed = kinds[_format_period(notice, rule.period)]
        text = notice.of(WORDING[get_rule_key(rule)])
        if text not in listed:
            listed.append(text)
    return kinds


def _format_period(notice: Words, period: timedelta | None) -> str:
    """Return a retention period in years or days, in the language of the notice."""
    if period is None:
        return notice("no_period")
    years, leap_days = divmod(period.days, _YEAR_DAYS)
    count, unit = (years, "year") if years and leap_days <= 1 else (period.days, "day")
    return notice(unit if count == 1 else f"{unit}s", count=count)
