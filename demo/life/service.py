"""Offices and their numbers, the directory, announcements and ready-made replies."""

from contracts.registry.events import Tier
from demo.actors import Actors
from demo.district.company import COMPANY
from demo.district.streets import OFFICES
from demo.life.community_life import COMMUNITIES, CommunityLife
from demo.life.setting import BUILDING, DISPATCHER, OFFICER, Days, get_elder_id, get_home_code
from services.registry.demo import CLERK, HOME_GRID, OPERATOR, SETTLED, derive_account_id
from services.registry.places import reference_data

# No area has the code 0000, and no company the region 99.
_OFFICE = {"number": "0000-0000202", "hours": "每天 8:30-18:00", "location": "四矿小区12号楼旁网格驿站"}
_CENTRE = {"label": "区指导中心", "number": "0000-0000100"}
_SONS_PHONE = "12090000001"
# Minutes without a rescuer's signature, and who is alerted then.
_DUTY_LIST = ((10, (DISPATCHER,)), (20, ("inspector",)))
_HOURS = "周一至周五 8:30-17:30"
# The communities have their own, and the sandbox is no office.
_WITHOUT_PHONE = ("COM", "SBX")
_PROVIDERS = (
    ("老张水电维修部", "92990303MA00000013", "修水管、换电线、通下水，老人免上门费"),
    ("邻家家政服务部", "92990303MA00000026", "保洁、助浴、陪诊"),
)
_REPLIES = (
    (OPERATOR, "已到现场查看，正在安排处理。"),
    (OFFICER, "已清理完毕，今后将加强这一带的巡查。"),
)


def open_offices(actors: Actors, _days: Days) -> None:
    """Fill the directory, and set the numbers and replies that the staff need."""
    actors.post(CLERK, f"/offices/{HOME_GRID}", _OFFICE)
    district = actors.get(OPERATOR, "/district")
    names = {each: district[each] for each in ("code", "name_zh", "name_en")}
    actors.post(OPERATOR, "/district", names | {"phones": [_CENTRE]})
    CommunityLife(actors).begin()
    for number, (name, credit_code, services) in enumerate(_PROVIDERS, 1):
        provider = {"credit_code": credit_code, "phone": f"0000-00080{number:02}", "services": services}
        actors.post(CLERK, "/directory", {"name": name, "provider": provider})
    for login, text in _REPLIES:
        actors.post(login, "/replies", {"text": text, "shared": login == OPERATOR})


def open_other_offices(actors: Actors, _days: Days) -> None:
    """Set the duty list, every unit's duty phone, and the numbers of the other centres and grids."""
    levels = [
        {"after_min": minutes, "accounts": [str(derive_account_id(each)) for each in logins]}
        for minutes, logins in _DUTY_LIST
    ]
    actors.post(OPERATOR, "/duty-list", {"levels": levels})
    data = reference_data.read()
    communities = [each.code for each in data.places if each.tier is Tier.COMMUNITY]
    bodies = (*data.departments, COMPANY, *OFFICES)
    departments = [each.code for each in bodies if each.code not in _WITHOUT_PHONE]
    for number, unit in enumerate((*departments, *communities), 1):
        actors.post(DISPATCHER, "/duty-phones", {"unit": unit, "phone": f"0000-00090{number:02}"})
    for code in (each for each in communities if each not in COMMUNITIES):
        centre = {"number": f"0000-000{code[1:]}00", "hours": _HOURS, "location": "党群服务中心一层"}
        actors.post(f"clerk-{code}", f"/offices/{code}", centre)
    for grid in (each.code for each in data.places if each.tier is Tier.GRID and each.parent == SETTLED):
        if grid not in {f"{SETTLED}-g01", HOME_GRID}:
            actors.post(CLERK, f"/offices/{grid}", {"number": f"0000-00002{grid[-2:]}", "hours": _HOURS})


def take_applications(actors: Actors, _days: Days) -> None:
    """Take two applications for the old-age allowance, one of them without the bank card."""
    papers = ["身份证", "户口簿", "本人银行卡或社保卡"]
    for flat, received in (("5-401", papers[:2]), ("1-301", papers)):
        applicant = {"applicant": get_elder_id(flat), "household": get_home_code(flat)}
        actors.post(CLERK, "/applications", {"item": "old-age", "received": received, **applicant})


def change_phones(actors: Actors, _days: Days) -> None:
    """Enter one son's number for two old people, which gives the inspector a suspicious change to confirm."""
    for flat in ("3-302", "4-502"):
        change = {"phone": _SONS_PHONE, "reason": "老人的手机停机了，到窗口改留儿子的号码。"}
        actors.post(CLERK, f"/people/{get_elder_id(flat)}/corrections", change)


def announce_clinic(actors: Actors, days: Days) -> None:
    """Announce the hospital's free clinic."""
    _announce(
        actors,
        CLERK,
        f"{HOME_GRID}-s15",
        f"{_format_date(days, 5)}上午，四矿职工医院在15号楼前义诊，免费量血压、测血糖。测血糖请空腹。",
    )


def announce_water_cut(actors: Actors, days: Days) -> None:
    """Announce a cut in the water supply."""
    _announce(
        actors,
        DISPATCHER,
        BUILDING,
        f"因更换供水阀门，11号楼{_format_date(days, 2)}9:00至15:00停水，请提前存水。",
    )


def _announce(actors: Actors, login: str, place: str, text: str) -> None:
    actors.post(login, "/announcements", {"places": [place], "text": text, "public": True})


def _format_date(days: Days, day: int) -> str:
    moment = days.moment(day, 0)
    return f"{moment.month}月{moment.day}日"
