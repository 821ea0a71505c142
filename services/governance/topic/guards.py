"""Guards for the steps of a topic. Pure.

Each docstring states the condition that must hold; the guard raises a refusal otherwise.
"""

from uuid import UUID

import msgspec

from contracts.vocabulary import Role
from services.governance.topic.errors import (
    HearingRequired,
    NotSupported,
    SupportedBefore,
    TopicUnderWay,
    UnknownCase,
)
from services.governance.topic.subjects import get_subject


class GuardInput(msgspec.Struct, frozen=True, kw_only=True):
    """The values that guards inspect; each step fills in only the fields that it needs.

    `subject` is the topic's new subject. `signed` is true if the caller currently supports the topic.
    `unknown_case` is the id of a case that the caller named but may not raise a topic from.
    """

    by: Role
    topic_id: UUID | None = None
    hearing_required: bool = False
    hearing_id: UUID | None = None
    subject: str = ""
    signed: bool = False
    unknown_case: UUID | None = None
    under_way: bool = False


def require_usable_case(facts: GuardInput) -> None:
    """The caller may raise a topic from the named case.

    A resident may use their own cases, and the committee any case in its community. Raises: UnknownCase.
    """
    if facts.unknown_case is not None:
        raise UnknownCase(case_id=str(facts.unknown_case))


def require_not_signed(facts: GuardInput) -> None:
    """The caller has not signed yet. Raises: SupportedBefore."""
    if facts.signed:
        raise SupportedBefore


def require_signed(facts: GuardInput) -> None:
    """The caller has signed. Raises: NotSupported."""
    if not facts.signed:
        raise NotSupported


def require_hearing_kept(facts: GuardInput) -> None:
    """If the topic requires a hearing, its new subject requires a hearing too.

    Raises: UnknownSubject, HearingRequired.
    """
    subject = get_subject(facts.subject)
    if facts.hearing_required and not subject.hearing:
        raise HearingRequired(subject=subject.code)


def require_nothing_under_way(facts: GuardInput) -> None:
    """Every hearing, assembly and vote on the topic is over or cancelled. Raises: TopicUnderWay."""
    if facts.under_way:
        raise TopicUnderWay


def require_hearing_held(facts: GuardInput) -> None:
    """A hearing has been held if the subject requires a hearing. Raises: HearingRequired."""
    if facts.hearing_required and facts.hearing_id is None:
        raise HearingRequired(topic_id=str(facts.topic_id))
