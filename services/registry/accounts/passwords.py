"""Password hashing with argon2id (RFC 9106), at a configurable cost."""

import os
from functools import lru_cache
from secrets import token_urlsafe

import msgspec
from argon2 import PasswordHasher
from argon2.exceptions import InvalidHashError, VerificationError

from services.registry.accounts.account import LONGEST_PASSWORD


class Cost(msgspec.Struct, frozen=True, kw_only=True):
    """The cost of a hash; the default is the second recommendation of RFC 9106 and takes about 50 ms."""

    rounds: int = 3
    memory_kib: int = 65_536
    lanes: int = 4

    @classmethod
    def from_env(cls) -> "Cost":
        """Read `QIAOTOU_ARGON2`, e.g. `3,65536,4`: iterations, memory in KiB, lanes. Raises: ValueError."""
        given = os.environ.get("QIAOTOU_ARGON2")
        if not given:
            return cls()
        rounds, memory_kib, lanes = (int(part) for part in given.split(","))
        return cls(rounds=rounds, memory_kib=memory_kib, lanes=lanes)


class Passwords:
    """Hashes and verifies passwords, taking the same time whether or not the account exists."""

    def __init__(self, cost: Cost) -> None:
        self._hasher = PasswordHasher(
            time_cost=cost.rounds, memory_cost=cost.memory_kib, parallelism=cost.lanes
        )
        self._nobodys = self._hasher.hash(token_urlsafe())

    def hash(self, password: str) -> str:
        """Return the hash of a password."""
        return self._hasher.hash(password)

    def unknown(self) -> str:
        """Return the hash of a random password, so that every sign-in fails as with a wrong password."""
        return self.hash(token_urlsafe())

    def matches(self, stored_hash: str | None, password: str) -> bool:
        """Return whether a password is correct; `stored_hash` is None if there is no such account."""
        # Verify against a dummy hash, so that the answer takes as long as usual.
        against = (
            stored_hash if stored_hash is not None and len(password) <= LONGEST_PASSWORD else self._nobodys
        )
        try:
            return self._hasher.verify(against, password[:LONGEST_PASSWORD])
        except (VerificationError, InvalidHashError):
            return False


@lru_cache(maxsize=1)
def passwords() -> Passwords:
    """Return the process's hasher."""
    return Passwords(Cost.from_env())
