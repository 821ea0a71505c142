"""中心先看: the centre reads the texts of residents, guests and callers before local staff do. Pure."""

import re
from collections.abc import Callable
from uuid import UUID

from msgspec.structs import replace

from contracts.intake.views.cases import Channel
from contracts.vocabulary import Urgency
from services.intake.case.access.authority import REPORTERS_STEPS
from services.intake.case.access.posts import names_person, names_post, names_street
from services.intake.case.lifecycle.advancing import Entry, Outcome
from services.intake.case.model.case import Case
from services.intake.case.model.privacy import HeldWords
from services.intake.case.model.states import UNRESOLVED, By, Step
from services.intake.case.steps.local_leads import finds_fault

_WORDS = ("text", "answer", "reason")
# 街道 stands for its office, unless a village, an estate or a road follows.
_STREET_ALONE = re.compile(
    "街道(?![^不没未的我们把对在给向和与及说让到将反，。]{1,6}([村路街巷]|[社小]区))|[镇乡]的?干部"
)
_RELAYED_STEPS = REPORTERS_STEPS | {Step.RECORD_DISSATISFIED, Step.REOPEN}


def is_from_public(case: Case) -> bool:
    """Return whether a resident, a guest or a caller made a report, rather than staff or the system."""
    is_own_observation = bool(case.interests.reporter_roles) and case.report.channel in {
        Channel.APP,
        Channel.WEB,
    }
    return case.report.reported_by is By.RESIDENT or (case.report.is_relayed and not is_own_observation)


def screen_report(case: Case, staff: tuple[str, ...]) -> Case:
    """Hold a new report for the centre unless it is known to be ordinary, or is urgent work.

    `staff` are the names of those who would read it locally. A post in the address is only a landmark.
    """
    if not is_from_public(case):
        return case
    names_staff = case.privacy.names_post or names_post(case.report.text) or _names_staff(case, staff)
    is_doubtful = case.classification.category is None or names_staff or case.unheard
    unread = is_doubtful and case.classification.urgency is not Urgency.URGENT
    blames = case.privacy.blames_street or _blames_street(case.report.text, lambda: staff)
    privacy = replace(case.privacy, unread=unread, names_post=names_staff, blames_street=blames)
    return case.with_changes(privacy=privacy)


def get_reporter_texts(entry: Entry) -> dict[str, str]:
    """Return the details of a timeline entry that the reporter wrote, or that staff took down for them."""
    is_relayed = entry.role in {By.HOTLINE, By.CLERK} and entry.step in _RELAYED_STEPS
    if not (is_relayed or entry.role in {By.REPORTER, By.RESIDENT}):
        return {}
    return {name: entry.detail[name] for name in _WORDS if entry.detail.get(name)}


def screen_step(
    step: Outcome, before: Case, load_staff: Callable[[], tuple[str, ...]], *, tells_of_person: bool = False
) -> Case:
    """Return the case after a step, with the step's text held for the centre where that is needed.

    Text or a transcript is held if it mentions staff or follows text that is still held, except in urgent
    work and dangers. So is the whole report if it is moved to a grid whose staff it names. With
    `tells_of_person`, the text reports a danger to a person and is always held.
    """
    case = step.case
    with_text = [each for each in step.entries if get_reporter_texts(each)]
    transcripts = _get_new_transcripts(case, before)
    is_moved = case.place.grid != before.place.grid and any(
        each.step is Step.CORRECT_PLACE for each in step.entries
    )
    if not (with_text or transcripts or is_moved or case.privacy.held):
        return case
    is_public = is_from_public(case)
    texts = (
        *(text for each in with_text for text in get_reporter_texts(each).values()),
        *transcripts.values(),
    )
    names_staff = is_public and (
        any(names_post(text) or names_person(text, load_staff()) for text in texts)
        or (is_moved and _names_staff(case, load_staff()))
    )
    cannot_wait = case.state in UNRESOLVED and (
        case.is_pressing or case.classification.urgency is Urgency.URGENT
    )
    must_wait = names_staff and not cannot_wait
    held = case.privacy.held
    if held is None and with_text and (must_wait or tells_of_person):
        held = HeldWords(since=with_text[0].at, taken_by=with_text[0].actor)
    elif held is None and must_wait:
        held = HeldWords(since=case.updated_at)
    if held and must_wait and transcripts:
        held = replace(held, files=tuple(dict.fromkeys((*held.files, *transcripts))))
    privacy = replace(
        case.privacy,
        unread=case.privacy.unread or (must_wait and is_moved),
        names_post=case.privacy.names_post or names_staff,
        blames_street=case.privacy.blames_street
        or (is_public and any(_blames_street(each, load_staff) for each in texts)),
        # A dispatcher's release does not cover a danger that is reported later.
        shared=case.privacy.shared
        and not (is_public and with_text and case.danger.alarm != before.danger.alarm),
        held=held and _extend_held(held, step, before, with_text, waits=must_wait),
    )
    return case if privacy == case.privacy else case.with_changes(privacy=privacy)


def mark_as_read(case: Case) -> dict[str, object]:
    """Return the field changes that release a report to the community, with later text that mentions staff.

    Text that is held because it reports a danger to a person stays held.
    """
    held = case.privacy.held
    privacy = replace(case.privacy, unread=False, held=None if held is None or held.name_post else held)
    return {} if privacy == case.privacy else {"privacy": privacy}


def _blames_street(text: str, load_staff: Callable[[], tuple[str, ...]]) -> bool:
    """Return whether a text has words of blame, and names the street office or local staff."""
    return finds_fault(text) and bool(
        names_street(text) or _STREET_ALONE.search(text) or names_person(text, load_staff())
    )


def _names_staff(case: Case, staff: tuple[str, ...]) -> bool:
    """Return whether a case's words or its address name one of the staff."""
    texts = (case.report.text, case.place.address, *case.report.later_words, *case.machine_words)
    return any(names_person(each, staff) for each in texts)


def _get_new_transcripts(case: Case, before: Case) -> dict[UUID, str]:
    """Return the transcripts that a step has added to earlier recordings, by media id."""
    if case.documents is before.documents:
        return {}
    untranscribed = {each.media_id for each in before.documents if not each.transcript}
    return {
        each.media_id: each.transcript
        for each in case.documents
        if each.transcript and each.media_id in untranscribed
    }


def _extend_held(
    held: HeldWords, step: Outcome, before: Case, said: list[Entry], *, waits: bool
) -> HeldWords:
    """Return the held additions, extended by the texts and files of a step."""
    known = {*held.files, *(each.media_id for each in before.documents)}
    return replace(
        held,
        name_post=held.name_post or waits,
        answer=held.answer or any(each.step is Step.ANSWER_QUESTION for each in said),
        files=(
            *held.files,
            *(each.media_id for each in step.case.report_files if each.media_id not in known),
        ),
        taken_by=held.taken_by if all(each.actor == held.taken_by for each in said) else None,
    )
