"""Password hashing with argon2id (RFC 9106), at a configurable cost."""

import os
from collections.abc import Callable
from functools import lru_cache
from secrets import token_urlsafe
from typing import Any

import msgspec
from argon2 import PasswordHasher
from argon2.exceptions import InvalidHashError, VerificationError

from chassis.data.green_waiting import is_green
from services.registry.accounts.account import MAX_PASSWORD_LENGTH

# Each hash takes 64 MiB and several cores; more at a time would only finish later.
_MAX_CONCURRENT_HASHES = 2


class Cost(msgspec.Struct, frozen=True, kw_only=True):
    """The cost of a hash; the default is the second recommendation of RFC 9106."""

    rounds: int = 3
    memory_kib: int = 65_536
    lanes: int = 4

    @classmethod
    def from_env(cls) -> Cost:
        """Read `QIAOTOU_ARGON2`, e.g. `3,65536,4`: iterations, memory in KiB, lanes. Raises: ValueError."""
        setting = os.environ.get("QIAOTOU_ARGON2")
        if not setting:
            return cls()
        rounds, memory_kib, lanes = (int(part) for part in setting.split(","))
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
        return _run_in_os_thread(lambda: self._hasher.hash(password))

    def get_unknown_hash(self) -> str:
        """Return the hash of a random password that nobody knows.

        Every sign-in to an account with this hash fails as if the password were wrong. The hash is computed
        only once, because hashing on a busy machine can take longer than a command's time limit.
        """
        return self._nobodys

    def matches(self, stored_hash: str | None, password: str) -> bool:
        """Return whether a password is correct; `stored_hash` is None if there is no such account."""
        # Verify against a dummy hash, so that the answer takes as long as usual.
        against = (
            stored_hash if stored_hash is not None and len(password) <= MAX_PASSWORD_LENGTH else self._nobodys
        )
        return _run_in_os_thread(lambda: self._verify(against, password[:MAX_PASSWORD_LENGTH]))

    def _verify(self, against: str, password: str) -> bool:
        try:
            return self._hasher.verify(against, password)
        except VerificationError, InvalidHashError:
            return False


def _run_in_os_thread[T](work: Callable[[], T]) -> T:
    """Run a hash in an operating-system thread, because it would block all green threads."""
    if not is_green():
        return work()
    from eventlet import tpool  # noqa: PLC0415 - only services have loaded eventlet

    with _get_semaphore():
        done: T = tpool.execute(work)
    return done


@lru_cache(maxsize=1)
def _get_semaphore() -> Any:
    """Return the semaphore that limits concurrent hashes. Unlike Python's, eventlet's serves in order."""
    from eventlet.semaphore import Semaphore  # noqa: PLC0415 - as above

    return Semaphore(_MAX_CONCURRENT_HASHES)


@lru_cache(maxsize=1)
def get_password_hasher() -> Passwords:
    """Return the process's hasher."""
    return Passwords(Cost.from_env())
