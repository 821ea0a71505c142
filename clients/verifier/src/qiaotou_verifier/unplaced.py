"""Cases that are not public are published at the place `-`, and only their counts by community."""

from collections.abc import Iterator, Mapping

from qiaotou_verifier.figures import Key, Ratio, Terms
from qiaotou_verifier.files import Object

NO_PLACE = "-"


def differences(shares: list[Object], found: Mapping[Key, Ratio]) -> Iterator[str]:
    """Yield where the communities' shares do not add up to the recomputed figures of the place `-`."""
    for each in shares:
        community, name = each["community"], each["figure"]
        most = each["numerator"] if name == "intensity" else each["denominator"]
        is_known = all(("community", group, name) in found for group in (community, NO_PLACE))
        if not is_known or not 0 <= each["numerator"] <= most or each["denominator"] < 0:
            yield f"{community} {name} is not a possible share"
    for (scope, group, name), ratio in found.items():
        if (scope, group) == ("community", NO_PLACE):
            total = tuple(
                sum(each[part] for each in shares if each["figure"] == name) for part in Ratio._fields
            )
            if total != (ratio.numerator, 0 if name == "intensity" else ratio.denominator):
                yield f"the shares of {name} do not add up to the cases without a place"


def distributed(
    shares: list[Object], found: Mapping[Key, Ratio], terms: Terms
) -> tuple[dict[Key, Ratio], Terms]:
    """Return figures and terms without the place `-`, and with each community's share added to it."""
    whole = {key: ratio for key, ratio in found.items() if key[1] != NO_PLACE}
    for each in shares:
        if (key := ("community", each["community"], each["figure"])) in whole:
            above, below = whole[key]
            whole[key] = Ratio(above + each["numerator"], below + each["denominator"])
    grids = {grid: community for grid, community in terms.community_of.items() if grid != NO_PLACE}
    intensity = ("district", "*", "intensity")
    whole[intensity] = Ratio(whole[intensity].numerator, len(grids) * terms.working_days)
    return whole, terms._replace(community_of=grids)
