"""A change that moves a building names both grids."""

from datetime import date

from msgspec.structs import replace

from contracts.registry.events import Tier
from services.registry.places.organisation.place import Place
from services.registry.places.organisation.version import KINDS, Version

DAY = date(2026, 3, 2)


def test_the_change_of_a_moved_building_names_its_old_and_its_new_grid() -> None:
    before = Place(
        code="b1",
        tier=Tier.BUILDING,
        parent="g1",
        name_zh="1号楼",
        name_en="1",
        fictional=True,
        valid_from=DAY,
    )
    moved = Version(
        kind=KINDS[Place], code="b1", since=DAY, definition=replace(before, parent="g2"), by="system"
    )
    assert [(each.field, each.before, each.after) for each in moved.to_view(before).fields] == [
        ("parent", "g1", "g2")
    ]
    assert "parent" not in {each.field for each in moved.to_view(None).fields}
