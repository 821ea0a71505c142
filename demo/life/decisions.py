"""Topics, hearings, a consultation and an assembly."""

from demo.actors import Actors
from demo.life.setting import BUILDING, Days, get_head_id, get_home_code
from services.registry.demo import CLERK, COMMITTEE, RESIDENT, WORKER

_KINDERGARTEN = {
    "subject": "public_facility",
    "title": "小区内兴办幼儿园",
    "text": "小区适龄儿童较多，建议利用闲置的锅炉房旧址兴办一所幼儿园。",
}
_BINS = {
    "subject": "environment",
    "title": "垃圾桶挪到楼后",
    "text": "楼前的垃圾桶夏天气味大，建议挪到楼后，早晚各清运一次。",
}
_HOMEWORK = {
    "subject": "culture",
    "title": "活动室放学后对孩子开放",
    "text": "孩子四点半放学，大人六点才到家。能不能让孩子在活动室写作业？我们几个家长可以轮流看着。",
}
_REGISTERED = (("1-102", "for"), ("2-202", "for"), ("3-101", "against"), ("4-301", "neutral"))
_ANSWERS = (("1-101", 0), ("1-201", 0), ("2-101", 1), ("2-302", 0), ("3-102", 2), ("4-202", 0), ("5-101", 1))


def begin(actors: Actors, days: Days) -> None:
    """Announce both hearings."""
    _admit(actors, "committee-c01", _BINS)
    _announce_hearing(actors, days)
    _ensure_small_hearing(actors, days)


def record_small_hearing(actors: Actors, days: Days) -> None:
    """Publish what the neighbours have agreed."""
    record = {
        "attended": 17,
        "heard": "低层住户说音响太吵，上夜班的睡不好；舞蹈队说附近没有别的平地，愿意把声音调小。",
        "agreement": "晚上八点半以前结束，音箱背对居民楼，中考、高考期间停跳。",
    }
    actors.post(COMMITTEE, f"{_ensure_small_hearing(actors, days)}/record", record)


def consult(actors: Actors, days: Days) -> None:
    """Ask the building a question, convene an assembly, and have the resident raise a topic."""
    question = {
        "title": "11号楼的晾衣架装在哪儿",
        "text": "共建单位捐了三组晾衣架，请每户选一个位置，哪里选的人多就装在哪里。",
        "options": ["楼南侧花池旁", "东山墙空地", "车棚后面"],
        "places": [BUILDING],
        "closes_at": days.at(7, 18),
    }
    path = f"/consultations/{actors.post(COMMITTEE, '/consultations', question)['consultation_id']}"
    for flat, option in _ANSWERS:
        actors.post(WORKER, f"{path}/door-answers", {"household": get_home_code(flat), "option": option})
    assembly = {
        "rule": "CN-2026.residents",
        "title": "段南沟社区居民会议",
        "venue": "四矿俱乐部",
        "held_at": days.at(12, 15),
        "electorate": "households",
        "counts": {},
        "agenda": [{"question": "是否通过居委会工作报告？"}, {"question": "是否修订居民公约？"}],
    }
    actors.post(COMMITTEE, "/assemblies", assembly)
    actors.post(RESIDENT, "/topics", _HOMEWORK)


def _admit(actors: Actors, committee: str, topic: dict[str, str]) -> str:
    topic_id: str = actors.post(committee, "/topics", topic)["topic_id"]
    actors.post(committee, f"/topics/{topic_id}/admission", {"reason": "属居民公共事务，予以受理。"})
    return topic_id


def _announce_hearing(actors: Actors, days: Days) -> None:
    draft = {"topic_id": _admit(actors, COMMITTEE, _KINDERGARTEN), "title": "兴办幼儿园听证会", "seats": 15}
    hearing = f"/hearings/{actors.post(COMMITTEE, '/hearings', draft)['hearing_id']}"
    notice = {
        "venue": "社区活动室",
        "draw_source": "报名截止次日公布的双色球开奖号码",
        "registration_until": days.at(4, 17),
        "held_at": days.at(8, 9.5),
    }
    actors.post(COMMITTEE, f"{hearing}/notice", notice)
    actors.post(COMMITTEE, f"{hearing}/steps", {"step": "open_registration", "reason": ""})
    for flat, side in _REGISTERED:
        registration = {"person_id": get_head_id(flat), "capacity": "interested", "side": side}
        actors.post(CLERK, f"{hearing}/registrations", registration)


def _ensure_small_hearing(actors: Actors, days: Days) -> str:
    """Return the path of the small hearing, which the first call announces."""
    notice = {
        "title": "广场舞跳到几点",
        "text": "请舞蹈队和楼里的住户坐到一起，商量个大家都能接受的时间。",
        "venue": "11号楼前凉亭",
        "places": [BUILDING],
        "held_at": days.at(-20, 16),
    }
    return f"/small-hearings/{actors.post(COMMITTEE, '/small-hearings', notice)['small_hearing_id']}"
