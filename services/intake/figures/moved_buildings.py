"""Counts the finished cases of a building that has moved for its present grid."""

from itertools import batched

import sqlalchemy as sa

from chassis.context import Context
from chassis.data.engine import Database
from services.intake.figures import repository
from services.intake.figures.projection import BATCH_SIZE, count_again
from services.intake.figures.tally import NO_PLACE
from services.intake.reference.regrouping import WITH_HOMES

_TREE_CHECKSUM = sa.text(
    "SELECT sum(hashtext(code || ' ' || parent)) FROM places WHERE tier IN ('grid', 'building')"
)
_LEFT_BEHIND = sa.text(f"""
SELECT case_id FROM cases {WITH_HOMES} JOIN figure_case AS counted USING (case_id)
WHERE counted.grid NOT IN (:no_place, coalesce(home_grid, cases.grid))
""")  # noqa: S608


class MovedBuildings:
    """Keeps the figures right when a building moves to another grid.

    That takes a scan of all cases, so it runs only at the start and after the tree of places has changed.
    """

    def __init__(self) -> None:
        self._last_checksum: int | None = None

    def follow(self, database: Database) -> None:
        """Recount the cases whose building is no longer in the grid that they count for."""
        with database.reading() as connection:
            checksum = connection.scalar(_TREE_CHECKSUM)
        if checksum == self._last_checksum:
            return
        # Wait for any process that is still counting by the earlier tree.
        with database.writing(Context.for_system()) as uow:
            repository.lock(uow.connection)
        with database.reading() as connection:
            found = connection.scalars(_LEFT_BEHIND, {"no_place": NO_PLACE}).all()
        for ids in batched(found, BATCH_SIZE, strict=False):
            count_again(database, list(ids))
        self._last_checksum = checksum
