"""What deaths, moves and new boundaries do to visits, promises and errands."""

from chassis.features import Matter
from contracts.changes import BOUNDARY_CHANGES, LOCAL_MOVES, Change

# Care belongs to the person and is given by a grid, so a new worker of the grid simply finds it there.
FOLLOWED = (*LOCAL_MOVES, *BOUNDARY_CHANGES, Change.DEATH_UNDONE, Change.STAFF_DEPARTURE)
DEPARTURES = (Change.DEATH, Change.MOVE_AWAY)

MATTERS = (
    Matter(
        name="regular visits",
        owner="the grid worker",
        follows=FOLLOWED,
        ends=(*DEPARTURES, Change.DELETION),
        note="If only some of a household leave, the visits go on and the worker is asked to check "
        "them. They also follow whoever is its oldest member, is 60 or older, or has a care need. "
        "Two plans for one household become one. Visits resume if the person is back in the "
        "district within 30 days.",
    ),
    Matter(
        name="promise",
        owner="the grid worker",
        follows=FOLLOWED,
        asks=DEPARTURES,
        ends=(Change.DELETION,),
        note="It may still be owed to the family, so the worker keeps or ends it. A promise that names "
        "nobody stays with the household until its last member leaves.",
    ),
    Matter(
        name="errand",
        owner="the grid worker",
        follows=FOLLOWED,
        asks=DEPARTURES,
        ends=(Change.DELETION,),
        note="A death ends the authorisation, but the errand stays open until its papers are given "
        "back. If it changes hands with original papers, the former worker is asked to pass them "
        "on, and the new one to collect them.",
    ),
)
