"""Why a file is not imported. Pure."""

from collections.abc import Sequence

from chassis.refusal import Refusal
from contracts.registry.views.people import RowFault

_MAX_LISTED = 50


class BrokenRows(Refusal):
    """Some rows are faulty, so nothing was imported.

    The fields are `<row>.<column>`, each with a code word, for the first fifty faults. A dry run returns all.
    """

    code = "broken_rows"

    def __init__(self, faults: Sequence[RowFault]) -> None:
        named = {f"{each.row}.{each.column}": each.code for each in faults[:_MAX_LISTED]}
        super().__init__(f"{len(faults)} faults", **named)


class NotFinished(Refusal):
    """The import has no result file, because it is unfinished or has failed."""

    code = "import_not_finished"
