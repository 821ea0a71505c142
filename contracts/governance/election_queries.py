"""Queries about elections of residents' committees, and about ballot boxes."""

from typing import ClassVar
from uuid import UUID

from contracts.governance.commands.boxes import BoxNumber
from contracts.governance.queries import GovernanceQuery
from contracts.governance.views.boxes import Boxes, CountDesk, ListedEntitlements
from contracts.governance.views.committee_elections import ElectionDesk, Elections, ElectionView
from contracts.limits import Code


class ListElections(GovernanceQuery[Elections]):
    """The latest hundred elections of residents' committees."""

    method: ClassVar[str] = "list_elections"
    community: Code | None = None


class ListOwnElections(GovernanceQuery[Elections]):
    """The elections in which you are a member of the election committee."""

    method: ClassVar[str] = "own_elections"


class GetElection(GovernanceQuery[ElectionView]):
    """An election: its election committee, its rounds and who is elected."""

    method: ClassVar[str] = "get_election"
    election_id: UUID


class GetElectionDesk(GovernanceQuery[ElectionDesk]):
    """An election with the members of its election committee and its candidates.

    The election committee, the staff and the district may send this query.
    """

    method: ClassVar[str] = "election_desk"
    election_id: UUID


class ListBoxes(GovernanceQuery[Boxes]):
    """The ballot boxes of a vote and how far they are counted; with the result, their subtotals."""

    method: ClassVar[str] = "list_boxes"
    vote_id: UUID


class GetCountDesk(GovernanceQuery[CountDesk]):
    """The ballot boxes of a vote with their tally sheets, for those who run or oversee it."""

    method: ClassVar[str] = "count_desk"
    vote_id: UUID


class GetListedEntitlements(GovernanceQuery[ListedEntitlements]):
    """签到名册: the signing list of a box, without those who have voted online."""

    method: ClassVar[str] = "listed_entitlements"
    vote_id: UUID
    box: BoxNumber
