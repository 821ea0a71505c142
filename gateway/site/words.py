"""The translations of the public site, in Chinese and English."""

from collections.abc import Mapping
from pathlib import Path

import msgspec
import yaml

from contracts.vocabulary import Name

TEXTS: Mapping[str, Name] = msgspec.convert(
    yaml.safe_load(Path(__file__).with_name("texts.yml").read_text(encoding="utf-8")), dict[str, Name]
)


_CENTRE = "区指导中心"


class Words:
    """The translated texts of a page, in one language. `centre` is the district's own name for its centre."""

    def __init__(self, *, chinese: bool, texts: Mapping[str, Name] = TEXTS, centre: str = "") -> None:
        self.centre = centre
        self.is_chinese = chinese
        self._texts = texts

    def __call__(self, key: str, **params: object) -> str:
        """Return a text with its values."""
        return self.of(self._texts[key]).format(**params).replace(_CENTRE, self.centre or _CENTRE)

    def of(self, name: Name) -> str:
        """Return a name in the language of the page."""
        return name.zh if self.is_chinese else name.en
