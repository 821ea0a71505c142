from collections.abc import Sequence
from uuid import UUID

from chassis.data.unit_of_work import UnitOfWork
from services.intake.case.store.timeline_feed import Window, list_changed_case_ids
from services.intake.figures.repository import FOLLOWER
from tests.integration.intake.district import WORKER, a_report
from tests.integration.intake.running import Intake


def test_what_is_settled_meanwhile_waits_for_the_next_time(intake: Intake) -> None:
    """Under load, figures were counted again without a pause, and each case at every one of its steps."""
    read: list[Sequence[UUID]] = []

    def take(uow: UnitOfWork, window: Window) -> bool:
        read.append(list_changed_case_ids(uow.connection, window))
        assert len(read) < 3
        intake.ask((a_report(), WORKER))
        return True

    intake.ask((a_report(), WORKER))
    FOLLOWER.read_new_entries(intake.database, take, batch_size=100)
    assert [len(each) for each in read] == [1]
    FOLLOWER.read_new_entries(intake.database, take, batch_size=100)
    assert [len(each) for each in read] == [1, 1]
    assert read[0] != read[1]
