"""A person's data as one printable HTML file, which also embeds the data as JSON."""

from pathlib import Path
from typing import Any

import msgspec
import yaml
from flask import Response, render_template

from contracts.terms import TERMS
from contracts.vocabulary import Name
from gateway.app_services import app_services
from gateway.category_names import find_name_key
from gateway.http.errors import wants_chinese
from gateway.own_data.gathering import OwnData
from gateway.site.pages import format_day, format_moment
from gateway.site.words import Words

HTML = "text/html"
_HERE = Path(__file__).parent
TEMPLATES = _HERE / "templates"
_TEXTS = msgspec.convert(yaml.safe_load((_HERE / "texts.yml").read_text(encoding="utf-8")), dict[str, Name])


def as_file(data: OwnData) -> Response:
    """Return the file as a download."""
    words = Words(chinese=wants_chinese(), texts=_TEXTS)
    names = app_services().names.get() or {}

    def name(code: str | None) -> str:
        return words.of(names[code]) if code and code in names else code or ""

    def state(kind: str, code: str) -> str:
        found = TERMS.life_cycles[kind].states.get(code)
        return code if found is None else words.of(found)

    html = render_template(
        "own_data.html",
        t=words,
        data=data,
        facts={} if data.record.facts is msgspec.UNSET else msgspec.to_builtins(data.record.facts),
        name=name,
        category=lambda case: name(find_name_key(names, case.category, case.meaning)),
        state=state,
        known=lambda code: words.of(_TEXTS[code]) if code in _TEXTS else code,
        day=lambda at: format_day(words, at),
        moment=lambda at: format_moment(words, at),
        json=_encode_embeddable_json(data),
    )
    response = Response(html, content_type=f"{HTML}; charset=utf-8")
    response.headers["Cache-Control"] = "private, no-store"
    response.headers["Content-Disposition"] = f'attachment; filename="qiaotou-{data.at:%Y-%m-%d}.html"'
    return response


def _encode_embeddable_json(data: Any) -> str:
    """Return the data as JSON, escaped so that it cannot close its HTML element."""
    return msgspec.json.format(msgspec.json.encode(data), indent=1).decode().replace("<", "\\u003c")
