"""How a page of the public site is made: its address, its language, and one answer for all who ask."""

from collections.abc import Callable, Mapping
from datetime import date, datetime
from decimal import Decimal
from functools import partial
from http import HTTPStatus
from pathlib import Path
from typing import Any
from urllib.parse import urlencode

from flask import Blueprint, Response, render_template, request

from chassis.local_time import SHANGHAI
from chassis.refusal import NotFound
from chassis.rpc_client import NoAnswer, RemoteRefusal, ServiceUnavailable
from contracts.terms import TERMS
from gateway.app_services import app_services
from gateway.caches.finished import AGE_S
from gateway.http.errors import wants_chinese
from gateway.site.words import Words

ADDRESS = "/public"
_POLICY = (
    "default-src 'none'; style-src 'self'; img-src 'self' data:; base-uri 'none'; form-action 'self'; "
    "frame-ancestors 'none'"
)
_LANGUAGES = ("zh", "en")
# A cursor has less than two hundred characters.
_LONGEST = 500
_FROM_HERE = Path(__file__).resolve()
_STYLE = (_FROM_HERE.parents[2] / "web" / "src" / "ui" / "tokens.css", _FROM_HERE.with_name("site.css"))

site = Blueprint("site", __name__, url_prefix=ADDRESS, template_folder="templates")
# Method and path of everything here, which is public.
ROUTES: set[tuple[str, str]] = set()

Given = Mapping[str, Any]
View = Callable[..., Given]


def page(path: str, template: str, *, asks: tuple[str, ...] = ()) -> Callable[[View], View]:
    """Declare a page. Its view gets the parameters that it `asks` for; the template shows what it returns."""

    def declare(view: View) -> View:
        def answer(**parts: Any) -> Response:
            given = {name: asked for name in asks if (asked := request.args.get(name))}
            if any(len(asked) > _LONGEST for asked in given.values()):
                raise NotFound
            words = _words()
            make = partial(_render, template, view, words, parts, given)
            key = (f"{request.path}?{urlencode(given)}", _language(words))
            return as_page(app_services().pages.get(key, make), words)

        add(path, view.__name__, answer)
        return view

    return declare


def add(path: str, name: str, answer: Callable[..., Response]) -> None:
    """Declare the answer to an address that is not a page."""
    ROUTES.add(("GET", f"{ADDRESS}{path}"))
    site.add_url_rule(path, name, answer, methods=["GET"], provide_automatic_options=False)


def as_page(html: str, words: Words, *, status: int = HTTPStatus.OK) -> Response:
    """Return a page as an answer that proxies may keep for a moment."""
    response = Response(html, status=status, content_type="text/html; charset=utf-8")
    response.headers["Content-Security-Policy"] = _POLICY
    response.headers["Content-Language"] = "zh-CN" if words.is_chinese else "en"
    response.headers["Cache-Control"] = f"public, max-age={AGE_S:.0f}"
    response.vary.add("Accept-Language")
    return response


def _render(template: str, view: View, words: Words, parts: Given, given: Given) -> str:
    return render_template(template, **_common(words), **view(words, **parts, **given))


def _common(words: Words) -> dict[str, Any]:
    return {
        "t": words,
        "to": partial(_to, words),
        "name": partial(_name, words),
        "state": partial(_state, words),
        "day": partial(day, words),
        "moment": partial(moment, words),
        "yuan": lambda fen: f"{Decimal(fen).scaleb(-2):,}",
        "area": lambda hundredths_m2: f"{hundredths_m2 / 100:,.0f}",
        "here": request.path,
        "ADDRESS": ADDRESS,
        "other": "en" if words.is_chinese else "zh",
    }


def _words() -> Words:
    asked = request.args.get("lang")
    return Words(chinese=asked == "zh" if asked in _LANGUAGES else wants_chinese())


def _language(words: Words) -> str:
    chosen = request.args.get("lang", "")
    return f"{words.is_chinese}{chosen if chosen in _LANGUAGES else ''}"


def _to(_words: Words, path: str = "", **given: object) -> str:
    """Return an address of this site, in the language that was chosen on the page."""
    chosen = request.args.get("lang")
    asked = {"lang": chosen} if chosen in _LANGUAGES else {}
    query = urlencode({name: value for name, value in {**given, **asked}.items() if value})
    return f"{ADDRESS}{path}{'?' if query else ''}{query}"


def _name(words: Words, code: str | None) -> str:
    found = (app_services().names.get() or {}).get(code or "")
    return code or "" if found is None else words.of(found)


def _state(words: Words, kind: str, state: str) -> str:
    found = TERMS.life_cycles[kind].states.get(str(state))
    return str(state) if found is None else words.of(found)


def day(words: Words, at: date | datetime) -> str:
    """Return a day, or that of a moment, as people write it."""
    local = at.astimezone(SHANGHAI).date() if isinstance(at, datetime) else at
    return f"{local.year}年{local.month}月{local.day}日" if words.is_chinese else f"{local.day} {local:%B %Y}"


def moment(words: Words, at: datetime) -> str:
    """Return a day with its time."""
    return f"{day(words, at)}{'' if words.is_chinese else ', '}{at.astimezone(SHANGHAI):%H:%M}"


def _style() -> Response:
    response = Response("".join(path.read_text(encoding="utf-8") for path in _STYLE), content_type="text/css")
    response.headers["Cache-Control"] = "public, max-age=3600"
    return response


def _nowhere(rest: str) -> Response:  # noqa: ARG001 - any other address
    raise NotFound


def _refused(error: Exception) -> Response:
    """Answer in words; what is not public is not there."""
    words = _words()
    is_away = isinstance(error, (ServiceUnavailable, NoAnswer))
    status = HTTPStatus.SERVICE_UNAVAILABLE if is_away else HTTPStatus.NOT_FOUND
    html = render_template("nothing.html", **_common(words), is_away=is_away)
    return as_page(html, words, status=status)


add("/site.css", "style", _style)
add("/<path:rest>", "nowhere", _nowhere)
for refusal in (NotFound, RemoteRefusal, ServiceUnavailable, NoAnswer):
    site.register_error_handler(refusal, _refused)
