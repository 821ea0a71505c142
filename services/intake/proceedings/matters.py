"""What the changes in a person's life or in the district do to applications, mediations and petitions."""

from chassis.features import Matter
from contracts.changes import BOUNDARY_CHANGES, LOCAL_MOVES, Change

_ABSENCES = (Change.DEATH, Change.MOVE_AWAY)

MATTERS = (
    Matter(
        name="application",
        owner="the deciding department and the window",
        follows=(Change.DEATH_UNDONE, *LOCAL_MOVES, *BOUNDARY_CHANGES),
        asks=_ABSENCES,
        stays=(Change.DELETION, Change.STAFF_DEPARTURE),
        note=(
            "It goes to the window of the applicant's new home, unless it is confidential or a danger. After "
            "a death or a departure the window or the department, whichever has it, can discontinue it. The "
            "department approves only by confirming that it knows. Nobody can apply in the name of a dead "
            "person, or is asked for their papers. A deletion waits until the case ends."
        ),
    ),
    Matter(
        name="mediation",
        owner="the mediating unit and the window",
        follows=(Change.DEATH_UNDONE, *BOUNDARY_CHANGES),
        asks=(*_ABSENCES, Change.STAFF_DEPARTURE),
        stays=(*LOCAL_MOVES, Change.DELETION),
        note=(
            "It stays at the place of the dispute. No agreement is recorded while a party is dead: the unit "
            "names the heirs as parties, or discontinues it. If the mediator leaves, or the dispute goes to "
            "another community, the unit is asked to name another. A deletion waits until the case ends; if "
            "one is carried out all the same, the unit is told as of a departure."
        ),
    ),
    Matter(
        name="petition",
        owner="its lead department, or the guidance centre if the lead may not know the petitioner",
        follows=(Change.DEATH_UNDONE, *BOUNDARY_CHANGES),
        asks=_ABSENCES,
        stays=(*LOCAL_MOVES, Change.DELETION, Change.STAFF_DEPARTURE),
        note=(
            "A lead that may know the petitioner can discontinue it, and upholds it only by confirming that "
            "it knows. The community learns nothing, and the timeline has no entry. A deletion waits "
            "until the case ends."
        ),
    ),
)
