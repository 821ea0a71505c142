"""A week of Yunling street: an order that it has answered, two that it has passed down, and a new one."""

from typing import Any, NamedTuple

from demo.actors import Actors
from demo.district.streets import CABLES
from demo.life.setting import DISPATCHER, Days

_OFFICER = "officer-yljd"


class _Report(NamedTuple):
    day: int
    community: str
    address: str
    text: str


_OWN = _Report(-8, "c06", "小南坑1号院门口", "院门口的宽带箱门坏了，关不上。")
_ANSWERED = _Report(-2, "c12", "马家坪1号院2号楼", "楼后的网线拉得太低，晾被子很不方便。")
_PASSED = _Report(-2, "c09", "东山1号院3号楼", "楼道里的废旧网线缠成一团，希望清理一下。")
_NEW = _Report(-1, "c11", "苹果园1号院1号楼", "最近家里手机信号很差，打电话总是断。")


def report_first(actors: Actors, days: Days) -> None:
    """Report the matter that the street handles itself."""
    _report(actors, days, _OWN)


def sign_first(actors: Actors, days: Days) -> None:
    """Let the street's officer sign the order of `report_first`."""
    # Repeating the report makes no second case, and returns the same order.
    order = _report(actors, days, _OWN)
    actors.post(_OFFICER, f"{_get_path(order)}/signature", {})


def carry_on(actors: Actors, days: Days) -> None:
    """Answer the first order, and pass two new ones down."""
    _answer(actors, _OFFICER, _report(actors, days, _OWN), "已联系运营商更换箱门，线缆已收进箱内。")
    for each in (_ANSWERED, _PASSED):
        passing = {"community": each.community, "text": "请到现场看看，联系运营商整理。"}
        actors.post(_OFFICER, f"{_get_path(_report(actors, days, each))}/passing", passing)


def hand_in(actors: Actors, days: Days) -> None:
    """Let a community hand in its answer for review, and report one more matter."""
    order = _report(actors, days, _ANSWERED)
    _answer(actors, f"committee-{_ANSWERED.community}", order, "已请运营商把网线架高并捆扎牢固。")
    _report(actors, days, _NEW)


def _report(actors: Actors, days: Days, report: _Report) -> dict[str, Any]:
    """Report a matter, once, and return its order."""
    call = {"channel": "hotline", "occurred_at": days.at(report.day, 9)}
    about = {"grid": f"{report.community}-g01", "address": report.address, "text": report.text}
    case_id = actors.post("hotline", "/cases", call | about)["case_id"]
    actors.post(DISPATCHER, f"/cases/{case_id}/classification", {"category": CABLES})
    return actors.wait_for_item(DISPATCHER, f"/orders?case_id={case_id}")


def _answer(actors: Actors, login: str, order: dict[str, Any], text: str) -> None:
    contact = {"at": order["offered_at"], "channel": "phone", "note": "已告知上报人。"}
    photo = actors.upload(login, f"cables-after-{order['community']}")
    result = {"text": text, "contact": contact, "evidence": [photo]}
    actors.post(login, f"{_get_path(order)}/completion", result)


def _get_path(order: dict[str, Any]) -> str:
    return f"/department/orders/{order['order_id']}"
