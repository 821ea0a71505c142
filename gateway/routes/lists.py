"""Enriches lists with previews, the names of codes and, for orders, the excerpts of their cases."""

from collections.abc import Iterable
from uuid import UUID

import msgspec

from chassis.rpc_client import NoAnswer, RemoteRefusal, ServiceUnavailable
from contracts.dispatch.views import OrderPage, OrderView
from contracts.governance.views.conference import Agenda, AgendaItem
from contracts.intake.queries import ListExcerpts
from contracts.intake.views.automatic import AutomaticCases
from contracts.intake.views.cases import (
    CaseExcerpt,
    CasePage,
    CaseSummary,
    NearbyCases,
    TriageItem,
    TriagePage,
)
from contracts.intake.views.danger import OpenDangers
from contracts.intake.views.nearby import PublicMatters
from contracts.vocabulary import Name
from gateway.app_services import app_services, principal, send_query
from gateway.auth.access import DISTRICT
from gateway.media.preview import encode_data_url
from gateway.place_labels import build_label_key
from gateway.routes import decided

# A list of orders is useful without excerpts.
_EXCERPTS_TIMEOUT_S = 1.0
# As many as intake gives at once.
MAX_EXCERPTS = 100


def enrich_cases(page: CasePage) -> CasePage:
    """Return a page of cases with previews and with the names of its codes."""
    return msgspec.structs.replace(
        page,
        items=_with_previews(decided.add_decisions_to_excerpts(page.items)),
        names=get_names_by_code(_list_codes_of_cases(page.items)),
    )


def enrich_triage(page: TriagePage) -> TriagePage:
    """Return reports that wait to be classified, with previews and with the names of all codes."""
    suggested = (each for item in page.items for each in item.suggestions)
    codes = (
        *_list_codes_of_cases(page.items),
        *(code for each in suggested for code in (each.category, each.lead)),
        *(each.street_office for each in page.items if each.street_office),
        *page.learned_leads.values(),
    )
    items = _with_colleagues(_with_previews(decided.add_decisions_to_excerpts(page.items)))
    mentioned = (each.mention.code for each in items if each.mention)
    return msgspec.structs.replace(page, items=items, names=get_names_by_code((*codes, *mentioned)))


def enrich_automatic(found: AutomaticCases) -> AutomaticCases:
    """Return automatic dispatches with the names of their departments and categories."""
    codes = (code for each in found.items for code in (each.lead, each.category))
    return msgspec.structs.replace(found, names=get_names_by_code(codes))


def enrich_dangers(found: OpenDangers) -> OpenDangers:
    """Return open dangers with the names of their places and departments."""
    codes = (
        code
        for each in found.items
        for code in (each.community, each.grid, each.unconfirmed_place or None, each.lead, each.moves_to)
    )
    return msgspec.structs.replace(found, names=get_names_by_code(codes))


def enrich_nearby(found: NearbyCases) -> NearbyCases:
    """Return nearby cases with their previews."""
    previews = _load_preview_urls(each.picture for each in found.items)
    items = (
        msgspec.structs.replace(each, preview=previews.get(each.picture)) if each.picture else each
        for each in found.items
    )
    return NearbyCases(items=tuple(items))


def enrich_public_matters(found: PublicMatters) -> PublicMatters:
    """Return public matters with the previews of released photos, and with the names of all codes."""
    previews = _load_preview_urls(each.picture.media_id for each in found.items if each.picture)
    items = tuple(
        msgspec.structs.replace(each, preview=previews.get(each.picture.media_id)) if each.picture else each
        for each in found.items
    )
    codes = (code for each in items for code in (each.community, each.grid, each.category, each.lead))
    return msgspec.structs.replace(
        found, items=items, names=get_names_by_code((found.community, found.grid, *codes))
    )


def enrich_orders(page: OrderPage) -> OrderPage:
    """Return a page of orders with excerpts of their cases and with the names of its codes."""
    items = _with_case_excerpts(page.items)
    return msgspec.structs.replace(page, items=items, names=get_names_by_code(_list_codes_of_orders(items)))


def enrich_order(view: OrderView) -> OrderView:
    """Return an order with the excerpt of its case."""
    return _with_case_excerpts([view])[0]


