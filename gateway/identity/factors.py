"""Detects whether the identity provider has verified two factors. Pure.

Sources: RFC 8176 for `amr`; for `acr`, the only value that means multi-factor at every provider.
"""

from collections.abc import Mapping
from typing import Any

_MULTIPLE = "mfa"
# By kind: what somebody knows, has and is.
_KINDS = (
    frozenset({"pwd", "pin", "kba"}),
    frozenset({"otp", "hwk", "swk", "sms", "sc", "tel"}),
    frozenset({"face", "fpt", "iris", "retina", "vbm"}),
)
_MULTIPLE_CLASS = "http://schemas.openid.net/pape/policies/2007/06/multi-factor"


def has_two_factors(claims: Mapping[str, Any]) -> bool:
    """Return whether the claims of an ID token say that two factors of different kinds were checked."""
    methods = claims.get("amr")
    used = {each for each in methods if isinstance(each, str)} if isinstance(methods, list) else set()
    kinds = sum(not kind.isdisjoint(used) for kind in _KINDS)
    return _MULTIPLE in used or kinds > 1 or claims.get("acr") == _MULTIPLE_CLASS
