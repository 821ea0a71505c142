"""A person's data as one printable HTML file, which also embeds their files and the data as JSON."""

import base64
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import msgspec
import yaml
from flask import Response, stream_template

from contracts.terms import TERMS
from contracts.vocabulary import Evidence, Name
from gateway.app_services import app_services
from gateway.category_names import find_name_key
from gateway.http.errors import wants_chinese
from gateway.media.upload import Upload
from gateway.own_data.story import StoryWriter
from gateway.own_data.views import OwnData
from gateway.site.pages import format_day, format_moment
from gateway.site.words import Words

HTML = "text/html"
# A multiple of 3, so that the pieces join to one base64 text.
_PIECE_BYTES = 3 * 2**16
_HERE = Path(__file__).parent
TEMPLATES = _HERE / "templates"
_TEXTS = msgspec.convert(yaml.safe_load((_HERE / "texts.yml").read_text(encoding="utf-8")), dict[str, Name])


def as_file(data: OwnData, find_upload: Callable[[Evidence], Upload | None]) -> Response:
    """Return the file as a download. It is streamed, because it may contain videos."""
    words = Words(chinese=wants_chinese(), texts=_TEXTS)
    names = app_services().names.get() or {}

    def name(code: str | None) -> str:
        return words.of(names[code]) if code and code in names else code or ""

    def state(kind: str, code: str) -> str:
        found = TERMS.life_cycles[kind].states.get(code)
        return code if found is None else words.of(found)

    html = stream_template(
        "own_data.html",
        t=words,
        data=data,
        facts={} if data.record.facts is msgspec.UNSET else msgspec.to_builtins(data.record.facts),
        name=name,
        category=lambda case: name(find_name_key(names, case.category, case.meaning)),
        state=state,
        story=StoryWriter(words, _TEXTS, names).write,
        find_upload=find_upload,
        read_base64=_read_base64,
        known=lambda code: words.of(_TEXTS[code]) if code in _TEXTS else code,
        day=lambda at: format_day(words, at),
        moment=lambda at: format_moment(words, at),
        json=_encode_embeddable_json(data),
    )
    response = Response(html, content_type=f"{HTML}; charset=utf-8")
    response.headers["Cache-Control"] = "private, no-store"
    response.headers["Content-Disposition"] = f'attachment; filename="qiaotou-{data.at:%Y-%m-%d}.html"'
    return response


def _read_base64(upload: Upload) -> Iterator[str]:
    with app_services().storage.locate(upload.shown_path).open("rb") as file:
        while piece := file.read(_PIECE_BYTES):
            yield base64.b64encode(piece).decode()


def _encode_embeddable_json(data: Any) -> str:
    """Return the data as JSON, escaped so that it cannot close its HTML element."""
    return msgspec.json.format(msgspec.json.encode(data), indent=1).decode().replace("<", "\\u003c")
