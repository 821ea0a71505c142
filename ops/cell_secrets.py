"""The passwords and keys of a cell."""

import json
import secrets
from collections.abc import Callable, Mapping
from contextlib import AbstractContextManager
from pathlib import Path

import msgspec

from ops.errors import OperatorError
from ops.files import replace_private

# The prefix of the secrets that an operator has set, as opposed to those that the cell generates.
SECRET_SETTING = "setting:"  # noqa: S105
_COPY = (
    "It holds the passwords and keys of the cell, without which its data cannot be read. Put it back from "
    "its copy: ./qiaotou restore --keys FILE."
)


class LostSecretsError(OperatorError):
    """The cell has data, but its secrets are missing or damaged."""


class CellSecrets:
    """The passwords and keys in a cell's `folder`: those that it generates, and those that the operator sets.

    `locked` takes one of the cell's locks by name. `has_data` says whether any data depend on the secrets.
    """

    def __init__(
        self,
        folder: Path,
        *,
        locked: Callable[[str], AbstractContextManager[None]],
        has_data: Callable[[], bool],
    ) -> None:
        self._path = folder / "secrets.json"
        self._version_path = folder / "sealing-version"
        self._locked = locked
        self._has_data = has_data

    def ensure(self, name: str) -> str:
        """Return a random secret by name, created on first use and stored with mode 0600."""
        known = self.read_all()
        if name not in known:
            with self._locked("secrets"):
                known = self.read_all()
                known.setdefault(name, secrets.token_urlsafe(24))
                self.write_all(known)
        return known[name]

    @property
    def sealing_version(self) -> int:
        """The version of the key that personal data are encrypted with."""
        return int(self._version_path.read_text(encoding="utf-8")) if self._version_path.exists() else 1

    def rotate_sealing_key(self) -> int:
        """Create a new encryption key for use from the next start; old keys are kept for decryption."""
        with self._locked("sealing"):
            version = self.sealing_version + 1
            self.ensure(f"sealing key {version}")
            self._version_path.write_text(str(version), encoding="utf-8")
        return version

    def read_all(self) -> dict[str, str]:
        """Return every secret.

        Raises: LostSecretsError if the secrets are lost, because new secrets could not decrypt the data;
        OperatorError.
        """
        if not self._path.exists():
            if self._has_data():
                raise LostSecretsError(f"{self._path} is missing. {_COPY}")
            return {}
        try:
            return msgspec.json.decode(self._path.read_bytes(), type=dict[str, str])
        except PermissionError as error:
            raise OperatorError(
                f"{self._path} cannot be read: it belongs to {self._path.owner()}. "
                "Run ./qiaotou as this user."
            ) from error
        except msgspec.MsgspecError as error:
            raise LostSecretsError(f"{self._path} is damaged. {_COPY}") from error

    def read_settings(self) -> dict[str, str]:
        """Return the secrets that the operator has set, such as a mail password. Raises: OperatorError."""
        return {name: value for name, value in self.read_all().items() if name.startswith(SECRET_SETTING)}

    def replace_settings(self, values: dict[str, str]) -> None:
        """Replace the operator's secrets; keep the generated ones. Raises: OperatorError."""
        with self._locked("secrets"):
            if values != self.read_settings():
                self.write_all(self.read_generated() | values)

    def read_generated(self) -> dict[str, str]:
        """Return the passwords and keys that the cell has made. Raises: OperatorError."""
        return {name: value for name, value in self.read_all().items() if not name.startswith(SECRET_SETTING)}

    def read_settings_unless_lost(self) -> dict[str, str]:
        """Return the operator's secrets, or none if the file is lost."""
        try:
            return self.read_settings()
        except LostSecretsError:
            return {}

    def restore(self, secrets: dict[str, str], *, sealing_version: int) -> None:
        """Restore the secrets from a backup; settings that the cell already has are kept."""
        with self._locked("secrets"):
            self.write_all(secrets | self.read_settings_unless_lost())
        self._version_path.write_text(str(sealing_version), encoding="utf-8")

    def delete(self, name: str) -> None:
        """Delete a secret; the next call of `ensure` creates a new one."""
        with self._locked("secrets"):
            known = self.read_all()
            known.pop(name, None)
            self.write_all(known)

    def write_all(self, values: Mapping[str, str]) -> None:
        """Replace the whole file, without taking its lock."""
        replace_private(self._path, json.dumps(values, indent=2))
