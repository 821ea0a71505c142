"""Adds governance's words, which stay off the bus, to decided work and to messages."""

from collections.abc import Collection, Iterable
from uuid import UUID

from msgspec.structs import replace

from chassis.rpc_client import NoAnswer, RemoteRefusal, ServiceUnavailable
from contracts.governance.queries import GetMatterTitles, GetVoteTitles, GetWorkOfCases
from contracts.governance.views.assemblies import WorkOfCases
from contracts.intake.views.cases import DECIDED_WORK, CaseDecision, CaseExcerpt, CaseSummary, CaseView
from contracts.limits import EXCERPT_CHARACTERS
from contracts.notify.views import MessageView
from contracts.rpc import Query
from gateway.app_services import send_query

# Cases and messages can be read without these words.
_TIMEOUT_S = 2.0
_PAGES = {
    "hearing": "/public/hearings",
    "small_hearing": "/public/small-hearings",
    "assembly": "/public/assemblies",
    "vote": "/public/votes",
}


def add_decision(view: CaseView) -> CaseView:
    """Return a case with the text and the origin of the decision that it carries out, if there is one."""
    found = _fetch_decided_work([view.case_id] if view.text.startswith(DECIDED_WORK) else [])
    if not found.items:
        return view
    (work,) = found.items
    page = found.assemblies.get(work.origin_id, work.origin_id)
    path = f"{_PAGES[work.origin]}/{page}" if work.origin in _PAGES else None
    decision = CaseDecision(origin=work.origin, origin_id=work.origin_id, due_on=work.due_on, path=path)
    return replace(view, text=work.text, excerpt=work.text[:EXCERPT_CHARACTERS], decision=decision)


def add_decisions_to_excerpts[Listed: CaseExcerpt | CaseSummary](
    items: Iterable[Listed],
) -> tuple[Listed, ...]:
    """Return the items of a list. For decided work, the excerpt becomes the start of the decision's text."""
    items = tuple(items)
    found = _fetch_decided_work(
        [each.case_id for each in items if (each.excerpt or "").startswith(DECIDED_WORK)]
    )
    work = {each.case_id: each for each in found.items}
    return tuple(
        replace(each, excerpt=work[each.case_id].text[:EXCERPT_CHARACTERS]) if each.case_id in work else each
        for each in items
    )


def add_decisions_to_texts(of_cases: dict[UUID, str]) -> dict[UUID, str]:
    """Return the full texts of cases. For decided work, the text is replaced by the decision's text."""
    found = _fetch_decided_work(
        [case_id for case_id, text in of_cases.items() if text.startswith(DECIDED_WORK)]
    )
    return of_cases | {each.case_id: each.text for each in found.items}


def fetch_titles(messages: Collection[MessageView]) -> dict[UUID, str]:
    """Return the titles of the votes and other matters that messages are about, by id."""
    votes = tuple({each.vote_id for each in messages if each.vote_id is not None})
    matters = tuple({each.case_id for each in messages if each.path is not None})
    found = (
        _ask(GetVoteTitles(vote_ids=votes)) if votes else None,
        _ask(GetMatterTitles(ids=matters)) if matters else None,
    )
    return {key: title for each in found if each is not None for key, title in each.titles.items()}


def _fetch_decided_work(case_ids: list[UUID]) -> WorkOfCases:
    found = _ask(GetWorkOfCases(case_ids=tuple(case_ids))) if case_ids else None
    return found or WorkOfCases(items=())


def _ask[A](query: Query[A]) -> A | None:
    """Return governance's answer, or None while it is unavailable."""
    try:
        return send_query(query, timeout_s=_TIMEOUT_S)
    except RemoteRefusal, ServiceUnavailable, NoAnswer:
        return None
