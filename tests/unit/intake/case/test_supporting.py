import pytest

from chassis.principal import Principal
from chassis.refusal import IllegalTransition, NotFound
from contracts.intake.events import CaseSupported
from contracts.vocabulary import Kind
from services.intake.case.model.states import State
from services.intake.case.steps.merging import SupportedCase, support
from tests.unit.intake.asked import a_support
from tests.unit.intake.builders import NEIGHBOUR, NOW, RESIDENT, a_case

CASE = a_case(state=State.IN_PROGRESS)


def test_a_neighbour_joins_a_case_and_the_timeline_does_not_name_them() -> None:
    outcome = support(SupportedCase(CASE, ()), a_support(), NEIGHBOUR, now=NOW)
    assert outcome is not None
    ((supporter,), (entry,), (event,)) = outcome.supporters, outcome.decided.entries, outcome.decided.events
    assert (supporter.account_id, supporter.from_case) == (NEIGHBOUR.account, CASE.case_id)
    assert (entry.step, entry.role, entry.detail) == ("support", "resident", {})
    assert isinstance(event, CaseSupported)
    assert event.supporter_id == NEIGHBOUR.account
    assert outcome.decided.case.state is State.IN_PROGRESS
    assert support(SupportedCase(CASE, outcome.supporters), a_support(), NEIGHBOUR, now=NOW) is None


def test_a_reporter_does_not_join_their_own_case() -> None:
    assert support(SupportedCase(CASE, ()), a_support(), RESIDENT, now=NOW) is None


@pytest.mark.parametrize("kind", [Kind.DISPUTE, Kind.SERVICE, None])
def test_nobody_joins_what_is_none_of_the_publics_business(kind: Kind | None) -> None:
    with pytest.raises(NotFound):
        support(SupportedCase(a_case(kind=kind), ()), a_support(), NEIGHBOUR, now=NOW)


@pytest.mark.parametrize("state", [State.CLOSED, State.MERGED, State.REFUSED])
def test_nobody_joins_what_is_over(state: State) -> None:
    by: Principal = NEIGHBOUR
    with pytest.raises(IllegalTransition):
        support(SupportedCase(a_case(state=state), ()), a_support(), by, now=NOW)
