"""The benchmark's cell, which is filled once and kept for later runs."""

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, datetime
from pathlib import Path

import msgspec

from ops.cell import Cell
from ops.errors import OperatorError
from ops.runtime.display import Display
from ops.runtime.startup import delete_data
from ops.servers.servers import Servers
from tools.bench.cells import add_residents, run_cell
from tools.bench.desks import fill
from tools.bench.generated.residents import Residents

# Marks a folder as this benchmark's. It is empty until the cell has been filled.
_MARKER = "bench-sizes.json"


class Sizes(msgspec.Struct, frozen=True, kw_only=True):
    """How many cases and persons a cell holds; `in_community` persons live in the measured community."""

    cases: int
    persons: int
    in_community: int


@contextmanager
def run_filled_cell(folder: Path, display: Display, sizes: Sizes, residents: Residents) -> Iterator[Cell]:
    """Run the cell in `folder`; empty and refill it unless an earlier run has filled it to these sizes.

    A marker file holds the sizes once the cell is filled. A folder with other files and no marker is refused,
    so that nobody's data is deleted. Raises: OperatorError.
    """
    marker, wanted = folder / _MARKER, msgspec.json.encode(sizes)
    if not marker.exists() and folder.exists() and any(folder.iterdir()):
        raise OperatorError(f"{folder} is not a cell of this benchmark. Name an empty folder.")
    is_filled = marker.exists() and marker.read_bytes() == wanted
    if not is_filled:
        delete_data(Cell(folder))
        folder.mkdir(parents=True, exist_ok=True)
        marker.write_bytes(b"")
    cell = Cell(folder)
    with run_cell(cell, display):
        if not is_filled:
            add_residents(cell, display, persons=sizes.persons, in_community=sizes.in_community)
            with display.stage(f"{sizes.cases:,} cases are written"):
                fill(Servers(cell).databases.url, sizes.cases, until=datetime.now(UTC), residents=residents)
            marker.write_bytes(wanted)
        yield cell
