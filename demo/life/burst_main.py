"""A burst water main under repair. It is far from the visitor's home, so her reports never join it."""

from demo.actors import Actors
from demo.district.names import make_caller
from demo.life.setting import DISPATCHER, Days

_GRID, _CATEGORY, _LEAD = "c05-g02", "0204", "GSS"
_CALLS = (
    ("b01", "家里突然没水了，想问什么时候能来。"),
    ("b02", "楼前的路面往外冒水，家里水压很小。"),
    ("b03", "停水了，家里有老人，能不能送点水来。"),
)
_HELP = "已回电，送水车到后先给老人送两桶。"
# Above the numbers of the sample cases.
_FIRST_CALLER = 2000


def begin(actors: Actors, days: Days) -> None:
    """Open the incident, take its calls, and answer the last one, which asks for help."""
    main_id = _open(actors, days)
    starts_at = actors.get(DISPATCHER, f"/incidents/{main_id}/public")["starts_at"]
    call = {"incident": main_id, "category": _CATEGORY, "channel": "hotline", "occurred_at": starts_at}
    for number, (building, text) in enumerate(_CALLS, _FIRST_CALLER):
        caller = actors.post("hotline", "/people/callers/notes", make_caller(number))["caller"]
        report = call | {"building": f"{_GRID}-{building}", "text": text, "caller": caller}
        case_id = actors.post("hotline", "/cases", report)["case_id"]
    actors.post(DISPATCHER, f"/cases/{case_id}/help", {"text": _HELP})
    officer = f"officer-{_LEAD.lower()}"
    order = actors.wait_for_item(officer, f"/department/orders?case_id={main_id}")
    actors.post(officer, f"/department/orders/{order['order_id']}/signature", {})


def _open(actors: Actors, days: Days) -> str:
    terms = {"title": "松园二区供水管道抢修", "category": _CATEGORY, "lead": _LEAD, "places": [_GRID]}
    text = "供水主管破裂，正在开挖更换。送水车停在2号楼前。"
    opening = {"terms": terms, "text": text, "estimate": days.at(1, 18)}
    return str(actors.post(DISPATCHER, "/incidents", opening)["incident_id"])
