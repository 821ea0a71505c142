"""Views of lists of residents, and the filter that selects them."""

from datetime import date
from enum import StrEnum
from typing import Annotated

import msgspec

from contracts.limits import Code, described, limited
from contracts.registry.views.facts import HomeTenure, Hukou, Sex

_Age = Annotated[int, limited(minimum=0, maximum=150)]


class CareNeed(StrEnum):
    """A care need, named like its field in `PersonFacts`."""

    LIVES_ALONE = "lives_alone"  # 独居
    HAS_DISABILITY = "has_disability"  # 残疾
    LIMITED_MOBILITY = "limited_mobility"  # 行动不便
    NEEDS_POWER = "needs_power"  # 依赖用电医疗设备
    ON_ALLOWANCE = "on_allowance"  # 低保或特困
    CHILD_WITHOUT_CARER = "child_without_carer"  # 无人照护儿童


class PeopleFilter(msgspec.Struct, frozen=True, kw_only=True):
    """Conditions that present residents must all meet. Both limits of the age are included."""

    place: Annotated[Code, described("A community, a grid, or anything below it.")] | None = None
    min_age: _Age | None = None
    max_age: _Age | None = None
    age_on: Annotated[date, described("The day on which ages count; by default today.")] | None = None
    sex: Sex | None = None
    hukou: Hukou | None = None
    tenure: HomeTenure | None = None
    needs: Annotated[tuple[CareNeed, ...], limited(maxItems=len(CareNeed))] = ()
    any_need: Annotated[bool, described("Whether one of `needs` is enough.")] = False
