"""Words that put a home on the roll call. The examples are model-labelled."""

import pytest

from services.intake.incident.needs.wording import mentions_need


@pytest.mark.parametrize(
    "text",
    [
        "停水了，我爱人在家做腹膜透析",
        "我妈８６岁，一个人住",
        "孩子才三个月，没水冲奶粉",
        "媳妇怀孕八个月了",
        "我坐轮椅，下不去楼",
        "制氧机没电了",
        "没有老人，但是有个病人",
        "问一下有没有老人的送水服务",
        "No power, and my father is on oxygen",
    ],
)
def test_illness_age_infants_pregnancy_disability_and_equipment_count(text: str) -> None:
    assert mentions_need("我家也受到影响。", text)


@pytest.mark.parametrize(
    "text",
    [
        "我家也受到影响。",
        "水管老出毛病，又停水了",
        "家里没有老人和小孩，就是想问几点来水",
        "幼儿园旁边的楼也停了",
        "孩子明天还要上学",
        "3号楼802停水，已经70分钟了",
        "Still no water. When will it be back?",
    ],
)
def test_ordinary_reports_and_denials_do_not(text: str) -> None:
    assert not mentions_need(text)
