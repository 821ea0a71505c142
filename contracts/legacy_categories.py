"""The traits that a category's code stood for up to release 0.4. Pure.

Only for what was written without traits: stored rows, and messages of an earlier release. Never change it.
"""

import re
from functools import lru_cache

from contracts.categories import Flag, Purpose, Traits
from contracts.procedures import Procedure
from contracts.vocabulary import Kind, Urgency

# For queries over rows that an earlier release has written.
LEGACY_COMPLAINT = "0702"
_PURPOSES = {
    "0304": Purpose.LIFT_RESCUE,
    "0402": Purpose.GAS_LEAK,
    "0405": Purpose.DISASTER,
    "0490": Purpose.RESCUE,
    "0491": Purpose.FIRE,
    "0590": Purpose.VIOLENCE,
    "0602": Purpose.NEIGHBOUR_DISPUTE,
    "0702": Purpose.STAFF_COMPLAINT,
    "0706": Purpose.GENERAL_ENQUIRY,
    "0890": Purpose.WATCH_ALARM,
    "1106": Purpose.HOUSEHOLD_SERVICE,
    "1201": Purpose.ERRAND,
}
CODES_WITH_PURPOSES = tuple(_PURPOSES)
_CATALOGUE = (
    *("0801", "0802", "0804", "0805", "0806", "0880", "0901", "0902", "0904"),
    *("1001", "1002", "1004", "1005", "1006", "1102", "1204"),
)
_GROUPED_BY_NAME = ("0502", "0506", "0604", "0606", "0701", "0705", "0283", "0380")
_NEVER_PUBLIC = ("06", "07", "08", "0104", "0490", "0590", "0903")
_PRIVATE_NAME = re.compile("私搭|乱建|违建|违法建|违章建|纠纷|信访|检举|关爱|救助")


@lru_cache(maxsize=1024)
def infer_traits(code: str | None, kind: str | None, urgency: str | None, name: str = "") -> Traits:
    """Return the traits of a category that was stored or sent without any."""
    if code is None:
        return Traits(procedure=_infer_procedure("", kind, urgency))
    procedure = _infer_procedure(code, kind, urgency)
    is_impersonal = (
        urgency not in {Urgency.MEDIATION, Urgency.PETITION}
        and not code.startswith(_NEVER_PUBLIC)
        and _PRIVATE_NAME.search(name) is None
    )
    flags = {
        Flag.PUBLISHABLE: is_impersonal and kind in {Kind.EVENT, Kind.COMPONENT},
        Flag.OUTAGE: is_impersonal and procedure is Procedure.REPAIR,
        Flag.CATALOGUE: code in _CATALOGUE,
        Flag.ENQUIRY: code == "0706",
        Flag.BACKLOG: code == "0704",
        Flag.ABOUT_PROPERTY_COMPANY: code == "0305",
        Flag.GROUPED_BY_NAME: code in _GROUPED_BY_NAME,
        Flag.COUNTED_AS_DISPUTE: code.startswith("06"),
        Flag.COUNTED_AS_PETITION: code.startswith("07"),
    }
    return Traits(
        procedure=procedure,
        purposes=(_PURPOSES[code],) if code in _PURPOSES else (),
        flags=tuple(flag for flag, applies in flags.items() if applies),
        resembles=code,
    )


def _infer_procedure(code: str, kind: str | None, urgency: str | None) -> Procedure:
    if code == "0702":
        return Procedure.COMPLAINT
    if code in _CATALOGUE or code == "0706":
        return Procedure.APPLICATION
    if kind == Kind.DISPUTE or urgency == Urgency.MEDIATION:
        return Procedure.DISPUTE
    is_petition = urgency == Urgency.PETITION or code.startswith("07")
    return Procedure.PETITION if is_petition else Procedure.REPAIR
