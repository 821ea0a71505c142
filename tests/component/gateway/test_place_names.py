import pytest

from gateway.place_names import PlaceNames
from tests.support.named_places import PLACES

NAMES = PlaceNames(PLACES)


@pytest.mark.parametrize(
    ("text", "codes"),
    [
        ("四矿小区五号楼二单元", "s5"),
        ("四矿十五幢", "s15"),
        ("四矿小区的 ０５＃", "s5"),
        ("四矿小区路灯坏了，在5栋门口", "s5"),
        ("四矿小区五栋楼下", "s5"),
        ("四矿小区五栋楼都停水", "s1 s15 s5"),
        ("四矿小区51号楼", "s1 s15 s5"),
        ("桥头1区小区第二栋", "q2"),
        ("桥头一区a栋", "qa"),
        ("纺织宿舍七号楼", "q2"),
        ("四矿小区专家楼", "s1"),
        ("四矿1栋", "s1"),
        ("段南沟第2网格", "g2"),
        ("段南沟第二网格四矿小区", "s15"),
        ("从四矿5栋到桥头一区2栋", "s5 q2"),
        ("四矿5栋和桥头一区2栋都停水，5栋最久", "s5 q2"),
        ("我们小区15号楼", "s15"),
        ("阳光花园15号楼", ""),
        ("桥头十一区2号楼", ""),
        ("我在四矿上班", ""),
    ],
)
def test_places_are_found_as_people_write_them(text: str, codes: str) -> None:
    assert [each.code for each in NAMES.find([text], near="g1")] == codes.split()


@pytest.mark.parametrize(
    ("address", "text", "grid"),
    [
        ("四矿小区五号楼", "桥头一区也是", "g1"),
        ("四矿小区", "十五栋停水", "g2"),
        ("桥头一区", "", "g3"),
        ("四矿小区", "", None),
        ("5号楼", "", None),
    ],
)
def test_the_address_counts_first_and_the_text_narrows_it(address: str, text: str, grid: str | None) -> None:
    found = NAMES.read([address, text])
    assert (found and found.code) == grid
