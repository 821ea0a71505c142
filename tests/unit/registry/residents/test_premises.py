import pytest

from contracts.registry.views.community import Premises, PremisesUse, Tenure
from services.registry.care.community.premises import find_premises_warnings


@pytest.mark.parametrize(
    ("rooms", "warnings"),
    [
        ([], ()),
        ([("centre", 99), ("shared", 50)], ("small_centre",)),
        ([("centre", 60), ("centre", 40), ("office", 30), ("activity", 30)], ()),
        ([("office", 31), ("activity", 30), ("shared", 50)], ("offices_exceed_activity",)),
    ],
)
def test_rooms_are_added_up_by_use_and_shared_ones_count_for_nothing(rooms, warnings):
    found = [
        Premises(use=PremisesUse(use), area_hundredths_m2=100 * m2, tenure=Tenure.OWNED, step_free=True)
        for use, m2 in rooms
    ]
    assert find_premises_warnings(found) == warnings
