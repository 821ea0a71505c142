"""The base class of registry's queries.

Passwords and personal data are only sent by RPC, which is not persistent, and are never logged.
"""

from typing import ClassVar

from contracts.rpc import A, Query


class RegistryQuery(Query[A]):
    """A query that registry answers."""

    service: ClassVar[str] = "registry"
