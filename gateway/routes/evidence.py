"""Resolves evidence references: uploads named in requests, and the files of cases and orders."""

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
from gateway.app_services import app_services, principal, send_query
from gateway.media import serving
from gateway.media.upload import Upload


def from_own_uploads(media_ids: Sequence[UUID]) -> tuple[Evidence, ...]:
    """Return references to the caller's own uploads. Raises: UnknownMedia."""
    return app_services().uploads.evidence(media_ids, owner=principal().subject)


def find_in_case(case_id: UUID, media_id: UUID) -> Evidence | None:
    """Return the reference of a case's file, None if there is none that the caller may see."""
    try:
        return send_query(GetEvidence(case_id=case_id, media_id=media_id))
    except RemoteRefusal as refusal:
        if refusal.code != NotFound.code:
            raise
        return None


def list_for_case(case_id: UUID) -> EvidenceListing:
    """Return the evidence of a case and of the results of its orders. Raises: NotFound."""
    listing = send_query(ListEvidence(case_id=case_id))
    orders = send_query(ListOrdersOfCase(case_id=case_id))
    return _with_results(listing, orders.items)


def list_for_department(order: OrderView) -> EvidenceListing:
    """Return the evidence of an order's case and of the order's result, for its department."""
    try:
        listing = send_query(ListEvidence(case_id=order.case_id))
    except RemoteRefusal as refusal:
        if refusal.code != NotFound.code:
            raise
        # Another department has the case now. This one can still see its own result.
        listing = EvidenceListing(case_id=order.case_id, items=(), exactly=False)
    return _with_results(listing, [order])


def list_result_files(order: OrderView) -> tuple[Evidence, ...]:
    """Return the files of an order's results, and of its draft if the caller may read that."""
    of_parts = (each for part in order.parts for each in part.evidence)
    return (*order.evidence, *of_parts, *(order.draft.evidence if order.draft else ()))


def _with_results(listing: EvidenceListing, orders: Sequence[OrderView]) -> EvidenceListing:
    """Add the evidence of the orders' results to a listing.

    Intake's listing only has the evidence of the lead's accepted results.
    """
    known = {*(each.media_id for each in listing.items), *listing.removed}
    more = {
        piece.media_id: HeldEvidence(**msgspec.structs.asdict(piece), stage="result", cycle=order.cycle)
        for order in orders
        for piece in list_result_files(order)
        if piece.media_id not in known
    }
    return msgspec.structs.replace(listing, items=(*listing.items, *more.values()))


def find_upload(reference: Evidence) -> Upload | None:
    """Return the upload that a reference points to, or None if it is gone or its hash differs."""
    found = app_services().uploads.find([reference.media_id]).get(reference.media_id)
    if found is None or found.sha256 != reference.sha256:
        return None
    # It may have been deleted since this process cached it.
    return found if app_services().storage.exists(found.shown_path) else None


def send(reference: Evidence) -> Response:
    """Return the file that a reference points to. Raises: NotFound.

    A file whose hash differs is not returned, because the case is sealed with the hash in the reference.
    """
    found = find_upload(reference)
    if found is None:
        raise NotFound
    return serving.send(found, app_services().storage)
