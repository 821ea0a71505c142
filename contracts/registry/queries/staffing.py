"""Queries that open accounts from a list of staff, and make their invitation slips."""

from typing import Annotated, ClassVar
from uuid import UUID

from contracts.limits import limited
from contracts.registry.queries.base import RegistryQuery, RegistryWritingQuery
from contracts.registry.views.imports import ImportSample
from contracts.registry.views.staffing import InvitationSlips, ListedStaff
from contracts.tables import NO_CHOICE, TableChoice

MAX_STAFF_FILE_BYTES = 2 * 2**20


class GetStaffSample(RegistryQuery[ImportSample]):
    """The template workbook for a list of staff."""

    method: ClassVar[str] = "staff_sample"


class LoadStaff(RegistryWritingQuery[ListedStaff]):
    """Open the accounts that a table lists; with `dry_run`, only say what that would do.

    E-mailed invitations lead to the web client at `site`. `ending` has the keys of the unlisted posts to end.
    """

    method: ClassVar[str] = "load_staff"
    content: bytes
    site: str
    dry_run: bool = False
    ending: tuple[str, ...] = ()
    present_rows: tuple[int, ...] = ()
    separate_rows: tuple[int, ...] = ()
    choice: TableChoice = NO_CHOICE


class IssueSlips(RegistryWritingQuery[InvitationSlips]):
    """Issue new invitations for these accounts, and return the links.

    Accounts that already have a password are skipped. Earlier invitations are replaced.
    """

    method: ClassVar[str] = "issue_slips"
    account_ids: Annotated[tuple[UUID, ...], limited(minItems=1, maxItems=50)]
    site: str
