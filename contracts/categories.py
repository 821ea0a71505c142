"""What a category 类别 is. Rules read these traits and never a code, which each district chooses. Pure."""

from enum import StrEnum
from typing import Annotated

import msgspec

from contracts.limits import Code, described
from contracts.procedures import PROCEDURES, CaseAudience, Procedure, pick_narrowest


class Purpose(StrEnum):
    """用途: a job for which the system needs exactly one category. Only one current category may have it."""

    GAS_LEAK = "gas_leak"  # 燃气泄漏救援
    LIFT_RESCUE = "lift_rescue"  # 电梯困人救援
    FIRE = "fire"  # 火灾、爆炸、人员被困
    DISASTER = "disaster"  # 洪水、滑坡、坍塌
    VIOLENCE = "violence"  # 暴力、轻生、走失
    RESCUE = "rescue"  # 其他紧急救援
    WATCH_ALARM = "watch_alarm"  # 守望未见平安
    STAFF_COMPLAINT = "staff_complaint"  # 投诉工作人员
    GENERAL_ENQUIRY = "general_enquiry"  # 窗口咨询
    ERRAND = "errand"  # 民事代办
    HOUSEHOLD_SERVICE = "household_service"  # 家政服务投诉
    NEIGHBOUR_DISPUTE = "neighbour_dispute"  # 邻里纠纷


DANGERS = (
    Purpose.GAS_LEAK,
    Purpose.LIFT_RESCUE,
    Purpose.FIRE,
    Purpose.DISASTER,
    Purpose.VIOLENCE,
    Purpose.RESCUE,
)
# A change that would leave one of these without a category in force is refused.
REQUIRED_PURPOSES = (*DANGERS, Purpose.WATCH_ALARM, Purpose.STAFF_COMPLAINT)
# The group that gathers the built-in categories beside a district's whole list.
OTHER_MATTERS = "S-OTHER"


class Flag(StrEnum):
    """A property that any number of categories may have. A category without flags is handled cautiously."""

    # Its cases are about things in public places, so the district may put it on the public list.
    PUBLISHABLE = "publishable"
    # Its cases may be combined into an announced incident, such as a heating failure.
    OUTAGE = "outage"
    # It is a service that residents apply for, and stands in the catalogue 办事指南.
    CATALOGUE = "catalogue"
    # It is an application that only asks a question, so it has no applicant, papers or decision.
    ENQUIRY = "enquiry"
    # 信访积案: its petitions need a leader.
    BACKLOG = "backlog"
    # It is about property companies, so none of them may lead it.
    ABOUT_PROPERTY_COMPANY = "about_property_company"
    # It may concern a household, so recurring problems are grouped only by a named place. Without this,
    # a private category makes none.
    GROUPED_BY_NAME = "grouped_by_name"
    # 书面答复: its cases are answered in writing, unless a dispatcher decides otherwise.
    WRITTEN = "written"
    # It is about somebody's means, health or family: of local staff, only the clerks read its cases.
    PERSONAL = "personal"
    # The published figures count its cases apart from the headline, as disputes or as petitions.
    COUNTED_AS_DISPUTE = "counted_as_dispute"
    COUNTED_AS_PETITION = "counted_as_petition"


# For a view that has a case's `category` without its traits.
Meaning = Annotated[int, described("The meaning of the category's code that this was classified with.")]


class Traits(msgspec.Struct, frozen=True, kw_only=True):
    """What a category is. A case keeps the traits that its category had when it was classified."""

    procedure: Procedure = Procedure.REPAIR
    purposes: tuple[Purpose, ...] = ()
    flags: tuple[Flag, ...] = ()
    resembles: (
        Annotated[Code, described("The standard category whose sample words and examples it uses.")] | None
    ) = None
    meaning: Annotated[
        int, described("Rises when the code gets another meaning; nothing of the earlier one applies then.")
    ] = 1

    @property
    def audience(self) -> CaseAudience:
        """Which staff may read its cases."""
        usual = PROCEDURES[self.procedure].audience
        return pick_narrowest(usual, CaseAudience.WINDOW) if Flag.PERSONAL in self.flags else usual

    @property
    def is_indispensable(self) -> bool:
        """Whether the district cannot do without the category, so that only an equivalent may replace it.

        These are the categories of complaints, applications, dangers and missed check-ins.
        """
        is_guarded = self.procedure in {Procedure.COMPLAINT, Procedure.APPLICATION}
        return is_guarded or self.serves(*REQUIRED_PURPOSES)

    def serves(self, *purposes: Purpose) -> bool:
        """Return whether the category has any of the purposes."""
        return any(each in self.purposes for each in purposes)

    def has(self, flag: Flag) -> bool:
        """Return whether the category has the flag."""
        return flag in self.flags
