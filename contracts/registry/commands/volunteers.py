"""Commands on volunteers 志愿者: teams, requests for help and hours served."""

from datetime import date
from typing import Annotated, ClassVar
from uuid import UUID

import msgspec

from contracts.limits import Code, described, limited, words
from contracts.registry.commands.base import RegistryCommand
from contracts.registry.views.rounds import CommitmentReceipt
from contracts.registry.views.volunteers import TeamReceipt

_ForWhom = Annotated[UUID, described("At the window: who has asked for it.")]


class FoundTeam(RegistryCommand[TeamReceipt]):
    """成立服务队: create a volunteer team in your community."""

    method: ClassVar[str] = "found_team"
    command_id: UUID
    team_id: UUID
    name: Annotated[str, words(2, 40)]


class JoinTeam(RegistryCommand[TeamReceipt]):
    """Join a team of the community in which you live, or leave it. Its leader accepts new members."""

    method: ClassVar[str] = "join_team"
    command_id: UUID
    team_id: UUID
    joins: bool = True
    person_id: _ForWhom | None = None


class AcceptMember(RegistryCommand[TeamReceipt]):
    """接收队员: accept a new member of a volunteer team, or remove a member.

    The team's leader and a clerk may send this command.
    """

    method: ClassVar[str] = "accept_member"
    command_id: UUID
    team_id: UUID
    person_id: UUID
    accepts: bool = True


class NameLeader(RegistryCommand[TeamReceipt]):
    """指定队长: make a member the leader of a team in your community, replacing the previous leader."""

    method: ClassVar[str] = "name_leader"
    command_id: UUID
    team_id: UUID
    person_id: UUID


class AskForHelp(RegistryCommand[CommitmentReceipt]):
    """求助: ask for volunteers. Only the staff who look after the household can read the request."""

    method: ClassVar[str] = "ask_for_help"
    command_id: UUID
    commitment_id: UUID
    about: Annotated[str, words(2, 200)]
    on: date
    place: Annotated[Code, described("For staff: a household, or a grid.")] | None = None


class OfferTask(RegistryCommand[CommitmentReceipt]):
    """招募: offer a request for help to a team. The caller becomes the task's organiser."""

    method: ClassVar[str] = "offer_task"
    command_id: UUID
    commitment_id: UUID
    team_id: UUID
    task: Annotated[
        str, words(2, 100), described("What the team reads and certificates say; it names nobody.")
    ]


class JoinTask(RegistryCommand[CommitmentReceipt]):
    """报名: sign up for a task of your team, or withdraw."""

    method: ClassVar[str] = "join_task"
    command_id: UUID
    commitment_id: UUID
    joins: bool = True
    person_id: _ForWhom | None = None


class TimeGiven(msgspec.Struct, frozen=True, kw_only=True):
    """How long a volunteer has helped; 0 if they did not come."""

    person_id: UUID
    minutes: Annotated[int, limited(minimum=0, maximum=720)]


class RecordHours(RegistryCommand[CommitmentReceipt]):
    """记录时长: record the hours that volunteers gave to a task.

    The task's organiser and a clerk may send this command. Send it again to correct the hours.
    """

    method: ClassVar[str] = "record_hours"
    command_id: UUID
    commitment_id: UUID
    given: Annotated[tuple[TimeGiven, ...], limited(minItems=1, maxItems=200)]
