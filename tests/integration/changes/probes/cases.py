"""Probes of reports, applications, mediations, petitions, work orders and supervisions."""

from services.registry.demo import derive_account_id
from tests.integration.changes.probe import Probe, Seen
from tests.integration.changes.world import CLERK

PAPERS = ["身份证", "户口簿", "本人银行卡或社保卡"]
LAMP_OFFICER, INSPECTOR = "officer-cgj", "inspector"
_CASE = """
SELECT closed_at IS NULL AND aside_at IS NULL AS is_open, grid, community,
    proceeding -> 'mediation' ->> 'mediator_id' AS mediator
FROM cases WHERE case_id = :id
"""
_ORDER = """
SELECT id, ended_at IS NULL AS is_open, community, parties -> 0 ->> 'assignee' AS assignee
FROM work_order WHERE case_id = :id
"""
_MESSAGES = "SELECT person, template FROM message WHERE case_id = :id ORDER BY position"


def list_told(world, case_id):
    """Return the recipient and template of each message about a case, unless the recipient is gone."""
    found = world.rows("notify", _MESSAGES, id=case_id)
    return tuple((str(to), template) for to, template in found if str(to) not in world.gone)


def report(world, person, category="0202", text="楼前的路灯不亮了。", **more):
    body = {
        "text": text,
        "category": category,
        "household": person.household,
        "caller": person.id,
        "channel": "counter",
        "occurred_at": world.now.isoformat(),
        "separate": True,
    }
    case_id = world.post(CLERK, "/cases", body | more)["case_id"]
    world.settle()
    return case_id


def apply(world, person):
    body = {"item": "old-age", "received": PAPERS, "applicant": person.id, "household": person.household}
    case_id = world.post(CLERK, "/applications", body)["case_id"]
    world.settle()
    return case_id


def name_parties(world, case_id, parties):
    consents = [{"person_id": each, "agrees": True} for each in parties]
    world.post(CLERK, f"/cases/{case_id}/mediation", {"parties": consents, "violence": False})


def mediate(world, person):
    parties = [person.id, world.neighbours[0]]
    body = {
        "category": "0602",
        "text": "两家为楼道里的花盆争执。",
        "occurred_at": world.now.isoformat(),
        "violence": False,
        "parties": parties,
        "household": person.household,
    }
    case_id = world.post(CLERK, "/disputes", body)["case_id"]
    world.settle()
    name_parties(world, case_id, parties)
    return case_id


def petition(world, person):
    return report(world, person, "0703", "请求补发早年的工龄补贴。")


def read_case(world, _person, case_id):
    row = world.row("intake", _CASE, id=case_id)
    return Seen(is_open=row.is_open, place=row.grid, owner=row.mediator, told=list_told(world, case_id))


def assign_order(world, person):
    case_id = report(world, person)
    order_id = world.row("dispatch", _ORDER, id=case_id).id
    world.post(
        LAMP_OFFICER,
        f"/department/orders/{order_id}/assignment",
        {"assignee": str(derive_account_id(LAMP_OFFICER))},
    )
    return case_id


def read_order(world, _person, case_id):
    row = world.row("dispatch", _ORDER, id=case_id)
    return Seen(is_open=row.is_open, place=row.community, owner=row.assignee, told=list_told(world, case_id))


def supervise(world, person):
    case_id = report(world, person)
    world.post(INSPECTOR, f"/cases/{case_id}/supervision", {"text": "请本周修好。", "due_on": world.day(5)})
    return case_id


def read_supervision(world, _person, case_id):
    row = world.row("dispatch", "SELECT ended_at FROM supervision WHERE case_id = :id", id=case_id)
    return Seen(is_open=row.ended_at is None, told=list_told(world, case_id))


PROBES = [
    Probe("report", report, read_case),
    Probe("application", apply, read_case),
    Probe("mediation", mediate, read_case),
    Probe("petition", petition, read_case),
    Probe("work order", assign_order, read_order, staff=(LAMP_OFFICER,)),
    Probe("supervision of a case", supervise, read_supervision, staff=(INSPECTOR,)),
]
