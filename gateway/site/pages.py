"""Declares and renders the pages of the public site: routing, language selection and caching."""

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
from contracts.registry.views.district import Imprint
from contracts.terms import TERMS
from contracts.vocabulary import Name
from gateway.app_services import app_services
from gateway.caches.shared import PAGE_AGE_S
from gateway.http.errors import wants_chinese
from gateway.http.responses import PREFIX
from gateway.site.words import TEXTS, Words
from gateway.web_client import TRIAL_NOTICE

ADDRESS = "/public"
_POLICY = (
    "default-src 'none'; style-src 'self'; img-src 'self' data:; base-uri 'none'; form-action 'self'; "
    "frame-ancestors 'none'"
)
_LANGUAGES = ("zh", "en")
# A cursor has less than two hundred characters.
_MAX_ARGUMENT_LENGTH = 500
_FROM_HERE = Path(__file__).resolve()
_STYLE = (_FROM_HERE.parents[2] / "web" / "src" / "ui" / "tokens.css", _FROM_HERE.with_name("site.css"))

site = Blueprint("site", __name__, url_prefix=ADDRESS, template_folder="templates")
# Method and path of everything here, which is public.
ROUTES: set[tuple[str, str]] = set()

Params = Mapping[str, Any]
View = Callable[..., Params]


def page(path: str, template: str, *, asks: tuple[str, ...] = ()) -> Callable[[View], View]:
    """Declare a page. The view receives the query parameters in `asks` and returns the template's data."""

    def declare(view: View) -> View:
        def answer(**parts: Any) -> Response:
            params = {name: argument for name in asks if (argument := request.args.get(name))}
            if any(len(argument) > _MAX_ARGUMENT_LENGTH for argument in params.values()):
                raise NotFound
            words = choose_language()
            make = partial(_render_page, template, view, words, parts, params)
            key = (f"{request.path}?{urlencode(params)}", _build_language_cache_key(words))
            return as_page(app_services().pages.get(key, make), words)

        add(path, view.__name__, answer)
        return view

    return declare


def add(path: str, name: str, answer: Callable[..., Response]) -> None:
    """Register a route that is not an HTML page, such as the feed."""
    ROUTES.add(("GET", f"{ADDRESS}{path}"))
    site.add_url_rule(path, name, answer, methods=["GET"], provide_automatic_options=False)


def as_page(html: str, words: Words, *, status: int = HTTPStatus.OK) -> Response:
    """Return HTML as a response that proxies may cache briefly."""
    response = Response(html, status=status, content_type="text/html; charset=utf-8")
    response.headers["Content-Security-Policy"] = _POLICY
    response.headers["Content-Language"] = "zh-CN" if words.is_chinese else "en"
    response.headers["Cache-Control"] = f"public, max-age={PAGE_AGE_S:.0f}"
    response.vary.add("Accept-Language")
    return response


def _render_page(template: str, view: View, words: Words, parts: Params, params: Params) -> str:
    return render_template(template, **_build_template_globals(words), **view(words, **parts, **params))


def get_site_name(words: Words) -> str:
    """Return the name of the site, which begins with that of the district once it has one."""
    district = app_services().district.get()
    if district is None or district.code is None:
        return words("site")
    return f"{words.of(Name(zh=district.name_zh, en=district.name_en))} · {words('site')}"


def _list_filings(imprint: Imprint) -> list[tuple[str, str]]:
    """Return each filing number with the official register in which a reader can check it."""
    code = "".join(filter(str.isdigit, imprint.police_filing))
    links = (
        (imprint.icp_filing, "https://beian.miit.gov.cn/"),
        (imprint.police_filing, f"https://beian.mps.gov.cn/#/query/webSearch?code={code}"),
    )
    return [(number, link) for number, link in links if number]


