"""The hooks through which intake's features react when a person is deleted or text is erased."""

from collections.abc import Callable

from chassis.data.unit_of_work import UnitOfWork
from chassis.features import Hook
from contracts.intake.erasure import DeletedPerson
from services.blackout import TextTable

SERVICE = "services.intake.service"

# Functions that erase a deleted person from texts that belong to no case. They may be called repeatedly.
ERASE_MENTIONS = Hook[Callable[[DeletedPerson, UnitOfWork], None]](SERVICE)
# Tables with texts about a case, which are blacked out together with its report.
CASE_TEXTS = Hook[TextTable](SERVICE)
# Statements that delete unsalted hashes of the words of the cases `:case_ids` (as texts) after erasures.
# Otherwise an erased number could be found by hashing all numbers.
DELETE_HASHES = Hook[str](SERVICE)
