"""Finds the flats that a roster calls empty."""

import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.tables.reader import Line
from contracts.registry.events import Tier
from services.registry.residents.imports.addresses.rows import SAYS_VACANT, Placed
from services.registry.residents.imports.columns import Faults
from services.registry.residents.property.buildings import list_vacant_flats

_INHABITED = sa.text("SELECT household FROM residence WHERE household = ANY(:homes) AND valid_to IS NULL")


def find_newly_vacant_flats(connection: Connection, placed: Placed, faults: Faults) -> dict[str, str]:
    """Return the building of each flat that the file newly calls empty; warn if somebody lives in one."""
    for line in filter(_says_vacant, placed.lines):
        faults.warn(line.number, "home", "vacancy_left_out")
    # A row with nothing but an address may only mean that nobody has called there yet.
    homes = {
        line.number: line.cells["household"].text
        for line in placed.vacant
        if "name" in line.cells or _says_vacant(line)
    }
    if not homes or (directory := placed.directory) is None:
        return {}
    inhabited = {line.text("household") for line in placed.lines}
    inhabited.update(connection.scalars(_INHABITED, {"homes": list(homes.values())}))
    for row, home in homes.items():
        if home in inhabited:
            faults.warn(row, "home", "vacancy_left_out")
    marked = list_vacant_flats(connection)
    return {
        home: directory.find_ancestor(directory.sites[home], Tier.BUILDING).code
        for home in homes.values()
        if home not in inhabited and home not in marked
    }


def _says_vacant(line: Line) -> bool:
    return not SAYS_VACANT.isdisjoint([cell.text for cell in line.row])
