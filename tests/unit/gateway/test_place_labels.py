from datetime import date

from contracts.registry.views.reference import PlaceView
from gateway.place_labels import index_place_labels

TREE = (
    ("d", "district", None, "矿区"),
    ("s", "street", "d", "青石镇"),
    ("v", "community", "s", "柳树湾村"),
    ("v-1", "grid", "v", "第一网格"),
    ("w", "community", "s", "北岭社区"),
    ("w-1", "grid", "w", "第一网格"),
    ("w-2", "grid", "w", "第二网格"),
    ("c", "community", "d", "桥头社区"),
    ("c-1", "grid", "c", "桥头第一网格"),
)


def test_a_place_under_a_street_is_labelled_with_the_place_above_it() -> None:
    places = (
        PlaceView(
            code=code,
            tier=tier,
            parent=parent,
            name_zh=name,
            name_en=name,
            fictional=True,
            valid_from=date(2012, 1, 1),
            valid_to=None,
        )
        for code, tier, parent, name in TREE
    )
    assert {key: name.zh for key, name in index_place_labels(places).items()} == {
        "unknown": "地点不明",
        "d/label": "全区",
        "v/label": "青石镇 › 柳树湾村",
        "v-1/label": "青石镇 › 柳树湾村",
        "w/label": "青石镇 › 北岭社区",
        "w-1/label": "北岭社区 › 第一网格",
        "w-2/label": "北岭社区 › 第二网格",
    }
