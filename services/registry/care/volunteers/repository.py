"""Teams, their members and the hours of volunteers in PostgreSQL."""

from datetime import date, datetime
from typing import ClassVar, NamedTuple
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data import direct
from chassis.data.sql import (
    fetch_values,
)
from chassis.data.store import Journal
from chassis.data.table_store import TableStore
from contracts.registry.views.volunteers import ServiceLine

metadata = sa.MetaData()

teams = sa.Table(
    "team",
    metadata,
    sa.Column("team_id", sa.UUID, primary_key=True),
    sa.Column("community", sa.Text, nullable=False),
    sa.Column("name", sa.Text, nullable=False),
)

_JOIN = """
INSERT INTO team_member (team_id, person_id) VALUES (%(team_id)s, %(person_id)s) ON CONFLICT DO NOTHING
"""
_ACCEPT = """
UPDATE team_member SET accepted_by = %(by)s, accepted_at = %(at)s
WHERE team_id = %(team_id)s AND person_id = %(person_id)s AND accepted_at IS NULL
"""
_LEAD = "UPDATE team_member SET leads = (person_id = %(person_id)s) WHERE team_id = %(team_id)s"
# People who have died or left the community are no longer members.
_MEMBERS = sa.text("""
SELECT team_id, person_id, accepted_at IS NOT NULL AS accepted, leads
FROM team JOIN team_member USING (team_id) JOIN person USING (person_id) JOIN residence USING (person_id)
WHERE team.community = :community AND died_on IS NULL AND valid_to IS NULL
AND place_above(household, 'community') = team.community
""")
_LEAVE = "DELETE FROM team_member WHERE team_id = %(team_id)s AND person_id = %(person_id)s"
_RECORD = """
INSERT INTO volunteer_service (person_id, commitment_id, community, day, task, minutes, recorded_by)
VALUES (%(person_id)s, %(commitment_id)s, %(community)s, %(day)s, %(task)s, %(minutes)s, %(recorded_by)s)
ON CONFLICT (person_id, commitment_id)
DO UPDATE SET minutes = EXCLUDED.minutes, recorded_by = EXCLUDED.recorded_by
"""
_STRIKE = (
    "DELETE FROM volunteer_service WHERE (person_id, commitment_id) = (%(person_id)s, %(commitment_id)s)"
)
_LINES = sa.text("""
SELECT day AS "on", task, minutes, json_build_object('zh', name_zh, 'en', name_en) AS issuer
FROM volunteer_service JOIN place ON code = community WHERE person_id = :person_id
ORDER BY day, commitment_id
""")


class Team(msgspec.Struct, frozen=True, kw_only=True):
    """A team of volunteers 志愿服务队."""

    team_id: UUID
    community: str
    name: str


class Membership(NamedTuple):
    """A change of membership: a person joins or leaves a team."""

    team_id: UUID
    person_id: UUID
    joins: bool


class Member(msgspec.Struct, frozen=True, kw_only=True):
    """A person who has joined a team and lives in its community."""

    team_id: UUID
    person_id: UUID
    accepted: bool
    leads: bool


class Acceptance(NamedTuple):
    """A member is accepted, and made the leader if `as_leader`."""

    team_id: UUID
    person_id: UUID
    by: UUID | None
    at: datetime
    as_leader: bool = False


class Service(NamedTuple):
    """The time that a volunteer has given to a task."""

    person_id: UUID
    commitment_id: UUID
    community: str
    day: date
    task: str
    minutes: int
    recorded_by: UUID


class Teams(TableStore[UUID, Team], table=teams):
    """Teams by id."""


class Memberships(Journal[Membership]):
    """Changes of team membership."""

    def write_many(self, rows: list[Membership]) -> None:
        """Insert the members who join, and delete those who leave."""
        for each in rows:
            direct.execute(self.connection, _JOIN if each.joins else _LEAVE, each._asdict())


class Acceptances(Journal[Acceptance]):
    """Acceptances of members, written after the changes of membership."""

    flush_order: ClassVar[int] = Memberships.flush_order + 1

    def write_many(self, rows: list[Acceptance]) -> None:
        """Mark members as accepted, keeping the first acceptance, and set new leaders."""
        for each in rows:
            direct.execute(self.connection, _ACCEPT, each._asdict())
            if each.as_leader:
                direct.execute(self.connection, _LEAD, each._asdict())


class Services(Journal[Service]):
    """The hours that volunteers have served."""

    def write_many(self, rows: list[Service]) -> None:
        """Store the hours; zero minutes deletes the volunteer's record for the task."""
        for each in rows:
            direct.execute(self.connection, _RECORD if each.minutes else _STRIKE, each._asdict())


def list_teams(connection: Connection, community: str | None) -> list[Team]:
    """Return a community's teams, ordered by name."""
    return Teams.read(connection, "WHERE community = %(community)s ORDER BY name", {"community": community})


def list_members(connection: Connection, community: str | None) -> list[Member]:
    """Return the members of all teams of a community."""
    return fetch_values(connection, Member, _MEMBERS, {"community": community})


def list_services(connection: Connection, person_id: UUID) -> tuple[ServiceLine, ...]:
    """Return a volunteer's service records, earliest first."""
    return tuple(fetch_values(connection, ServiceLine, _LINES, {"person_id": person_id}))
