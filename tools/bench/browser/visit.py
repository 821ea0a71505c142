"""The conditions and the figures of a first visit on a cheap phone."""

import msgspec

KBIT_PER_S, ROUND_TRIP_S, CPU_SLOWDOWN = 400, 0.4, 4


class Visit(msgspec.Struct, frozen=True, kw_only=True):
    """One first visit. Times count from its start; requests and bytes are the page's until the form shows."""

    first_page_s: float
    form_s: float
    requests: int
    kilobytes: int
