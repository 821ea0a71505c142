"""Adds the words of the joint conference, which stay in governance, to the timeline of a case."""

from uuid import UUID

import msgspec

from chassis.rpc_client import NoAnswer, ServiceUnavailable
from contracts.governance.queries import GetResolutionTexts
from contracts.intake.queries import GetCase
from contracts.intake.views.cases import Timeline
from gateway.app_services import send_query

_OF_THE_CONFERENCE = frozenset({"resolution.adopted", "resolution.declined"})
# A timeline can be read without these words.
_TIMEOUT_S = 2.0


def add_resolutions(timeline: Timeline) -> Timeline:
    """Return a timeline with what the joint conference has resolved, for those who may read the report."""
    details = (each.detail for each in timeline.entries if each.step in _OF_THE_CONFERENCE)
    ids = tuple(UUID(each["resolution_id"]) for each in details if "resolution_id" in each)
    if not ids or send_query(GetCase(case_id=timeline.case_id)).withheld:
        return timeline
    try:
        found = send_query(GetResolutionTexts(resolution_ids=ids), timeout_s=_TIMEOUT_S)
    except ServiceUnavailable, NoAnswer:
        return timeline
    return msgspec.structs.replace(timeline, resolutions=found.texts)
