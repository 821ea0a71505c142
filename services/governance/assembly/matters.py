"""What deaths, moves and other changes do to assemblies."""

from chassis.features import Matter
from contracts.changes import Change

MATTERS = (
    Matter(
        name="representative's seat",
        owner="residents' committee",
        asks=(Change.DEATH, Change.MOVE_TO_OTHER_COMMUNITY, Change.MOVE_AWAY, Change.DELETION),
        follows=(Change.DEATH_UNDONE,),
        ends=(Change.REORGANISATION,),
        stays=(Change.MOVE_IN_COMMUNITY, Change.BUILDING_TRANSFER, Change.STAFF_DEPARTURE),
        note="The member is flagged until the committee removes them. A seat outlasts the transfer of its "
        "holder's building. The seats of a dissolved community end with it, and its heir is told.",
    ),
    Matter(
        name="place at an assembly",
        owner="residents' committee",
        asks=(Change.DEATH, Change.MOVE_TO_OTHER_COMMUNITY, Change.MOVE_AWAY, Change.DELETION),
        follows=(Change.DEATH_UNDONE, Change.REORGANISATION),
        stays=(Change.MOVE_IN_COMMUNITY, Change.BUILDING_TRANSFER, Change.STAFF_DEPARTURE),
        note="A member is flagged, and the committee corrects the number entitled. The dead are not signed "
        "in. Sign-ins and hands that were counted stand.",
    ),
)
