"""Seals a secret ballot under the key of its vote, by AES-SIV (RFC 5297). Pure."""

from typing import NamedTuple
from uuid import UUID

import msgspec
from cryptography.hazmat.primitives.ciphers.aead import AESSIV

from services.governance.vote.ballot import Ballot
from services.governance.vote.vote import Vote

_KEY_BITS = 512
_decoder = msgspec.json.Decoder(Ballot)


class SealedBallot(NamedTuple):
    """A ballot as it is stored until the count.

    `tag` is its encrypted id: equal ids have equal tags, so a second use of an id can be refused.
    """

    vote_id: UUID
    tag: bytes
    sealed: bytes


def generate_key() -> bytes:
    """Return a random key for one vote."""
    return AESSIV.generate_key(_KEY_BITS)


def seal(ballot: Ballot, vote: Vote, key: bytes) -> SealedBallot:
    """Encrypt a ballot.

    It is padded to the length of a ballot that chooses every option, so that its size reveals nothing.
    """
    length = len(msgspec.json.encode(msgspec.structs.replace(ballot, choice=vote.options)))
    cipher = AESSIV(key)
    return SealedBallot(
        vote.id,
        tag=cipher.encrypt(ballot.id.bytes, [b"id", vote.id.bytes]),
        sealed=cipher.encrypt(msgspec.json.encode(ballot).ljust(length), [b"ballot", vote.id.bytes]),
    )


def unseal(sealed: bytes, vote_id: UUID, key: bytes) -> Ballot:
    """Decrypt a ballot. Raises: InvalidTag for another key or a changed ballot, ValueError for no key."""
    return _decoder.decode(AESSIV(key).decrypt(sealed, [b"ballot", vote_id.bytes]))
