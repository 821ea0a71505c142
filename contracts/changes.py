"""The changes in a person's life, or in the district, to which every open matter has to respond."""

from enum import StrEnum


class Change(StrEnum):
    """What can happen to the person, the home or the member of staff that a matter names."""

    DEATH = "death"  # 去世
    DEATH_UNDONE = "death_undone"  # 撤销死亡登记
    MOVE_IN_COMMUNITY = "move_in_community"  # 社区内搬家
    MOVE_TO_OTHER_COMMUNITY = "move_to_other_community"  # 迁往本区其他社区
    MOVE_AWAY = "move_away"  # 迁出本区
    DELETION = "deletion"  # 删除个人信息
    BUILDING_TRANSFER = "building_transfer"  # 楼栋划入其他社区
    REORGANISATION = "reorganisation"  # 区划调整
    STAFF_DEPARTURE = "staff_departure"  # 工作人员离任


class PersonStatus(StrEnum):
    """Whether a person on the register is alive and lives in the district."""

    RESIDENT = "resident"  # 在本区居住
    DECEASED = "deceased"  # 已去世
    MOVED_AWAY = "moved_away"  # 已迁出本区


class Departure(StrEnum):
    """Why a person whom a community's matter names is no longer there."""

    DIED = "died"  # 已去世
    MOVED = "moved"  # 已迁往本区其他社区
    MOVED_AWAY = "moved_away"  # 已迁出本区
    DELETED = "deleted"  # 个人信息已删除


DEATHS = (Change.DEATH, Change.DEATH_UNDONE)
LOCAL_MOVES = (Change.MOVE_IN_COMMUNITY, Change.MOVE_TO_OTHER_COMMUNITY)
BOUNDARY_CHANGES = (Change.BUILDING_TRANSFER, Change.REORGANISATION)
