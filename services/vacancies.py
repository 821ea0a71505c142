"""The posts that nobody holds: what registry publishes, and the copy that intake and dispatch keep."""

import msgspec
import sqlalchemy as sa
from sqlalchemy.dialects.postgresql import JSONB

from chassis.data.table_store import TableStore
from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.events import on
from contracts.registry.events import VacanciesChanged
from contracts.vocabulary import Role

# The key of the table's only row.
KEY = "vacancies"
metadata = sa.MetaData()


def declare_table(owner: sa.MetaData, *more: sa.Column[int]) -> sa.Table:
    """Return the table of `Vacancies` in a service's metadata."""
    lists = (sa.Column(name, JSONB, nullable=False) for name in VacanciesChanged.__struct_fields__)
    return sa.Table("vacancies", owner, sa.Column("code", sa.Text, primary_key=True), *lists, *more)


vacancies = declare_table(metadata)


class Vacancies(msgspec.Struct, frozen=True, kw_only=True):
    """The posts that nobody holds, from the latest `VacanciesChanged`; before the first, there are none.

    `grids` are the places without a grid worker, `windows` those without a clerk, and `units` the departments
    and places in which no account handles orders. `roles` are vacant at the guidance centre. `code` is the
    key of the table's only row.
    """

    code: str = KEY
    grids: tuple[str, ...] = ()
    windows: tuple[str, ...] = ()
    units: tuple[str, ...] = ()
    roles: tuple[Role, ...] = ()

    def list_roles_at(self, grid: str, community: str) -> tuple[Role, ...]:
        """Return the roles that nobody holds for a case at this place."""
        local = {Role.GRID_WORKER: grid in self.grids, Role.CLERK: community in self.windows}
        return (*(role for role, is_vacant in local.items() if is_vacant), *self.roles)


class VacancyStore(TableStore[str, Vacancies], table=vacancies, upsert=True):
    """A service's copy of the vacancies."""


def load_vacancies(uow: UnitOfWork) -> Vacancies:
    """Return the vacancies; a batch of messages reads them once."""
    return uow.store(VacancyStore).get(KEY) or Vacancies()


def mirror_vacancies(event: VacanciesChanged, uow: UnitOfWork) -> None:
    """Save the vacancies."""
    uow.store(VacancyStore).put(KEY, Vacancies(**msgspec.structs.asdict(event)))


MIRROR_VACANCIES = on(VacanciesChanged, mirror_vacancies)
