"""Tells staff of volunteers who are gone. Their rows stay, so an undone death restores them."""

from collections.abc import Mapping, Sequence
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy.dialects.postgresql import ARRAY

from chassis.data.sql import inline
from chassis.data.unit_of_work import UnitOfWork
from contracts.changes import Change
from contracts.intake.erasure import DeletedPerson
from contracts.registry.events import CareNews
from services.registry.care.rounds.models import commitments
from services.registry.care.rounds.news import Newsletter
from services.registry.care.rounds.repository import Commitments
from services.registry.hooks import BuildingTransfer, PersonChange

_LEAVING = frozenset({Change.DEATH, Change.MOVE_AWAY, Change.MOVE_TO_OTHER_COMMUNITY})
_MEMBERSHIPS = sa.text("""
SELECT person_id, team_id, community, leads FROM team JOIN team_member USING (team_id)
WHERE person_id = ANY(:ids) AND accepted_at IS NOT NULL
""")
_MEMBERS_IN = sa.text("""
SELECT person_id, place_above(household, 'building') AS building
FROM team_member JOIN person USING (person_id) JOIN residence USING (person_id)
WHERE valid_to IS NULL AND died_on IS NULL AND place_above(household, 'building') = ANY(:buildings)
""")
_STANDING = sa.text("SELECT code FROM place WHERE code = ANY(:codes) AND valid_to IS NULL")


def follow_persons(changes: Sequence[PersonChange], uow: UnitOfWork) -> None:
    """Report the volunteers who have died or left their team's community."""
    _report_loss(
        {
            each.person_id: each.before.community
            for each in changes
            if each.before and each.change in _LEAVING
        },
        uow,
    )


def follow_buildings(transfers: Sequence[BuildingTransfer], uow: UnitOfWork) -> None:
    """Report the volunteers whose building has left their community, unless that is dissolved."""
    givers = {
        each.building: each.community_before for each in transfers if each.community != each.community_before
    }
    standing = set(uow.connection.scalars(_STANDING, {"codes": list(givers.values())}))
    rows = uow.connection.execute(_MEMBERS_IN, {"buildings": list(givers)})
    _report_loss(
        {row.person_id: givers[row.building] for row in rows if givers[row.building] in standing}, uow
    )


def report_deletion(person: DeletedPerson, uow: UnitOfWork) -> None:
    """Report a volunteer whose data is about to be deleted."""
    if person.community is not None:
        _report_loss({person.person_id: person.community}, uow)


def _report_loss(communities: Mapping[UUID, str], uow: UnitOfWork) -> None:
    """Tell the service centre of each of these members, and the grid workers of the tasks they had taken."""
    if not communities:
        return
    news = Newsletter(uow)
    for row in uow.connection.execute(_MEMBERSHIPS, {"ids": list(communities)}):
        if row.community == communities[row.person_id]:
            lost = CareNews.LEADER_LEFT if row.leads else CareNews.MEMBER_LEFT
            news.tell_staff(lost, row.team_id, community=row.community)
    they_help = commitments.c.helpers.has_any(sa.cast([str(each) for each in communities], ARRAY(sa.Text)))
    query = Commitments.select().where(commitments.c.state == inline("offered"), they_help)
    for task in Commitments.fetch(uow.connection, query):
        news.tell_owner(CareNews.VOLUNTEER_LEFT, task)
    news.send()
