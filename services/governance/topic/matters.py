"""What deaths, moves and other changes do to topics."""

from chassis.features import Matter
from contracts.changes import Change

MATTERS = (
    Matter(
        name="topic",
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
        note="A topic is the community's, whoever raised it, and signatures count as they were given. It "
        "goes to the heir of a dissolved community.",
    ),
)
