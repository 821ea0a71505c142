import pytest

from chassis.crypto.transit import Recipient, UnreadableFileError, seal_for

FILE = "户编码,姓名\n".encode() * 1_000


def test_only_its_recipient_reads_a_file() -> None:
    registry, somebody = Recipient(b"k" * 32), Recipient()
    sealed = seal_for(registry.public, FILE)
    assert len(sealed) < len(FILE) / 10
    assert Recipient(b"k" * 32).open(sealed, max_bytes=len(FILE)) == FILE
    changed = sealed[:-1] + bytes((sealed[-1] ^ 1,))
    for reader, content in ((somebody, sealed), (registry, changed), (registry, b"short")):
        with pytest.raises(UnreadableFileError):
            reader.open(content, max_bytes=len(FILE))


def test_a_file_that_unpacks_to_more_than_expected_is_not_read() -> None:
    reader = Recipient()
    with pytest.raises(UnreadableFileError, match="too large"):
        reader.open(seal_for(reader.public, bytes(10**7)), max_bytes=10**6)


def test_the_same_file_never_looks_the_same() -> None:
    reader = Recipient()
    assert seal_for(reader.public, FILE) != seal_for(reader.public, FILE)
