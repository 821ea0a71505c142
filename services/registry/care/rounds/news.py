"""Tells grid workers and helpers what a death, a move or a new boundary has done to the care they give."""

from collections import defaultdict
from collections.abc import Iterable
from uuid import UUID

from msgspec import UNSET, UnsetType

from chassis.data.store import Staged, Unit
from chassis.data.unit_of_work import UnitOfWork
from contracts.envelope import uuid7
from contracts.registry.events import CareChanged, CareNews
from contracts.vocabulary import Building
from services.registry.care.rounds.commitment import Commitment
from services.registry.care.rounds.lookups import load_addresses
from services.registry.care.rounds.staffing import load_workers
from services.registry.residents.property.buildings import find_building


class _Handovers(Staged):
    """The pairs of grid and building whose handover this transaction has announced already."""

    def __init__(self, uow: Unit) -> None:
        super().__init__(uow)
        self.told: set[tuple[str, str]] = set()

    def keep(self) -> None:
        """Do nothing: only timers hand over, and they commit all or nothing."""

    discard = flush = keep


class Newsletter:
    """Collects one transaction's news, so that a grid gets one message for a whole family or building."""

    def __init__(self, uow: UnitOfWork) -> None:
        self._uow = uow
        self._for_staff: dict[tuple[CareNews, str, str | None], UUID] = {}
        self._handed_over: list[tuple[Commitment, Building | UnsetType]] = []
        self._for_helpers: dict[tuple[CareNews, str, UUID], set[UUID]] = defaultdict(set)

    def tell_owner(self, news: CareNews, commitment: Commitment) -> None:
        """Address those who look after a commitment's grid."""
        self.tell_staff(news, commitment.commitment_id, community=commitment.community, grid=commitment.grid)

    def tell_former_owner(self, before: Commitment) -> None:
        """Tell the grid that a commitment has left, once for each building."""
        code = find_building(self._uow.connection, before.household) if before.household else ""
        told = self._uow.store(_Handovers).told
        if (before.grid, code) not in told:
            told.add((before.grid, code))
            name = load_addresses(self._uow.connection, {code}).get(code)
            self._handed_over.append((before, Building(code=code, name=name) if name else UNSET))

    def tell_staff(self, news: CareNews, about: UUID, *, community: str, grid: str | None = None) -> None:
        """Address a grid's workers or, without a grid, the service centre."""
        self._for_staff.setdefault((news, community, grid), about)

    def tell_helpers(self, news: CareNews, commitment: Commitment, helpers: Iterable[UUID]) -> None:
        """Address volunteers, neighbours or relatives."""
        self._for_helpers[news, commitment.community, commitment.commitment_id].update(helpers)

    def send(self) -> None:
        """Publish what has been collected."""
        workers = load_workers(self._uow.connection) if self._for_staff or self._handed_over else {}
        now = self._uow.now
        for before, building in self._handed_over:
            self._publish(
                CareChanged(
                    news=CareNews.HANDED_OVER,
                    about=before.commitment_id,
                    community=before.community,
                    grid=before.grid,
                    persons=tuple(workers.get(before.grid, ())),
                    at=now,
                    building=building,
                )
            )
        for (news, community, grid), about in self._for_staff.items():
            persons = tuple(workers.get(grid or "", ()))
            self._publish(
                CareChanged(news=news, about=about, community=community, grid=grid, persons=persons, at=now)
            )
        for (news, community, about), helpers in self._for_helpers.items():
            if persons := tuple(sorted(helpers)):
                self._publish(
                    CareChanged(news=news, about=about, community=community, persons=persons, at=now)
                )

    def _publish(self, event: CareChanged) -> None:
        subject = f"news:{uuid7()}"
        self._uow.outbox.event(event, subject=subject, sequence=1, ordering_key=subject)
