"""Reading the place of a matter from invented letters, in a district with villages and a town centre."""

import time
from datetime import date

import pytest

from contracts.intake.titles import add_title
from contracts.registry.views.reference import PlaceView
from contracts.vocabulary import MentionSource
from gateway.place_names import PlaceNames
from gateway.tickets.parsing import TicketRow
from gateway.tickets.placing import Placing


def a_place(code: str, tier: str, parent: str | None, name: str) -> PlaceView:
    names = {"name_zh": name, "name_en": ""}
    return PlaceView(
        code=code, tier=tier, parent=parent, fictional=True, valid_from=date.min, valid_to=None, **names
    )


TOWNS = {
    "青石镇": "柳树湾村委会 杏岭村村民委员会 王村委会 青石街社区居委会 槐坪村委会",
    "白鹤镇": "杏岭村委会 苇塘村委会 松坡街社区居民委员会",
    "和平街道办事处": "幸福社区居委会 建设社区居委会 火车站社区居委会",
    "城关街道": "南苑社区",
}
NAMES = PlaceNames(
    [
        a_place("d", "district", None, "云溪县"),
        *(a_place(town[:2], "street", "d", town) for town in TOWNS),
        *(
            a_place(f"{town[:2]}/{each[:2]}", "community", town[:2], each)
            for town, villages in TOWNS.items()
            for each in villages.split()
        ),
        a_place("g1", "grid", "和平/幸福", "幸福社区第一网格"),
        a_place("g2", "grid", "和平/幸福", "幸福社区第二网格"),
        a_place("b1", "building", "g1", "翠柳花园1号楼"),
        a_place("b2", "building", "g2", "翠柳花园2号楼"),
    ]
)


def read(*texts: str) -> str | None:
    found = NAMES.read(texts)
    return found and found.code


@pytest.mark.parametrize(
    ("text", "code"),
    [
        ("我是青石镇柳树湾村的村民", "青石/柳树"),
        ("柳树湾村停水了", "青石/柳树"),
        ("我家在柳树湾，停水了", "青石/柳树"),
        ("苇塘三组的路坏了", "白鹤/苇塘"),
        ("青石镇槐坪的路坏了", "青石/槐坪"),
        ("云溪青石的路坏了", "青石"),
        ("青石派出所不给办户口", "青石"),
        ("青石乡槐坪社区", "青石/槐坪"),
        ("青石社区的路灯", "青石/青石"),
        ("我是松坡乡的农民", "白鹤"),
        ("我是云溪县怀坪村的", "青石/槐坪"),
        ("家住王村", "青石/王村"),
        ("青石鎮柳樹灣村", "青石/柳树"),
        ("青石镇枣沟村没有信号", "青石"),
        ("和平街道办幸福社区", "和平/幸福"),
        ("关于幸福社区停水的问题", "和平/幸福"),
        ("我住在建设社区", "和平/建设"),
        ("翠柳花园停水", "和平/幸福"),
        ("幸福社区翠柳花园二栋停水", "g2"),
    ],
)
def test_a_place_is_read_in_its_usual_forms(text: str, code: str) -> None:
    assert read(text) == code


@pytest.mark.parametrize(
    ("text", "code"),
    [
        ("杏岭村停水", None),
        ("白鹤镇杏岭村停水", "白鹤/杏岭"),
        ("杏岭村停水，青石镇政府不管", "青石/杏岭"),
        ("白鹤镇王村停水", "白鹤"),
        ("柳树湾村和槐坪村都停水，槐坪村最久", "青石"),
        ("青石镇至白鹤镇的班车停了", None),
    ],
)
def test_namesakes_and_lists_give_only_what_is_certain(text: str, code: str | None) -> None:
    assert read(text) == code


