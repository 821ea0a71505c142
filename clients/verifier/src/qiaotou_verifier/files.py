"""Reads a publication's files, and checks their hashes and signatures."""

import json
from collections.abc import Iterator
from hashlib import sha256
from pathlib import Path
from typing import Any

import rfc8785
from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PublicKey

Object = dict[str, Any]

FORMATS = tuple(f"qiaotou-publication/{number}" for number in (1, 2, 3, 4))
LISTS = (
    "places.jsonl",
    "categories.jsonl",
    "events.jsonl",
    "figures.jsonl",
    "rankings.jsonl",
    "seals.jsonl",
    "log.jsonl",
)
HEAD = "head.json"
# Only the earlier formats may have these.
_OPTIONAL = UNPLACED, SATISFACTION = "unplaced.jsonl", "satisfaction.jsonl"
_MANIFEST_MARK, _HEAD_MARK = b"\x02", b"\x03"


class Unreadable(Exception):  # noqa: N818 - named for what it tells the caller
    """A file is missing or has an invalid format."""


class Publication:
    """A published folder."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.manifest = read_object(folder, "manifest.json")
        if self.manifest.get("format") not in FORMATS:
            raise Unreadable(f"manifest.json: this is no {' or '.join(FORMATS)}")
        self.is_earlier_format = self.manifest["format"] != FORMATS[-1]
        self.head = read_object(folder, HEAD)
        names = (*LISTS, *(name for name in _OPTIONAL if self.has(name)))
        self._lines = {name: list(self._read_json_lines(name)) for name in names}

    def has(self, name: str) -> bool:
        """Return whether the manifest lists a file."""
        return name in self.manifest.get("files", {})

    def lines(self, name: str) -> list[Object]:
        """Return a file's objects in the order of its lines."""
        return self._lines.get(name, []) if name in _OPTIONAL else self._lines[name]

    def changed_files(self) -> Iterator[str]:
        """Yield every file that differs from the manifest."""
        said = self.manifest.get("files", {})
        for name in (*self._lines, HEAD):
            content = (self.folder / name).read_bytes()
            found = {"sha256": sha256(content).hexdigest(), "lines": content.count(b"\n")}
            if said.get(name) != found:
                yield name

    def manifest_is_signed(self) -> bool:
        """Return whether the manifest is signed by the key that it names."""
        unsigned = {name: value for name, value in self.manifest.items() if name != "signature"}
        return _has_valid_signature(
            unsigned, self.manifest.get("signature"), self.manifest.get("key"), _MANIFEST_MARK
        )

    def head_is_signed(self) -> bool:
        """Return whether the log's head is signed by the manifest's key."""
        said = {name: self.head.get(name) for name in ("district", "root", "size", "time")}
        return _has_valid_signature(said, self.head.get("signature"), self.manifest.get("key"), _HEAD_MARK)

    def _read_json_lines(self, name: str) -> Iterator[Object]:
        try:
            with (self.folder / name).open(encoding="utf-8") as file:
                for number, line in enumerate(file, 1):
                    found = json.loads(line)
                    if not isinstance(found, dict):
                        raise Unreadable(f"{name}, line {number}: no object")
                    yield found
        except (OSError, ValueError) as error:
            raise Unreadable(f"{name}: {error}") from error


def read_object(folder: Path, name: str) -> Object:
    """Return the object in a file. Raises: Unreadable."""
    try:
        return dict(json.loads((folder / name).read_text("utf-8")))
    except (OSError, ValueError, TypeError) as error:
        raise Unreadable(f"{name}: {error}") from error


def _has_valid_signature(content: Object, signature: object, key: object, mark: bytes) -> bool:
    try:
        public = Ed25519PublicKey.from_public_bytes(bytes.fromhex(str(key)))
        public.verify(bytes.fromhex(str(signature)), mark + rfc8785.dumps(content))
    except (ValueError, InvalidSignature, rfc8785.CanonicalizationError):
        return False
    return True
