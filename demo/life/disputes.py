"""A leak that waits for a mediator, and a quarrel that the grid worker has settled at the door."""

from demo.actors import Actors
from demo.life.setting import Days, get_head_id, get_home_code
from services.registry.demo import WORKER

_LEAK = {"text": "401卫生间漏水，泡坏了301的吊顶，两家为谁出钱维修争执不下。"}
_SHOE_RACK = {"text": "402把鞋柜摆在楼道里，对门嫌挡路，两家吵了起来。", "terms": "402三天内把鞋柜搬回屋里。"}


def record(actors: Actors, days: Days) -> None:
    """Record both disputes."""
    for words, flats in ((_LEAK, ("5-301", "5-401")), (_SHOE_RACK, ("5-402", "5-401"))):
        dispute = {
            "category": "0602",
            "household": get_home_code(flats[0]),
            "parties": [get_head_id(each) for each in flats],
            "occurred_at": days.at(-1, 15),
            "violence": False,
        }
        actors.post(WORKER, "/disputes", dispute | words)
