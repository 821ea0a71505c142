"""What people say when they report something of a standard category."""

import tomllib
from functools import cache
from pathlib import Path


@cache
def load_sample_words() -> dict[str, str]:
    """Return the sample words of the standard categories by code."""
    return tomllib.loads(Path(__file__).with_name("sample_words.toml").read_text(encoding="utf-8"))
