"""The facts, besides its procedure and confidential mark, that hide a case from local staff. Pure."""

from datetime import datetime
from uuid import UUID

import msgspec

from contracts.procedures import CaseAudience
from contracts.vocabulary import Role


class HeldWords(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    """Additions from the reporter's side that are withheld: texts `since` a time, and `files`.

    `answer` is true if they include the latest answer. If `name_post` is true, they name a post, and wait for
    a dispatcher. Otherwise they describe a danger to a person, and are withheld only from local staff.
    `taken_by` is the member of staff who entered them, if one person entered all of them.
    """

    since: datetime
    name_post: bool = False
    answer: bool = False
    files: tuple[UUID, ...] = ()
    taken_by: UUID | None = None


class Inheritance(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    """The audience and the accused of the case from which this one was made."""

    audience: CaseAudience = CaseAudience.COMMUNITY
    accused_role: Role | None = None
    accused_department: str | None = None


class Privacy(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    """Why a case has fewer readers than its procedure allows.

    An `unread` report waits for the centre. `names_post` stays true once its reporter has named a post or a
    local body. `taken_by` is the clerk who took it down for a caller. A danger that is `shared` is the
    community's business, whatever its kind: a watch's alarm, or one that a dispatcher has released.
    """

    unread: bool = False
    names_post: bool = False
    taken_by: UUID | None = None
    shared: bool = False
    held: HeldWords | None = None
    inherited: Inheritance = Inheritance()
