"""Views for those who check the district's work: its head, an auditor, the public."""

from enum import StrEnum
from uuid import UUID

import msgspec


class Share(msgspec.Struct, frozen=True, kw_only=True):
    """The two whole numbers of a rate."""

    numerator: int
    denominator: int


class Way(StrEnum):
    """How a case reached those who handled it."""

    STREET = "street"  # 经街道办理
    DIRECT = "direct"  # 直派社区


class MedianTime(msgspec.Struct, frozen=True, kw_only=True):
    """The median time from the offer of an order to a step, among the `cases` that have reached the step."""

    cases: int
    median_s: int | None


class WayFigures(msgspec.Struct, frozen=True, kw_only=True):
    """The figures of the cases that were handled in one way: through a street, or by a community directly."""

    way: Way
    reported: int
    signing: MedianTime
    answering: MedianTime
    on_time: Share
    satisfaction: Share


class CaseTotals(msgspec.Struct, frozen=True, kw_only=True):
    """How many cases the rates of a period are based on, and how many of them were closed or refused."""

    reported: int
    closed: int
    refused: int


class FigureRows(msgspec.Struct, frozen=True, kw_only=True):
    """What each case adds to the figures, as a table."""

    columns: tuple[str, ...]
    rows: tuple[tuple[str | int, ...], ...]


class StepActor(msgspec.Struct, frozen=True, kw_only=True):
    """Who of the staff took the step at a position of the timeline. The gateway adds the `name`."""

    position: int
    account_id: UUID
    name: str | None = None


class StepActors(msgspec.Struct, frozen=True, kw_only=True):
    """The staff who acted on a case. Residents and confidential or anonymous reporters are left out."""

    items: tuple[StepActor, ...]


class ProcedureCounts(msgspec.Struct, frozen=True, kw_only=True):
    """The current counts for the disputes, backlog petitions 积案 and applications of a period.

    A dispute is settled once it is closed with an agreement. `became_petitions` counts the disputes to which
    the centre has linked a petition; when the counts are for a single community, only the centre gets this
    number.
    """

    disputes: int
    disputes_settled: int
    agreements_kept: int
    became_petitions: int | None
    backlog: int
    backlog_closed: int
    applications: int
    applications_approved: int
