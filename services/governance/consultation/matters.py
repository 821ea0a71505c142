"""What deaths, moves and other changes do to consultations."""

from chassis.features import Matter
from contracts.changes import Change

MATTERS = (
    Matter(
        name="household's answer to a consultation",
        owner="residents' committee",
        follows=(Change.REORGANISATION,),
        stays=(
            Change.DEATH,
            Change.DEATH_UNDONE,
            Change.MOVE_IN_COMMUNITY,
            Change.MOVE_TO_OTHER_COMMUNITY,
            Change.MOVE_AWAY,
            Change.DELETION,
            Change.BUILDING_TRANSFER,
            Change.STAFF_DEPARTURE,
        ),
        note="An answer belongs to the home, and whoever lives there can change it. The committee that asked "
        "finishes the consultation, unless a reorganisation gives all its places to another.",
    ),
)
