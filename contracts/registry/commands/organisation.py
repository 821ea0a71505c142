"""Commands on reorganisations 区划调整, the history of places and the organisation chart."""

from datetime import date
from typing import Annotated, ClassVar
from uuid import UUID

from contracts.limits import Code, Version, described, limited, words
from contracts.registry.commands.base import RegistryCommand
from contracts.registry.views.organisation import (
    ElectedBody,
    HandoverKind,
    ReorganisationPlan,
    ReorganisationReceipt,
)

_Document = Annotated[str, words(2, 200, more=": the title or number of the document")]


class DraftReorganisation(RegistryCommand[ReorganisationReceipt]):
    """Draft a reorganisation. Give either a `plan` or, in `undoes`, an earlier reorganisation to reverse."""

    method: ClassVar[str] = "draft_reorganisation"
    command_id: UUID
    reorganisation_id: UUID
    title: Annotated[str, words(2, 200)]
    effective_on: date
    plan: ReorganisationPlan | None = None
    undoes: UUID | None = None


class EditReorganisation(RegistryCommand[ReorganisationReceipt]):
    """Change a draft. A reorganisation that was published for comments becomes a draft again."""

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
    """Record the district government's decision and the residents' comments. Both are public."""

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
    """Record the handover of an item: its giver, its recipient and the date."""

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
    """Withdraw a reorganisation that is not in force yet."""

    method: ClassVar[str] = "withdraw_reorganisation"
    command_id: UUID
    reorganisation_id: UUID
    reason: Annotated[str, words(2, 200)]
