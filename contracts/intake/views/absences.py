"""The persons of a case who have died or left."""

from enum import StrEnum
from uuid import UUID

import msgspec


class AbsenceCause(StrEnum):
    """Why somebody can no longer take part in a case."""

    DECEASED = "deceased"  # 已去世
    MOVED_AWAY = "moved_away"  # 已迁出本区
    DELETED = "deleted"  # 个人信息已删除
    LEFT_POST = "left_post"  # 已离任


class CaseAbsence(msgspec.Struct, frozen=True, kw_only=True):
    """Somebody of a case who has died or left.

    `part` is `reporter`, `applicant`, `party`, `petitioner` or `mediator`. `person_id` is set only for
    somebody who is among the persons of the case's procedure.
    """

    part: str
    cause: AbsenceCause
    person_id: UUID | None = None
