"""A finished mediation, an approved application, and a complaint whose answer waits for the inspector."""

from typing import Any

from demo.actors import Actors
from demo.life.setting import DISPATCHER, Days, get_elder_id, get_head_id, get_home_code
from demo.pictures import PAPER
from demo.plans.matters import WRONGDOING
from services.registry.demo import CLERK, COMMITTEE, HOME_GRID, WORKER

_BEGUN, _CONCLUDED = -21, -19
_PARTIES = ("4-302", "4-402")
_CIVIL_AFFAIRS = "officer-mzj"


def begin(actors: Actors, days: Days) -> None:
    """Record the dispute, and take the application."""
    _ensure_dispute(actors, days)
    _ensure_application(actors)


def conclude(actors: Actors, days: Days) -> None:
    """Mediate until the parties sign an agreement, and approve the application."""
    dispute, parties = (
        _ensure_dispute(actors, days),
        [{"person_id": get_head_id(each), "agrees": True} for each in _PARTIES],
    )
    actors.post(COMMITTEE, f"{dispute}/mediation", {"parties": parties, "violence": False})
    meeting = "两家到调解室面谈。402承认孩子晚上在屋里拍球，302也认了上门砸门不对。"
    actors.post(COMMITTEE, f"{dispute}/mediation/meetings", {"on": days.on(_CONCLUDED), "text": meeting})
    agreement = {
        "finding": "agreed_in_writing",
        "facts": "402的孩子晚上在屋里拍球，影响302休息，两家为此多次争吵。",
        "text": "402一周内在客厅铺上地垫，晚上九点以后不在屋里拍球；302有事先打电话，不再砸门。",
        "evidence": [actors.upload(COMMITTEE, PAPER)],
        "follow_up_on": days.on(-8),
    }
    actors.post(COMMITTEE, f"{dispute}/conclusion", agreement)
    approval = {"finding": "approved", "text": "经审核符合条件，高龄津贴从下月起发放。"}
    actors.post(_CIVIL_AFFAIRS, f"{_ensure_application(actors)}/conclusion", approval)


def follow_up(actors: Actors, days: Days) -> None:
    """Record that the agreement is kept and the allowance granted, which closes both cases."""
    for case in (_ensure_dispute(actors, days), _ensure_application(actors)):
        actors.post(CLERK, f"{case}/follow-up", {"holds": True, "score": 5, "channel": "phone"})


def complain(actors: Actors, days: Days) -> None:
    """Take a complaint about a service window, and pass it on without what identifies its author."""
    case = _ensure_complaint(actors, days)
    actors.post(DISPATCHER, f"{case}/classification", {"category": WRONGDOING, "lead": "MZJ"})
    actors.post(DISPATCHER, f"{case}/redaction", {"text": "群众反映社区窗口提前关门，请核实。"})


def sign_complaint(actors: Actors, days: Days) -> None:
    """Sign for the complaint's order."""
    actors.post(_CIVIL_AFFAIRS, f"/department/orders/{_fetch_order(actors, days)['order_id']}/signature", {})


def answer_complaint(actors: Actors, days: Days) -> None:
    """Complete the complaint's order."""
    order = _fetch_order(actors, days)
    path = f"/department/orders/{order['order_id']}"
    text = "经查属实。已批评当班人员，并在窗口公示了值班表和监督电话。"
    contact = {"at": order["offered_at"], "channel": "phone", "note": "已通过区指导中心转告。"}
    result = {"text": text, "contact": contact, "evidence": [actors.upload(_CIVIL_AFFAIRS, PAPER)]}
    actors.post(_CIVIL_AFFAIRS, f"{path}/completion", result)


def _ensure_dispute(actors: Actors, days: Days) -> str:
    """Return the path of the dispute, which the first call records."""
    dispute = {
        "category": "0602",
        "household": get_home_code(_PARTIES[0]),
        "parties": [get_head_id(each) for each in _PARTIES],
        "text": "402的孩子天天晚上在屋里拍球，302上楼砸门，两家吵了好几回。",
        "occurred_at": days.at(_BEGUN, 9),
        "violence": False,
    }
    return f"/cases/{actors.post(WORKER, '/disputes', dispute)['case_id']}"


def _ensure_application(actors: Actors) -> str:
    """Return the path of the application, which the first call takes."""
    application = {
        "item": "old-age",
        "received": ["身份证", "户口簿", "本人银行卡或社保卡"],
        "applicant": get_elder_id("2-102"),
        "household": get_home_code("2-102"),
    }
    return f"/cases/{actors.post(CLERK, '/applications', application)['case_id']}"


def _ensure_complaint(actors: Actors, days: Days) -> str:
    """Return the path of the complaint, which the first call reports."""
    report = {
        "grid": HOME_GRID,
        "text": "来电人下午五点去社区窗口办事，窗口已经关了，门上写的是五点半下班。",
        "complaint": True,
        "channel": "hotline",
        "occurred_at": days.at(-9, 17),
    }
    return f"/cases/{actors.post('hotline', '/cases', report)['case_id']}"


def _fetch_order(actors: Actors, days: Days) -> dict[str, Any]:
    """Return the complaint's order."""
    case_id = _ensure_complaint(actors, days).removeprefix("/cases/")
    (order,) = actors.get(_CIVIL_AFFAIRS, f"/department/orders?case_id={case_id}")["items"]
    return dict(order)
