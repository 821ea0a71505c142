"""Tells grid workers and helpers what a death, a move or a new boundary has done to the care they give."""

from collections import defaultdict
from collections.abc import Iterable
from uuid import UUID

from chassis.data.unit_of_work import UnitOfWork
from contracts.envelope import uuid7
from contracts.registry.events import CareChanged, CareNews
from services.registry.care.rounds.commitment import Commitment
from services.registry.care.rounds.staffing import load_workers


class Newsletter:
    """Collects the news of one transaction, so that a grid hears once of a whole family or building."""

    def __init__(self, uow: UnitOfWork) -> None:
        self._uow = uow
        self._for_staff: dict[tuple[CareNews, str, str | None], UUID] = {}
        self._for_helpers: dict[tuple[CareNews, str, UUID], set[UUID]] = defaultdict(set)

    def tell_owner(self, news: CareNews, commitment: Commitment) -> None:
        """Address those who look after a commitment's grid."""
        self.tell_staff(news, commitment.commitment_id, community=commitment.community, grid=commitment.grid)

    def tell_staff(self, news: CareNews, about: UUID, *, community: str, grid: str | None = None) -> None:
        """Address a grid's workers or, without a grid, the service centre."""
        self._for_staff.setdefault((news, community, grid), about)

    def tell_helpers(self, news: CareNews, commitment: Commitment, helpers: Iterable[UUID]) -> None:
        """Address volunteers, neighbours or relatives."""
        self._for_helpers[news, commitment.community, commitment.commitment_id].update(helpers)

    def send(self) -> None:
        """Publish what has been collected."""
        workers, now = load_workers(self._uow.connection) if self._for_staff else {}, self._uow.now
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
