"""The public numbers and opening hours of service centres and grids. They belong to a place, not a person."""

import msgspec
import sqlalchemy as sa

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.data.table_store import TableStore
from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from chassis.refusal import NotFound
from contracts.registry.commands.community import MAX_HOURS_LENGTH, MAX_LOCATION_LENGTH, SaveOffice
from contracts.registry.events import Tier
from contracts.registry.queries.rounds import GetOffices
from contracts.registry.views.community import OfficeReceipt, Offices, PublicOffice
from contracts.vocabulary import Name
from services.registry.accounts import staff_reads
from services.registry.accounts.grids import group_workers_by_grid
from services.registry.care.community.authority import require_own_community
from services.registry.care.community.repository import metadata
from services.registry.care.rounds.cards import list_worker_names
from services.registry.places.district.district import validate_number
from services.registry.places.organisation.place import Place
from services.registry.places.organisation.repository import list_places_on, load_with_ancestors
from services.wording import fit_text

office_table = sa.Table(
    "office",
    metadata,
    sa.Column("code", sa.Text, primary_key=True),
    sa.Column("number", sa.Text, nullable=False),
    sa.Column("hours", sa.Text, nullable=False),
    sa.Column("location", sa.Text, nullable=False),
)


class StoredOffice(msgspec.Struct, frozen=True, kw_only=True):
    """The public details of a community's service centre or of a grid."""

    code: str
    number: str = ""
    hours: str = ""
    location: str = ""


class OfficeStore(TableStore[str, StoredOffice], table=office_table, upsert=True):
    """Offices by the code of their place."""


def save_office(command: SaveOffice, uow: UnitOfWork) -> OfficeReceipt:
    """Replace the public details of an office. Raises: Forbidden, NotFound, Invalid, TextTooLong."""
    community = require_own_community(uow.principal)
    today = to_local_day(uow.now)
    grids = list_places_on(uow.connection, today, parent=community, tier=Tier.GRID, ended=False)
    if command.code not in {community, *(each.code for each in grids)}:
        raise NotFound
    office = StoredOffice(
        code=command.code,
        number=command.number.strip() and validate_number(command.number, "number"),
        hours=fit_text(command.hours, "hours", 0, MAX_HOURS_LENGTH),
        location=fit_text(command.location, "location", 0, MAX_LOCATION_LENGTH),
    )
    uow.store(OfficeStore).put(office.code, office)
    return OfficeReceipt(code=office.code)


def list_offices(database: Database, query: GetOffices) -> Offices:
    """Return the offices and staff that serve a community, a grid or a building today. Raises: NotFound."""
    with database.reading() as connection:
        today = to_local_day(cell_now(connection))
        above = {each.tier: each for each in load_with_ancestors(connection, query.code)}
        community, grid = above.get(Tier.COMMUNITY), above.get(Tier.GRID)
        # Which flats exist is not public.
        if community is None or Tier.DOORWAY in above or (community.valid_to or today.max) <= today:
            raise NotFound
        grids = list_places_on(connection, today, parent=community.code, tier=Tier.GRID, ended=False)
        grids = [each for each in grids if grid and each.code == grid.code] or grids
        stored = OfficeStore.find(connection, [community.code, *(each.code for each in grids)])
        charges = group_workers_by_grid(staff_reads.list_open_accounts(connection), today)

    def office_of(place: Place) -> PublicOffice:
        return PublicOffice(
            **msgspec.structs.asdict(stored.get(place.code) or StoredOffice(code=place.code)),
            name=Name(zh=place.name_zh, en=place.name_en),
            workers=list_worker_names(today, charges.get(place.code, ())),
        )

    return Offices(centre=office_of(community), grids=tuple(map(office_of, grids)))
