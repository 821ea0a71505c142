"""Copies of registry's departments, communities, grids and categories in PostgreSQL."""

from datetime import date, datetime

import msgspec
import sqlalchemy as sa

from chassis.data.table_store import TableStore
from chassis.local_time import to_local_day

metadata = sa.MetaData()

department = sa.Table(
    "department",
    metadata,
    sa.Column("code", sa.Text, primary_key=True),
    sa.Column("name_zh", sa.Text, nullable=False),
    sa.Column("name_en", sa.Text, nullable=False),
    sa.Column("removed", sa.Boolean, nullable=False, server_default="false"),
)

grid = sa.Table(
    "grid",
    metadata,
    sa.Column("code", sa.Text, primary_key=True),
    sa.Column("community", sa.Text),
    sa.Column("valid_from", sa.Date, nullable=False),
    sa.Column("valid_to", sa.Date),
)

district = sa.Table(
    "district",
    metadata,
    sa.Column("code", sa.Text, primary_key=True),
    sa.Column("valid_from", sa.Date, nullable=False),
    sa.Column("valid_to", sa.Date),
)

community = sa.Table("community", metadata, sa.Column("code", sa.Text, primary_key=True))

category = sa.Table(
    "category",
    metadata,
    sa.Column("code", sa.Text, primary_key=True),
    sa.Column("valid_from", sa.Date, nullable=False),
    sa.Column("valid_to", sa.Date),
    sa.Column("meaning", sa.Integer, nullable=False, server_default="1"),
)

_DISTRICT = sa.text("SELECT code FROM district WHERE valid_to IS NULL ORDER BY valid_from DESC, code LIMIT 1")
_COUNTS = sa.text(
    "SELECT (SELECT count(*) FROM department), (SELECT count(*) FROM grid), (SELECT count(*) FROM category)"
)


class Department(msgspec.Struct, frozen=True):
    """A department's code and names; a `removed` one is given no work."""

    code: str
    name_zh: str
    name_en: str
    removed: bool = False


class Grid(msgspec.Struct, frozen=True):
    """A grid 网格 with its period of validity and its community."""

    code: str
    valid_from: date
    valid_to: date | None
    community: str | None = None

    def exists(self, at: datetime) -> bool:
        """Return whether the grid exists on the day of `at`."""
        day = to_local_day(at)
        return self.valid_from <= day and (self.valid_to is None or day < self.valid_to)


class District(msgspec.Struct, frozen=True):
    """A code of the district. A code that was corrected is marked as ended."""

    code: str
    valid_from: date
    valid_to: date | None


class Community(msgspec.Struct, frozen=True):
    """A community or a street office that exists, or once did."""

    code: str


class Category(msgspec.Struct, frozen=True):
    """A category with its period of validity and the present meaning of its code."""

    code: str
    valid_from: date
    valid_to: date | None = None
    meaning: int = 1

    def is_in_force(self, at: datetime) -> bool:
        """Return whether the category is in force on the day of `at`."""
        day = to_local_day(at)
        return self.valid_from <= day and (self.valid_to is None or day < self.valid_to)


class Departments(TableStore[str, Department], table=department, upsert=True):
    """The departments, by code."""


class Grids(TableStore[str, Grid], table=grid, upsert=True):
    """The grids, by code."""


class Districts(TableStore[str, District], table=district, upsert=True):
    """The district, by each code that it has had."""


class Communities(TableStore[str, Community], table=community, upsert=True):
    """The communities, by code."""


class Categories(TableStore[str, Category], table=category, upsert=True):
    """The categories, by code."""


def read_district_code(connection: sa.Connection) -> str | None:
    """Return the district's code, or None if it has not been set yet."""
    found: str | None = connection.scalar(_DISTRICT)
    return found


def count_rows(connection: sa.Connection) -> tuple[int, int, int]:
    """Return the numbers of departments, grids and categories."""
    found = connection.execute(_COUNTS).one()
    return (int(found[0]), int(found[1]), int(found[2]))
