"""Views of volunteers 志愿者: teams, requests for help and hours served."""

from datetime import date
from uuid import UUID

import msgspec

from contracts.registry.views.rounds import CommitmentState, Dweller
from contracts.vocabulary import Name


class TeamReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """A team after a command."""

    team_id: UUID


class MemberView(msgspec.Struct, frozen=True, kw_only=True):
    """A member of a team."""

    person: Dweller
    accepted: bool


class TeamView(msgspec.Struct, frozen=True, kw_only=True):
    """A volunteer team.

    `joined`, `accepted` and `leads` say whether the caller has joined the team, has been accepted, and leads
    it. Members and clerks see `leader`. The leader and clerks see `roster`, which lists unaccepted members
    first.
    """

    team_id: UUID
    name: str
    members: int
    joined: bool
    accepted: bool = False
    leads: bool = False
    leader: Dweller | None = None
    roster: tuple[MemberView, ...] = ()


class HelpView(msgspec.Struct, frozen=True, kw_only=True):
    """A request for help, or a task offered to a team.

    Accepted team members see `address` while they are signed up for the task. Staff see `volunteers`, and in
    `unaccepted` the volunteers whom the team has not accepted. `own` is true if the caller made the request.
    """

    commitment_id: UUID
    state: CommitmentState
    about: str
    on: date
    address: Name | None
    team_id: UUID | None
    own: bool
    joined: bool
    volunteers: tuple[Dweller, ...]
    unaccepted: tuple[UUID, ...] = ()


class Volunteering(msgspec.Struct, frozen=True, kw_only=True):
    """The teams ordered by name, the open tasks, and the tasks done in the last two weeks."""

    teams: tuple[TeamView, ...]
    tasks: tuple[HelpView, ...]


class ServiceLine(msgspec.Struct, frozen=True, kw_only=True):
    """One service of a volunteer, and the community that has organised it."""

    on: date
    task: str
    minutes: int
    issuer: Name


class Certificate(msgspec.Struct, frozen=True, kw_only=True):
    """志愿服务记录证明: a volunteer's certificate. Its `number` changes only when its lines do."""

    number: str
    name: str
    issued_on: date
    lines: tuple[ServiceLine, ...]