def enrich_agenda(found: Agenda) -> Agenda:
    """Return an agenda with excerpts of the cases that it shows first.

    A committee gets only the items whose cases intake lets it see.
    """
    sees_all = DISTRICT.allows(principal().roles)
    items = (*found.waiting, *(item for meeting in found.meetings for item in meeting.items))
    excerpts = fetch_excerpts({each.case_id for each in items[:MAX_EXCERPTS]})

    def with_excerpts(listed: Iterable[AgendaItem]) -> tuple[AgendaItem, ...]:
        return tuple(
            msgspec.structs.replace(
                each,
                excerpt=excerpts[each.case_id].excerpt,
                is_private=excerpts[each.case_id].is_private,
                meaning=_get_meaning(each.category, excerpts[each.case_id]),
            )
            if each.case_id in excerpts
            else each
            for each in listed
            if (sees_all and not each.is_complaint) or each.case_id in excerpts
        )

    meetings = tuple(
        msgspec.structs.replace(each, items=with_excerpts(each.items)) for each in found.meetings
    )
    return Agenda(waiting=with_excerpts(found.waiting), meetings=meetings)


def _with_case_excerpts(views: Iterable[OrderView]) -> tuple[OrderView, ...]:
    views = tuple(views)
    excerpts = fetch_excerpts({each.case_id for each in views if not each.sandbox})
    previews = _load_preview_urls(each.picture for each in excerpts.values())
    return tuple(_with_case_excerpt(each, excerpts.get(each.case_id), previews) for each in views)


def _with_case_excerpt(view: OrderView, excerpt: CaseExcerpt | None, previews: dict[UUID, str]) -> OrderView:
    if excerpt is None:
        return view
    preview = previews.get(excerpt.picture) if excerpt.picture else None
    return msgspec.structs.replace(
        view,
        excerpt=excerpt.excerpt,
        address=excerpt.address,
        point=excerpt.point,
        is_incident=excerpt.is_incident,
        is_private=excerpt.is_private,
        picture=excerpt.picture,
        redirect_by=excerpt.redirect_by,
        preview=preview,
        meaning=_get_meaning(view.category, excerpt),
    )


def _get_meaning(category: str, excerpt: CaseExcerpt) -> int | msgspec.UnsetType:
    """Return which meaning of a category's code a case has, unless it was reclassified since."""
    return excerpt.meaning if excerpt.category == category else msgspec.UNSET


def fetch_excerpts(case_ids: set[UUID]) -> dict[UUID, CaseExcerpt]:
    """Return the excerpts of cases by id; empty while intake is unavailable."""
    if not case_ids:
        return {}
    try:
        found = send_query(ListExcerpts(case_ids=tuple(case_ids)), timeout_s=_EXCERPTS_TIMEOUT_S)
    except RemoteRefusal, ServiceUnavailable, NoAnswer:
        return {}
    return {each.case_id: each for each in decided.add_decisions_to_excerpts(found.items)}


def _load_preview_urls(pictures: Iterable[UUID | None]) -> dict[UUID, str]:
    found = app_services().uploads.previews([each for each in pictures if each is not None])
    return {media_id: encode_data_url(preview) for media_id, preview in found.items()}


def get_names_by_code(codes: Iterable[str | None]) -> dict[str, Name]:
    """Return the names of those codes that have one; for a place, its label."""
    known = app_services().names.get() or {}
    return {
        code: known.get(build_label_key(code), known[code])
        for code in sorted({code for code in codes if code is not None})
        if code in known
    }


def find_colleagues(case_ids: list[UUID]) -> dict[UUID, str]:
    """Return the names of the colleagues who are working on these reports."""
    found = app_services().holds.find(case_ids)
    return {case_id: each.name for case_id, each in found.items() if each.account_id != principal().subject}


def _with_colleagues(items: tuple[TriageItem, ...]) -> tuple[TriageItem, ...]:
    """Add to each report the name of the colleague who is working on it."""
    held = find_colleagues([each.case_id for each in items])
    return tuple(msgspec.structs.replace(each, held_by=held.get(each.case_id)) for each in items)


def _with_previews[Summary: CaseSummary](items: Iterable[Summary]) -> tuple[Summary, ...]:
    items = tuple(items)
    previews = _load_preview_urls(each.picture for each in items)
    return tuple(
        msgspec.structs.replace(each, preview=previews.get(each.picture)) if each.picture else each
        for each in items
    )


def _list_codes_of_cases(items: Iterable[CaseSummary]) -> Iterable[str | None]:
    return (code for each in items for code in (each.community, each.grid, each.category, each.lead))


def _list_codes_of_orders(views: Iterable[OrderView]) -> Iterable[str | None]:
    for each in views:
        yield from (each.community, each.grid, each.category, each.department, *each.co_handlers)
        yield None if each.ending is None else each.ending.suggested
        yield each.passing.community if each.passing else None
