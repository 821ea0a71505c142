"""A few buildings and a grid, to be found by their names."""

from datetime import date

from contracts.registry.views.reference import EarlierName, PlaceView


def _place(code: str, parent: str, name: str, *earlier: str, tier: str = "building") -> PlaceView:
    return PlaceView(
        code=code,
        tier=tier,
        parent=parent,
        name_zh=name,
        name_en="",
        fictional=True,
        valid_from=date(2012, 6, 1),
        valid_to=None,
        earlier_names=tuple(
            EarlierName(name_zh=each, name_en="", until=date(2020, 1, 1)) for each in earlier
        ),
    )


PLACES = (
    _place("s1", "g1", "四矿小区1号楼（又名红楼、专家楼）"),
    _place("s5", "g1", "四矿小区5号楼"),
    _place("s15", "g2", "四矿小区15号楼"),
    _place("q2", "g3", "桥头一区2号楼", "纺织宿舍7栋"),
    _place("qa", "g3", "桥头一区A座"),
    _place("g2", "c1", "段南沟第二网格", tier="grid"),
)
