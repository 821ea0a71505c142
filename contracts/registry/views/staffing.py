"""Views of a list of staff that is loaded from a file, and of invitation slips."""

from datetime import datetime
from enum import StrEnum
from uuid import UUID

import msgspec

from contracts.appointments import Appointment
from contracts.tables import TableMatch


class StaffOutcome(StrEnum):
    """What a list of staff does for one person."""

    NEW = "new"  # 新开通
    EXTENDED = "extended"  # 增加任职
    KNOWN = "known"  # 已有账号


class UnlistedPost(msgspec.Struct, frozen=True, kw_only=True):
    """A current or future post, that is, a role at a place, which the file does not list.

    To end the post, send its `key` in `ending`. `key` is null for operators' posts, which a file cannot end.
    """

    appointment: Appointment
    key: str | None
    ended: bool = False


class ListedPerson(msgspec.Struct, frozen=True, kw_only=True):
    """A person of the file, with the numbers of their rows and the appointments that these name.

    `account_id` is null for an account that is not opened yet. `mailed` says that the invitation goes by
    e-mail. `unlisted` is empty for a person with a faulty row, because that row could refer to any of their
    posts.
    """

    rows: tuple[int, ...]
    display_name: str
    login: str
    appointments: tuple[Appointment, ...]
    outcome: StaffOutcome
    account_id: UUID | None = None
    mailed: bool = False
    unlisted: tuple[UnlistedPost, ...] = ()


class FaultyStaffRow(msgspec.Struct, frozen=True, kw_only=True):
    """A row of a staff list that is not imported.

    `code` is the reason. `zh` and `en` say in Chinese and English what would be right.
    """

    row: int
    display_name: str
    code: str
    zh: str
    en: str


class ListedStaff(msgspec.Struct, frozen=True, kw_only=True):
    """The people of a file and its faulty rows, both in the file's order.

    `warnings` name the cells that were ignored in rows that are otherwise imported, and the rows that were
    joined by name alone.
    """

    people: tuple[ListedPerson, ...]
    faults: tuple[FaultyStaffRow, ...]
    warnings: tuple[FaultyStaffRow, ...] = ()
    match: TableMatch | None = None


class InvitationSlip(msgspec.Struct, frozen=True, kw_only=True):
    """An invitation to print. Its `link` is shown only here, also as a picture `qr` (a data URL)."""

    account_id: UUID
    display_name: str
    login: str
    appointments: tuple[Appointment, ...]
    link: str
    qr: str
    expires_at: datetime


class InvitationSlips(msgspec.Struct, frozen=True, kw_only=True):
    """Invitations to print, in the order in which they were asked for."""

    items: tuple[InvitationSlip, ...]
