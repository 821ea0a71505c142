"""The base classes of registry's queries.

Passwords and personal data are only sent by RPC, which is not persistent, and are never logged.
"""

from typing import ClassVar

from contracts.rpc import Query, WritingQuery


class RegistryQuery[A](Query[A]):
    """A query that registry answers."""

    service: ClassVar[str] = "registry"


class RegistryWritingQuery[A](RegistryQuery[A], WritingQuery[A]):
    """A query that changes registry's data and must stay out of its command log."""