def _build_template_globals(words: Words) -> dict[str, Any]:
    district = app_services().district.get()
    imprint = district.imprint if district else Imprint()
    return {
        "site": get_site_name(words),
        "emblem": f"{PREFIX}/district/emblem?v={district.emblem}"
        if district and district.emblem
        else "/icon.svg",
        "unused_parts": district.unused_parts if district else (),
        "phones": district.phones if district else (),
        "imprint": imprint,
        "trial_notice": TRIAL_NOTICE if app_services().settings.trial else "",
        "filings": _list_filings(imprint),
        "t": words,
        "to": partial(_build_url, words),
        "name": partial(_get_code_name, words),
        "state": partial(_get_state_name, words),
        "day": partial(format_day, words),
        "moment": partial(format_moment, words),
        "yuan": lambda fen: f"{Decimal(fen).scaleb(-2):,}",
        "area": lambda hundredths_m2: f"{hundredths_m2 / 100:,.0f}",
        "here": request.path,
        "ADDRESS": ADDRESS,
        "other": "en" if words.is_chinese else "zh",
    }


def choose_language() -> Words:
    """Return the translations for the request's language: `?lang=`, or else the browser's preference."""
    language = request.args.get("lang")
    district = app_services().district.get()
    chinese = language == "zh" if language in _LANGUAGES else wants_chinese()
    return Words(chinese=chinese, centre=district.centre if district else "")


def _build_language_cache_key(words: Words) -> str:
    chosen = request.args.get("lang", "")
    return f"{words.is_chinese}{chosen if chosen in _LANGUAGES else ''}"


def _build_url(_words: Words, path: str = "", **params: object) -> str:
    """Return a URL of this site that preserves the chosen language."""
    chosen = request.args.get("lang")
    language = {"lang": chosen} if chosen in _LANGUAGES else {}
    query = urlencode({name: value for name, value in {**params, **language}.items() if value})
    separator = "&" if "?" in path else "?"
    return f"{ADDRESS}{path}{separator if query else ''}{query}"


def _get_code_name(words: Words, code: str | None) -> str:
    found = (app_services().names.get() or {}).get(code or "")
    return code or "" if found is None else words.of(found)


def _get_state_name(words: Words, kind: str, state: str) -> str:
    """Return a state's name as the client shows it; the API's terms differ for a case's first states."""
    own = TEXTS.get(f"case_{state}") if kind == "case" else None
    found = own or TERMS.life_cycles[kind].states.get(str(state))
    return str(state) if found is None else words.of(found)


def format_day(words: Words, at: date | datetime) -> str:
    """Format a date, or the date of a timestamp, for display."""
    local = at.astimezone(SHANGHAI).date() if isinstance(at, datetime) else at
    return f"{local.year}年{local.month}月{local.day}日" if words.is_chinese else f"{local.day} {local:%B %Y}"


def format_moment(words: Words, at: datetime) -> str:
    """Format a date and time for display."""
    return f"{format_day(words, at)}{'' if words.is_chinese else ', '}{at.astimezone(SHANGHAI):%H:%M}"


def _serve_style() -> Response:
    """Serve the site's style sheet."""
    response = Response("".join(path.read_text(encoding="utf-8") for path in _STYLE), content_type="text/css")
    response.headers["Cache-Control"] = "public, max-age=3600"
    return response


def _refuse_unknown_path(rest: str) -> Response:  # noqa: ARG001 - any other address
    """Refuse any path that matches no page. Raises: NotFound."""
    raise NotFound


def _render_error_page(error: Exception) -> Response:
    """Render a refusal as a page; data that is not public is reported as not found."""
    words = choose_language()
    is_away = isinstance(error, (ServiceUnavailable, NoAnswer))
    status = HTTPStatus.SERVICE_UNAVAILABLE if is_away else HTTPStatus.NOT_FOUND
    html = render_template("nothing.html", **_build_template_globals(words), is_away=is_away)
    return as_page(html, words, status=status)


add("/site.css", "style", _serve_style)
add("/<path:rest>", "nowhere", _refuse_unknown_path)
for refusal in (NotFound, RemoteRefusal, ServiceUnavailable, NoAnswer):
    site.register_error_handler(refusal, _render_error_page)
