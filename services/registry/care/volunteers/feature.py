"""Volunteers, their teams and their hours."""

from chassis.features import Feature, Matter, erased, impersonal
from contracts.changes import Change
from services.registry.care.rounds.matters import DEPARTURES, FOLLOWED
from services.registry.care.volunteers import following, handlers, queries
from services.registry.hooks import APPLY_PERSON_CHANGES, DELETE_ROWS, ERASE_MENTIONS, TRANSFER_BUILDINGS

VOLUNTEERS = Feature(
    commands=handlers.COMMANDS,
    queries=queries.QUERIES,
    tables=(erased("team_member", "volunteer_service"), impersonal("team")),
    hooks=(
        APPLY_PERSON_CHANGES.attach(following.follow_persons),
        TRANSFER_BUILDINGS.attach(following.follow_buildings),
        ERASE_MENTIONS.attach(following.report_deletion),
        DELETE_ROWS.attach(
            "DELETE FROM team_member WHERE person_id = ANY(:ids)",
            "DELETE FROM volunteer_service WHERE person_id = ANY(:ids)",
        ),
    ),
    matters=(
        Matter(
            name="request for volunteers",
            owner="the grid worker",
            follows=FOLLOWED,
            ends=(*DEPARTURES, Change.DELETION),
            note="Volunteers are told if it ends or its address changes. In another community it has to be "
            "offered again. If its organiser has left, any worker of the grid records the hours.",
        ),
        Matter(
            name="team membership",
            owner="the service centre",
            follows=(Change.DEATH_UNDONE, Change.REORGANISATION),
            ends=(*DEPARTURES, Change.DELETION, Change.MOVE_TO_OTHER_COMMUNITY, Change.BUILDING_TRANSFER),
            stays=(Change.MOVE_IN_COMMUNITY, Change.STAFF_DEPARTURE),
            note="A team consists of its community's residents. The service centre is asked to replace a "
            "leader, and the grid worker to replace a volunteer who had taken a task. Hours already "
            "served are kept.",
        ),
    ),
)
