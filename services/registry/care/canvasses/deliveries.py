"""Turns a need for water, a heater or the like, found in a roll call, into an errand of the community."""

from datetime import timedelta
from uuid import UUID, uuid5

from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from contracts.registry.commands.canvasses import AnswerCanvass
from contracts.registry.events import CareNews
from contracts.registry.views.rounds import CommitmentKind, CommitmentState
from contracts.vocabulary import Role
from services.registry.care.canvasses.canvass import Answer, Canvass, Target
from services.registry.care.rounds import commitment
from services.registry.care.rounds.commitment import MAX_ABOUT_LENGTH, ErrandRecord
from services.registry.care.rounds.diary_repository import Entries
from services.registry.care.rounds.handlers import load_place_for_carer
from services.registry.care.rounds.lifecycle import GuardInput, Step, transition
from services.registry.care.rounds.lookups import load_addresses
from services.registry.care.rounds.news import Newsletter
from services.registry.care.rounds.repository import Commitments

# An errand is due at the end of a day, and one from just before midnight must not be late at once.
_LEAST_TIME = timedelta(hours=2)
_DEPUTY = "社区服务中心"


def update_delivery(canvass: Canvass, target: Target, message: AnswerCanvass, uow: UnitOfWork) -> None:
    """Open an errand if a target's newest answer asks for supplies; end those of corrected answers."""
    answer = target.answers[-1]
    store = uow.store(Commitments)
    for answer_id in answer.replaces:
        earlier = store.get(_derive_errand_id(target, answer_id))
        # Help in a danger does not replace the water that was asked for.
        if earlier and earlier.state is CommitmentState.OPEN and not answer.failed:
            role = Role.CLERK if uow.principal.has(Role.CLERK) else Role.GRID_WORKER
            reason = _describe(answer, "排查结果已更正", answer.note)
            store.put(earlier.commitment_id, commitment.end(earlier, reason=reason, by=role, at=uow.now))
    if answer.needs_supplies:
        _open_errand(canvass, target, message, uow)


def _open_errand(canvass: Canvass, target: Target, message: AnswerCanvass, uow: UnitOfWork) -> None:
    answer = target.answers[-1]
    entry = uow.store(Entries).get(answer.entry_id)
    assert entry is not None, "every answer is in the diary"
    home, by = load_place_for_carer(entry.household or entry.grid, uow)
    door = target.household or target.building
    place = "" if home.household else message.address or load_addresses(uow.connection, {door})[door].zh
    # The note of a correction says why it was made, which is no title for an errand.
    needed = (message.supplies or "").strip() or ("" if answer.corrects else answer.note)
    errand = commitment.build_commitment(
        _derive_errand_id(target, answer.answer_id),
        home,
        transition(None, Step.ASK, GuardInput(by=by.role, kind=CommitmentKind.ERRAND)),
        kind=CommitmentKind.ERRAND,
        about=_describe(answer, f"{place} 送物资".strip(), needed),
        due_on=to_local_day(uow.now + _LEAST_TIME),
        by=by,
        now=uow.now,
        errand=ErrandRecord(
            scope="\n".join(filter(None, (canvass.title, _get_shared_note(answer)))),
            deputy=_DEPUTY,
            originals=(),
            copies=(),
            is_delivery=True,
        ),
        person_id=target.person_id if home.household else None,
    )
    uow.store(Commitments).put(errand.commitment_id, errand)
    news = Newsletter(uow)
    news.tell_staff(CareNews.SUPPLIES_NEEDED, errand.commitment_id, community=home.community)
    news.send()


def _describe(answer: Answer, heading: str, words: str) -> str:
    return "：".join(filter(None, (heading, words if answer.shared_at else "")))[:MAX_ABOUT_LENGTH]


def _get_shared_note(answer: Answer) -> str:
    return answer.note if answer.shared_at else ""


def _derive_errand_id(target: Target, answer_id: UUID) -> UUID:
    return uuid5(target.target_id, f"errand {answer_id}")
