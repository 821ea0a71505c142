"""The standards for a community's rooms. Pure."""

from collections import Counter
from collections.abc import Iterable

from contracts.registry.views.community import Premises, PremisesUse, PremisesWarning

SMALLEST_CENTRE_HUNDREDTHS_M2 = 100 * 100


def find_premises_warnings(in_use: Iterable[Premises]) -> tuple[PremisesWarning, ...]:
    """Return a warning for each standard of floor area that a community's rooms do not meet.

    If no service centre is on record, there is no warning that the centre is too small.
    """
    area = Counter[PremisesUse]()
    for each in in_use:
        area[each.use] += each.area_hundredths_m2
    applies = {
        PremisesWarning.SMALL_CENTRE: 0 < area[PremisesUse.CENTRE] < SMALLEST_CENTRE_HUNDREDTHS_M2,
        PremisesWarning.OFFICES_EXCEED_ACTIVITY: area[PremisesUse.OFFICE] > area[PremisesUse.ACTIVITY],
    }
    return tuple(warning for warning, is_due in applies.items() if is_due)
