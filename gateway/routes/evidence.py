"""Evidence in requests, which are uploads of the caller, and evidence of cases and orders."""

from collections.abc import Sequence
from uuid import UUID

import msgspec
from flask import Response

from chassis.refusal import NotFound
from chassis.rpc_client import RemoteRefusal
from contracts.dispatch.queries import ListOrdersOfCase
from contracts.dispatch.views import OrderView
from contracts.intake.queries import GetEvidence, ListEvidence
from contracts.intake.views.cases import EvidenceListing, HeldEvidence
from contracts.vocabulary import Evidence
from gateway.app_services import app_services, ask, principal
from gateway.media import serving
from gateway.media.upload import Upload


def own(media_ids: Sequence[UUID]) -> tuple[Evidence, ...]:
    """Return references to the caller's own uploads. Raises: UnknownMedia."""
    return app_services().uploads.evidence(media_ids, owner=principal().subject)


def of_case(case_id: UUID, media_id: UUID) -> Evidence | None:
    """Return the reference of a case's file, None if there is none that the caller may see."""
    try:
        return ask(GetEvidence(case_id=case_id, media_id=media_id))
    except RemoteRefusal as refusal:
        if refusal.code != NotFound.code:
            raise
        return None


def listed(case_id: UUID) -> EvidenceListing:
    """Return the evidence of a case and of the results of its orders. Raises: NotFound."""
    listing = ask(ListEvidence(case_id=case_id))
    orders = ask(ListOrdersOfCase(case_id=case_id))
    return _with_results(listing, orders.items)


def for_department(order: OrderView) -> EvidenceListing:
    """Return the evidence of an order's case and of the order's result, for its department."""
    try:
        listing = ask(ListEvidence(case_id=order.case_id))
    except RemoteRefusal as refusal:
        if refusal.code != NotFound.code:
            raise
        # Another department has the case now. This one can still see its own result.
        listing = EvidenceListing(case_id=order.case_id, items=(), exactly=False)
    return _with_results(listing, [order])


def _with_results(listing: EvidenceListing, orders: Sequence[OrderView]) -> EvidenceListing:
    """Add the evidence of results. Intake only has that of results that were accepted."""
    known = {each.media_id for each in listing.items}
    more = tuple(
        HeldEvidence(**msgspec.structs.asdict(piece), stage="result", cycle=order.cycle)
        for order in orders
        for piece in order.evidence
        if piece.media_id not in known
    )
    return msgspec.structs.replace(listing, items=(*listing.items, *more))


def kept(held: Evidence) -> Upload | None:
    """Return the upload of a reference, None if it is gone or has another hash."""
    found = app_services().uploads.find([held.media_id]).get(held.media_id)
    return None if found is None or found.sha256 != held.sha256 else found


def send(held: Evidence) -> Response:
    """Return the file of a reference. Raises: NotFound.

    A file with another hash is not returned, because the case is sealed with the hash of the reference.
    """
    found = kept(held)
    if found is None:
        raise NotFound
    return serving.send(found, app_services().storage)
