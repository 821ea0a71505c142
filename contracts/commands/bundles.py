"""The signed bundle of a vote 表决公示包. docs/reference/bundle.md describes its format."""

from enum import StrEnum
from uuid import UUID

import msgspec


class Audience(StrEnum):
    """The readers of a bundle. Only electors get the ballots of an open vote."""

    PUBLIC = "public"  # 公众
    ELECTORS = "electors"  # 本次表决的表决权人


class BundleView(msgspec.Struct, frozen=True, kw_only=True):
    """The hashes (hex) of a bundle that the notice board shows, and the size and number of parts of its file.

    `digest` covers everything that was signed, `sha256` the bytes of the file.
    """

    vote_id: UUID
    audience: Audience
    digest: str
    ballots_root: str
    key: str
    sha256: str
    size_bytes: int
    parts: int


class BundlePart(msgspec.Struct, frozen=True, kw_only=True):
    """A part of a bundle's file."""

    content: bytes
