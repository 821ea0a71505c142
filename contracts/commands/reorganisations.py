"""Reorganisations 区划调整: dated decisions by which communities and grids begin, end and change."""

from datetime import date
from enum import StrEnum
from typing import Annotated, ClassVar
from uuid import UUID

import msgspec

from contracts.commands.community import PremisesUse
from contracts.commands.registry import RegistryCommand
from contracts.limits import Code, Version, described, limited, words

_Name = Annotated[str, limited(minLength=1, maxLength=120)]
_Document = Annotated[str, words(2, 200, more=": the title or number of the document")]
_MANY = limited(maxItems=500)


class ReorganisationState(StrEnum):
    """Where a reorganisation stands."""

    DRAFT = "draft"  # 草案
    CONSULTED = "consulted"  # 征求意见
    APPROVED = "approved"  # 已批准
    ELECTED = "elected"  # 已选举
    IN_FORCE = "in_force"  # 已生效
    SETTLED = "settled"  # 交接完毕
    WITHDRAWN = "withdrawn"  # 已撤回


class ElectedBody(StrEnum):
    """What the residents of a new community elect."""

    COMMITTEE = "committee"  # 居民委员会
    REPRESENTATIVES = "representatives"  # 居民代表


class HandoverKind(StrEnum):
    """What a unit that has ended hands over."""

    SEAL = "seal"  # 印章
    CERTIFICATE = "certificate"  # 法人证书
    ACCOUNT = "account"  # 银行账户
    ARCHIVE = "archive"  # 档案
    BOOKS = "books"  # 账簿
    DEBTS = "debts"  # 债权债务
    KEYS = "keys"  # 钥匙


class Founding(msgspec.Struct, frozen=True, kw_only=True):
    """A new community, street office or grid; with the code of one that has ended, that one again."""

    code: Code
    name_zh: _Name
    name_en: _Name
    community: Annotated[Code, described("For a grid: the community that it belongs to.")] | None = None
    street_office: bool = False


class Moving(msgspec.Struct, frozen=True, kw_only=True):
    """A grid goes to another community, or a building to another grid."""

    place: Code
    to: Code


class Renaming(msgspec.Struct, frozen=True, kw_only=True):
    """A community or a grid gets other names."""

    place: Code
    name_zh: _Name
    name_en: _Name


class Ending(msgspec.Struct, frozen=True, kw_only=True):
    """A community, a street office or a grid ends. Its heir takes whatever the plan gives to nobody else."""

    place: Code
    heir: Code


class StaffMove(msgspec.Struct, frozen=True, kw_only=True):
    """Somebody goes to a community, perhaps as its Party secretary, or to a department of the district."""

    account_id: UUID
    community: Code | None = None
    department: Code | None = None
    secretary: bool = False


class PremisesMove(msgspec.Struct, frozen=True, kw_only=True):
    """Rooms go to a community, perhaps for another use."""

    listing_id: UUID
    community: Code
    use: PremisesUse | None = None


class ReorganisationPlan(msgspec.Struct, frozen=True, kw_only=True):
    """What changes. Grid workers go with their grid 人随格走, and so does money unless it is `pooled`."""

    founded: Annotated[tuple[Founding, ...], _MANY] = ()
    moved: Annotated[tuple[Moving, ...], _MANY] = ()
    renamed: Annotated[tuple[Renaming, ...], _MANY] = ()
    ended: Annotated[tuple[Ending, ...], _MANY] = ()
    staff: Annotated[tuple[StaffMove, ...], _MANY] = ()
    premises: Annotated[tuple[PremisesMove, ...], _MANY] = ()
    pooled: Annotated[
        bool,
        described("Divide the money of all who give or take grids by the grids that each has afterwards."),
    ] = False


class ReorganisationReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """A reorganisation after a command."""

    reorganisation_id: UUID
    state: ReorganisationState
    version: int


class DraftReorganisation(RegistryCommand[ReorganisationReceipt]):
    """Draft a reorganisation: with a `plan`, or one that `undoes` an earlier one."""

    method: ClassVar[str] = "draft_reorganisation"
    command_id: UUID
    reorganisation_id: UUID
    title: Annotated[str, words(2, 200)]
    effective_on: date
    plan: ReorganisationPlan | None = None
    undoes: UUID | None = None


class EditReorganisation(RegistryCommand[ReorganisationReceipt]):
    """Change a draft. One that was published for comments becomes a draft again."""

    method: ClassVar[str] = "edit_reorganisation"
    command_id: UUID
    reorganisation_id: UUID
    expected_version: Version | None = None
    title: Annotated[str, words(2, 200)]
    effective_on: date
    plan: ReorganisationPlan


class ConsultOnReorganisation(RegistryCommand[ReorganisationReceipt]):
    """Publish a draft for comments."""

    method: ClassVar[str] = "consult_on_reorganisation"
    command_id: UUID
    reorganisation_id: UUID
    expected_version: Version | None = None
    until: (
        Annotated[date, described("The first day on which it can be approved; by default in 30.")] | None
    ) = None


class ApproveReorganisation(RegistryCommand[ReorganisationReceipt]):
    """Record the district government's decision, and what the residents had said. Both are public."""

    method: ClassVar[str] = "approve_reorganisation"
    command_id: UUID
    reorganisation_id: UUID
    expected_version: Version | None = None
    document: _Document
    opinions: Annotated[str, words(2, 5_000)]


class RecordElection(RegistryCommand[ReorganisationReceipt]):
    """Record that the residents of a new community have elected their committee or their representatives."""

    method: ClassVar[str] = "record_election"
    command_id: UUID
    reorganisation_id: UUID
    community: Code
    body: ElectedBody
    elected_on: date
    document: _Document
    members: Annotated[
        tuple[UUID, ...], limited(maxItems=9), described("The accounts of the committee's members.")
    ] = ()


class SignHandover(RegistryCommand[ReorganisationReceipt]):
    """Record who has handed something over to whom, and when."""

    method: ClassVar[str] = "sign_handover"
    command_id: UUID
    reorganisation_id: UUID
    place: Annotated[Code, described("The unit that has ended.")]
    kind: HandoverKind
    giver: Annotated[str, words(2, 64)]
    taker: Annotated[str, words(2, 64)]
    day: date


class SettleReorganisation(RegistryCommand[ReorganisationReceipt]):
    """Close a reorganisation once everything has been handed over."""

    method: ClassVar[str] = "settle_reorganisation"
    command_id: UUID
    reorganisation_id: UUID


class WithdrawReorganisation(RegistryCommand[ReorganisationReceipt]):
    """Give up a reorganisation that is not in force yet."""

    method: ClassVar[str] = "withdraw_reorganisation"
    command_id: UUID
    reorganisation_id: UUID
    reason: Annotated[str, words(2, 200)]


COMMANDS = (
    DraftReorganisation,
    EditReorganisation,
    ConsultOnReorganisation,
    ApproveReorganisation,
    RecordElection,
    SignHandover,
    SettleReorganisation,
    WithdrawReorganisation,
)
