"""The facts, besides its procedure and confidential mark, that hide a case from local staff. Pure."""

from datetime import datetime
from uuid import UUID

import msgspec

from contracts.procedures import CaseAudience
from contracts.vocabulary import Role


class HeldWords(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    """The withheld additions to a report: the texts added from the time `since` on, and the `files`.

    `answer` is true if the texts include the latest answer. If `name_post` is true, the texts mention staff
    and wait for a dispatcher. Otherwise they describe a danger to a person, and are withheld only from local
    staff. `taken_by` is the member of staff who entered the additions, if one person entered them all.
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

    An `unread` report waits for the centre. `names_post` stays true once its reporter has mentioned staff, by
    post, organisation or name. `taken_by` is the clerk who entered the report for a caller. `shared` is
    true if the community may read a danger of any kind, because a neighbour watch raised it or a dispatcher
    has released it. `shared_phone` is true if the reporter signed in by a number that others have too,
    or may have done so before this was recorded. `blames_street` stays true once its reporter has found
    fault with a street office or a town government.
    """

    unread: bool = False
    names_post: bool = False
    blames_street: bool = False
    taken_by: UUID | None = None
    shared: bool = False
    shared_phone: bool = False
    held: HeldWords | None = None
    inherited: Inheritance = Inheritance()