@pytest.mark.parametrize(
    "text",
    [
        "希望建设社区食堂",
        "努力打造幸福社区",
        "愿世界和平，家家幸福",
        "和平路和建设大道的路口堵车",
        "青石中学乱收费",
        "我住在白鹤路12号",
        "柳树湾地铁站的电梯坏了",
        "我在火车站丢了包",
        "上槐坪村没有信号",
        "小王村长不在",
        "隔壁苇塘村早就修好了",
        "我在平川县城关镇打工",
        "平川县石桥镇苇塘村的厂子排污",
        "我是云溪县人，在平川县青石镇买的房",
    ],
)
def test_everyday_words_landmarks_and_other_counties_are_no_place(text: str) -> None:
    assert read(text) is None


@pytest.mark.parametrize(
    ("text", "code"),
    [
        ("我是青石镇槐坪村村民，在白鹤镇苇塘村的工地干活，没拿到工资", "白鹤/苇塘"),
        ("家住南苑社区，幸福社区门口的井盖没了", "和平/幸福"),
        ("家住青石镇槐坪村，我在翠柳花园1号楼买的房漏水", "g1"),
        ("我是槐坪村村民，孩子在白鹤镇上学，村里的桥断了", "青石/槐坪"),
        ("我是槐坪村村民，路一直没修，苇塘村早就修好了", "青石/槐坪"),
    ],
)
def test_the_place_of_the_matter_beats_the_writers_home(text: str, code: str) -> None:
    assert read(text) == code


@pytest.mark.parametrize(
    ("title", "text", "source", "words"),
    [
        ("青石镇槐坪村停水", "苇塘村有水", MentionSource.TITLE, "青石镇槐坪村"),
        ("青石镇停水", "您好！我是杏岭村的", MentionSource.TEXT, "杏岭村"),
        ("停水", "您好，翠柳花园 二栋停水", MentionSource.TEXT, "翠柳花园 二栋"),
    ],
)
def test_a_mention_says_where_its_words_stand(title, text, source, words) -> None:
    parts = {MentionSource.TITLE: title, MentionSource.TEXT: text}
    found = NAMES.find_mention(parts)
    assert (found.source, parts[found.source][found.start : found.end]) == (source, words)


@pytest.mark.parametrize(
    ("cells", "code", "mentioned", "in_doubt"),
    [
        ({"text": "怎么办医保"}, "unknown", None, False),
        ({"text": "槐坪村停水"}, "unknown", "青石/槐坪", False),
        ({"place": "和平"}, "和平", None, False),
        ({"place": "白鹤镇", "text": "杏岭村停水"}, "白鹤", "白鹤/杏岭", False),
        ({"place": "白鹤镇", "address": "杏岭村三组"}, "白鹤/杏岭", None, False),
        ({"place": "白鹤镇", "text": "槐坪村停水"}, "白鹤", None, True),
        ({"address": "翠柳花园", "text": "2号楼停水"}, "和平/幸福", "g2", False),
    ],
)
def test_a_tickets_columns_state_its_place_and_its_words_only_mention_one(cells, code, mentioned, in_doubt):
    empty = dict.fromkeys(TicketRow._fields, "")
    found = Placing(NAMES, {}).place(TicketRow(**empty | cells))
    assert (found.code, found.mention and found.mention.code, found.in_doubt) == (code, mentioned, in_doubt)


def test_reading_takes_linear_time_among_thousands_of_names() -> None:
    stems = [chr(0x5C40 + at // 60) + chr(0x6C40 + at % 60) for at in range(3_000)]
    names = PlaceNames(a_place(each, "community", None, f"{each}村") for each in stems)

    def measure(count: int) -> float:
        start = time.process_time()
        assert names.read(["".join(f"我在{each}村" for each in stems[:count])])
        return time.process_time() - start

    assert min(measure(3_000) for _ in range(3)) < 30 * min(measure(300) for _ in range(3))


def test_the_words_of_a_ticket_are_found_in_the_text_of_its_case():
    ticket = TicketRow(**dict.fromkeys(TicketRow._fields, "") | {"title": "停水", "text": "我是槐坪村的"})
    found = Placing(NAMES, {}).place(ticket).mention
    assert add_title(ticket.title, ticket.text)[found.start : found.end] == "槐坪村"
