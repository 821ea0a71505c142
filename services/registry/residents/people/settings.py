"""The settings for persons: the encryption keys, and whether invented identity numbers are accepted."""

from functools import lru_cache
from typing import NamedTuple

from chassis.config import Settings
from chassis.crypto.sealing import Vault
from services.registry.demo import MODES


class PersonSettings(NamedTuple):
    """The settings for personal data, including the encryption keys.

    If `demo` is true, invented identity numbers with the unassigned region code are accepted.
    """

    vault: Vault
    demo: bool


@lru_cache(maxsize=1)
def get_person_settings() -> PersonSettings:
    """Return this process's settings. Raises: NoSealingKeysError."""
    settings = Settings.from_env()
    vault = Vault.parse(settings.sealing_keys, settings.index_key, settings.period_keys)
    return PersonSettings(vault, settings.mode in MODES)
