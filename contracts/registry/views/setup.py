"""The view of the checklist with which a district goes live."""

from enum import StrEnum

import msgspec

from contracts.vocabulary import DeliveryChannel, Name, Role


class SetupStep(StrEnum):
    """The steps of the checklist that an operator can tick off as checked or not needed."""

    RESIDENTS = "residents"  # 居民
    DEPARTMENTS = "departments"  # 部门
    OUTLINES = "outlines"  # 边界
    CALENDAR = "calendar"  # 工作日历
    MESSAGES = "messages"  # 短信和消息
    BACKUP = "backup"  # 备份


class Vacancy(msgspec.Struct, frozen=True, kw_only=True):
    """A vacant role, with the places that lack it; for a role at the district centre, `places` is empty."""

    role: Role
    places: tuple[Name, ...] = ()


class Setup(msgspec.Struct, frozen=True, kw_only=True):
    """What the district has entered so far, and what it still lacks.

    `staff` counts the open accounts, operators included, and `invited` those that cannot sign in yet.
    `outlined_grids` have an outline, `channels` are connected, and `ticked` are the steps that an operator
    has ticked off. The district is `ready` once it has a grid, a dispatcher and an archivist. The gateway
    adds `site`, the address with which the links of new invitations begin.
    """

    ready: bool
    communities: int
    grids: int
    outlined_grids: int
    households: int
    residents: int
    staff: int
    invited: int
    vacancies: tuple[Vacancy, ...]
    channels: tuple[DeliveryChannel, ...]
    ticked: tuple[SetupStep, ...]
    site: str = ""
    streets: int = 0


class SetupTick(msgspec.Struct, frozen=True, kw_only=True):
    """Whether a step of the checklist is ticked off."""

    step: SetupStep
    ticked: bool
