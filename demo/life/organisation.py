"""The community's money, tasks, agreements and Party work, and a planned reorganisation."""

from itertools import product

from demo.actors import Actors
from demo.life.setting import BUILDING, DISPATCHER, OFFICER, Days
from services.registry.demo import CLERK, COMMITTEE, HOME_GRID, RESIDENT, SETTLED, derive_account_id

_FEN = 100
_BUDGETS = (("c01", 120_000), (SETTLED, 100_000))
# Day, fund, yuan, payee and purpose.
_PAYMENTS = (
    (-30, "work", 1_860, "桥北五金店", "更换楼道声控灯62盏"),
    (-26, "party", 740, "青松书店", "党员学习用书"),
    (-23, "work", 326, "晨光文印部", "印制表决票和公告"),
    (-20, "work", 4_200, "永固维修队", "活动室屋顶补漏"),
)
# Unit, contact, and pledges with their days.
_AGREEMENTS = (
    ("四矿职工医院", "工会 王主任", (("为社区老人义诊一次", 5), ("举办急救知识讲座", 75))),
    ("段南沟小学", "总务处 刘老师", (("捐赠三组晾衣架", 20), ("假期向居民开放操场", 120))),
)
_PARTY_UNITS = (("四矿小区党支部", [f"{SETTLED}-g01", HOME_GRID]), ("11号楼党小组", [BUILDING]))


def begin(actors: Actors, days: Days) -> None:
    """Grant budgets, sign agreements, organise Party work and assign a task."""
    _grant_budgets(actors, first_document=41)
    for unit, contact, pledges in _AGREEMENTS:
        terms = {"unit": unit, "contact": contact, "starts_on": days.on(-33), "ends_on": days.on(331)}
        pledged = [{"about": about, "due_on": days.on(day)} for about, day in pledges]
        agreement = actors.post(CLERK, "/agreements", {**terms, "pledges": pledged})["agreement_id"]
        actors.post(CLERK, f"/agreements/{agreement}/signatures", {})
    for secretary in (COMMITTEE, OFFICER):
        actors.post(DISPATCHER, "/party/secretaries", {"account_id": str(derive_account_id(secretary))})
    for name, places in _PARTY_UNITS:
        actors.post(COMMITTEE, "/party/units", {"name": name, "places": places})
    actors.post(COMMITTEE, f"{_ensure_offer(actors)}/acceptance", {})
    _ensure_leaflet_task(actors, days)


def carry_on(actors: Actors, days: Days) -> None:
    """Record payments and a member's service, finish one task and assign another, and plan a new grid."""
    for number, (day, fund, yuan, payee, purpose) in enumerate(_PAYMENTS, 17):
        payment = {
            "fund": fund,
            "amount_fen": yuan * _FEN,
            "payee": payee,
            "purpose": purpose,
            "to_person": False,
        }
        actors.post(
            COMMITTEE, "/funds/payments", {**payment, "day": days.on(day), "document": f"记字第{number}号"}
        )
    service = {"day": days.on(-24), "minutes": 120, "what": "教老人用手机挂号"}
    actors.post(COMMITTEE, f"{_ensure_offer(actors)}/services", service)
    task = _ensure_leaflet_task(actors, days)
    actors.post(COMMITTEE, f"{task}/arrivals", {"amount_fen": 1_500 * _FEN, "document": "银收第9号"})
    actors.post(COMMITTEE, f"{task}/completion", {"text": "二十栋楼都发到了，没人在家的插在门上。"})
    _ensure_task(
        actors, "协助摸排各小区的卫生死角，列出位置，由我局统一清运。", yuan=2_400, due_on=days.on(16)
    )
    grid = {"code": f"{SETTLED}-g11", "community": SETTLED}
    names = {"name_zh": "段南沟第十一网格", "name_en": "Duannangou grid 11"}
    plan = {"founded": [grid | names], "moved": [{"place": f"{HOME_GRID}-s20", "to": grid["code"]}]}
    draft = {"title": "段南沟社区增设第十一网格", "effective_on": days.on(60), "plan": plan}
    planned = actors.post(DISPATCHER, "/reorganisations", draft)["reorganisation_id"]
    actors.post(DISPATCHER, f"/reorganisations/{planned}/consultation", {"until": days.on(14)})


def begin_year(actors: Actors) -> None:
    """Grant the budgets of a new year, whose accounts would be empty otherwise."""
    _grant_budgets(actors, first_document=1)


def _grant_budgets(actors: Actors, *, first_document: int) -> None:
    for number, (community, yuan) in enumerate(_BUDGETS, first_document):
        budget = {"community": community, "amount_fen": yuan * _FEN, "document": f"区财社字第{number}号"}
        actors.post(DISPATCHER, "/funds/budgets", budget)


def _ensure_offer(actors: Actors) -> str:
    """Return the path of the resident's offer as a Party member, which the first call makes."""
    offer = {"offer": "可以教老人用智能手机，也能辅导小学作业", "reach": "周末上午都在家", "home": "CGJ"}
    actors.post(RESIDENT, "/party/offers", offer)
    return f"/party/offers/{actors.get(RESIDENT, '/party/offers')['items'][0]['offer_id']}"


def _ensure_leaflet_task(actors: Actors, days: Days) -> str:
    return _ensure_task(actors, "协助向四矿小区住户发放垃圾分类宣传册。", yuan=1_500, due_on=days.on(-16))


def assign_chores(actors: Actors, days: Days) -> None:
    """Assign a chore to dispute, one that awaits its ruling, a check and a list."""
    _ensure_task(actors, "动员200名居民下载注册“城管通”手机应用，每周报送截图。", yuan=0, due_on=days.on(9))
    fees = _ensure_task(actors, "上门代收沿街商户的垃圾处理费。", yuan=100, due_on=days.on(12))
    actors.post(
        COMMITTEE, f"{fees}/dispute", {"ground": "off_list", "reason": "收费是部门的职责，清单里没有。"}
    )
    check = {"kind": "check", "subject": "premises", "questions": ["门前无堆物", "垃圾分类投放"]}
    _ensure_task(actors, "排查沿街商铺“门前三包”情况。", yuan=800, due_on=days.on(20), request=check)
    elders = {"kind": "list", "people": {"min_age": 80}, "wants_names": True}
    _ensure_task(
        actors, "提供高龄老人名单，以便上门收运大件垃圾。", yuan=200, due_on=days.on(18), request=elders
    )


def _ensure_task(actors: Actors, text: str, *, yuan: int, due_on: str, **more: object) -> str:
    """Return the path of a task, which the first call assigns."""
    task = {"community": SETTLED, "item": "environment_help", "text": text, "due_on": due_on}
    funding = {"funding_fen": yuan * _FEN, "funding_on": due_on}
    return f"/tasks/{actors.post(OFFICER, '/tasks', {**task, **funding, **more})['task_id']}"


def post_report(actors: Actors, days: Days) -> None:
    """Post the report of each community with a budget, for the quarter in which the money was spent."""
    then = days.moment(-19, 0)
    texts = [{"subject": "plans", "text": "继续走访独居老人，把居民议定的事逐件办完。"}]
    for (community, _), step in product(_BUDGETS, ("report-draft", "reports")):
        actors.post(
            f"committee-{community}",
            f"/communities/{community}/{step}",
            {"year": then.year, "quarter": (then.month + 2) // 3, "texts": texts},
        )
