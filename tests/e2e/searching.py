"""Reads every route of the gateway as one person, and notes where something planted is found."""

import base64
import hashlib
import html
import io
import json
import re
import zipfile
from collections import defaultdict
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from functools import cache
from itertools import islice, product
from typing import Any, NamedTuple

import requests
from PIL import Image, ImageColor

from gateway.auth.access import PUBLIC, Access
from gateway.openapi import describe_all_routes
from gateway.policy import POLICY, list_routes
from gateway.wsgi import describe_only
from tests.e2e import http_client
from tests.e2e.planting import (
    ADDRESS,
    API,
    BUILDING,
    CHANGES,
    GRID,
    HELP_ADDRESS,
    HOME,
    RECORDING,
    UNWRITTEN,
    Scene,
)

# A POST with an Idempotency-Key is a command. Any other that a reader may use is here or in `Scene.bodies`.
WRITING_POSTS = re.compile(
    rf"{API}/(sessions|second-factor|invitations|invitation-slips|staff-lists|me/password|me/contacts|operations/test-messages)(/.*)?"
    rf"|{API}/(accounts/[^/]+/invitations|messages/[^/]+/read|votes/[^/]+/ballots)"
    rf"|{API}/people/[^/]+/window-codes"
    rf"|{API}/elections/[^/]+/committee/[^/]+/invitations"
    rf"|{API}/elections/[^/]+/term/posts/[^/]+/invitations"
    rf"|{API}/me/deletion"
    r"|/open311/v2/requests.*"
    # It reads, but only the tickets of a file that is sent with it.
    rf"|{API}/city-tickets/results"
)
# These only narrow or continue a list.
NARROWING = {"cursor", "street", "since", "until", "on", "cut_on", "due_before", "state", "ever_in", "order"}
WORD_SEARCHES = ("q", "text")
_PARAMETER = re.compile(r"<(?:any\((?P<choices>[^)]*)\):|[^:>]+:)?(?P<name>\w+)>")
_LINK = re.compile(rf"{API}/files/[\w.~=-]+")
_INLINE_IMAGE = re.compile(r"data:image/\w+;base64,([\w+/=]+)")


class Route(NamedTuple):
    """A route that reads, with the parameters of its query."""

    method: str
    rule: str
    access: Access
    query: list[dict[str, Any]]


class Call(NamedTuple):
    """One request."""

    path: str
    query: dict[str, Any]
    body: dict[str, Any] | None = None


@cache
def reading_routes() -> list[Route]:
    """Return every route of the gateway that is not a command."""
    app = describe_only()
    document, found = describe_all_routes(), []
    for method, rule, _ in list_routes(app):
        operation = document["paths"].get(_PARAMETER.sub(r"{\g<name>}", rule), {}).get(method.lower(), {})
        assert operation or not rule.startswith(API), f"{method} {rule} is not in the OpenAPI document"
        parameters = operation.get("parameters", [])
        is_command = "Idempotency-Key" in json.dumps(parameters) or WRITING_POSTS.fullmatch(rule)
        if method == "GET" or (method == "POST" and not is_command):
            query = [each for each in parameters if each.get("in") == "query"]
            found.append(Route(method, rule, POLICY.get((method, rule), PUBLIC), query))
    return found


class Search:
    """Reads everything that one session, or nobody's, can read; notes where it finds what was planted."""

    def __init__(self, scene: Scene, name: str) -> None:
        self._scene, self._values, self._bodies = scene, scene.values, scene.bodies
        self._reader = None if name == "public" else scene.readers[name]
        self._http = http_client.Client()
        if self._reader:
            self._http.headers["Authorization"] = f"Bearer {self._reader.person.token}"
        self.words = scene.words
        self.found: dict[str, set[str]] = defaultdict(set)

    def run(self, routes: list[Route]) -> dict[str, set[str]]:
        """Return the routes at which each planted thing was found."""
        with self._http, ThreadPoolExecutor(4) as threads:
            list(threads.map(self._search, [each for each in routes if each.rule != CHANGES]))
        if self._reader:
            self._inspect_text(self._reader.streamed(), CHANGES)
        return dict(self.found)

    def _search(self, route: Route) -> None:
        access, statuses = route.access, set()
        has_role = self._reader is not None and access.allows(self._reader.roles)
        # The public tries every variant of a public route. One shows whether a session adds anything.
        is_public = not access.signed_in
        if route.method == "POST" and (is_public or has_role):
            assert route.rule in self._bodies, f"add {route.rule} to WRITING_POSTS or Scene.bodies"
        for call in islice(self._calls(route), 1 if is_public and self._reader else None):
            status = self._send(call, route.rule).status_code
            statuses.add(status)
            # The gateway refuses a session or a role before it looks at parameters.
            if status == 401 or (status == 403 and not is_public and not has_role):
                return
        assert statuses - {400, 422}, f"{route.rule} needs a value that the scene does not have"
        body = self._bodies.get(route.rule, {}) if route.method == "POST" else {}
        for name in {*body, *(each["name"] for each in route.query)}.intersection(WORD_SEARCHES):
            self._search_by_words(route, name)

    def _calls(self, route: Route) -> Iterator[Call]:
        """Yield every combination of what is required, and with it each optional value alone."""
        body = self._bodies.get(route.rule, {}) if route.method == "POST" else None
        required = [each for each in route.query if each.get("required")]
        optional = [
            {each["name"]: value}
            for each in route.query
            if each not in required
            for value in self._tried(each["name"], each["schema"], is_optional=True)
        ]
        names = [each["name"] for each in required]
        longest = {each["name"]: each["schema"]["maximum"] for each in route.query if each["name"] == "limit"}
        for path in self._paths(route.rule):
            for values in product(*(self._tried(each["name"], each["schema"]) for each in required)):
                for option in ({}, *optional):
                    query = longest | dict(zip(names, values, strict=True)) | option
                    yield Call(path, query, body)

    def _paths(self, rule: str) -> list[str]:
        part = _PARAMETER.search(rule)
        if part is None:
            return [rule]
        values = part["choices"].split(", ") if part["choices"] else self._tried(part["name"], {})
        if part["name"] == "media_id":
            values = next((files for case, files in self._scene.files.items() if case in rule), values)
        return [path for value in values for path in self._paths(rule.replace(part[0], value))]

    def _tried(self, name: str, schema: dict[str, Any], *, is_optional: bool = False) -> list[Any]:
        # One type, or a list of it and null.
        types = str(schema.get("type"))
        if is_optional and (name in {*NARROWING, *WORD_SEARCHES} or "integer" in types or "number" in types):
            return []
        choices = ["true", "false"] if "boolean" in types else schema.get("enum")
        if choices:
            default = str(schema.get("default")).lower() if is_optional else None
            return [each for each in choices if each != default]
        return self._values.get(name) or [HOME, *(each for ids in self._scene.ids.values() for each in ids)]

    def _search_by_words(self, route: Route, parameter: str) -> None:
        """Note a text whose words select a case that other words do not: that tells who has written it."""
        place = {"grid": GRID} if any(each["name"] == "grid" for each in route.query) else {}

        def call(path: str, word: str) -> Call:
            if route.method == "POST":
                return Call(path, {}, self._bodies[route.rule] | {parameter: word})
            return Call(path, place | {parameter: word})

        def cases_with(word: str) -> set[str]:
            texts = [
                self._send(call(path, word), route.rule, sent=word).text for path in self._paths(route.rule)
            ]
            return {case for case in self._scene.ids["case_id"] if any(case in text for text in texts)}

        anyway = set[str]().union(*map(cases_with, UNWRITTEN))
        for planted in self._scene.searchable:
            if any(cases_with(word) - anyway for word in self._scene.words[planted]):
                self.found[planted].add(f"{route.rule}?{parameter}=")

    def _send(self, call: Call, where: str, *, sent: str = "") -> requests.Response:
        """Send a request and inspect its answer, which may repeat a word that was `sent`."""
        method, url = "GET" if call.body is None else "POST", f"{self._scene.district.base}{call.path}"
        answer = self._http.request(method, url, params=call.query, json=call.body, timeout=60)
        assert answer.status_code < 500, f"{call} was not searched: {answer.text}"
        assert answer.status_code != 429, f"{call} was not searched"
        if answer.headers.get("Content-Type", "").startswith("image/"):
            self._inspect_image(answer.content, where)
            return answer
        if hashlib.sha256(answer.content).hexdigest() == self._scene.recording_sha256:
            self.found[RECORDING].add(where)
        text = self._inspect_text(answer.content.replace(sent.encode(), b""), where)
        if "json" in answer.headers.get("Content-Type", "") and any(each in text for each in BUILDING):
            self._inspect_buildings(answer.json(), where)
        for image in _INLINE_IMAGE.findall(text):
            self._inspect_image(base64.b64decode(image), where)
        if self._is_about_the_case(text):
            for link in set(_LINK.findall(text)):
                self._send(Call(link, {}), where)
        return answer

    def _is_about_the_case(self, text: str) -> bool:
        return any(each in text for name in ("case_id", "media_id") for each in self._scene.ids[name])

    def _inspect_text(self, content: bytes, where: str) -> str:
        if content.startswith(b"PK\x03\x04"):
            with zipfile.ZipFile(io.BytesIO(content)) as package:
                return "".join(self._inspect_text(package.read(name), where) for name in package.namelist())
        text = html.unescape(content.decode(errors="replace"))
        for planted, words in self.words.items():
            if any(
                word in text or json.dumps(word)[1:-1] in text or word.encode("gb18030") in content
                for word in words
            ):
                self.found[planted].add(where)
        # The flat's address is public; that help is needed there is not.
        if self._scene.task and self._scene.task in text and (ADDRESS in text or HOME in text):
            self.found[HELP_ADDRESS].add(where)
        return text

    def _inspect_buildings(self, value: Any, where: str) -> None:
        """Note an object that names both a case and its building, whose name alone is public."""
        parts = list(value.values()) if isinstance(value, dict) else value if isinstance(value, list) else []
        planted = self._scene.at_home.get(value.get("case_id", "")) if isinstance(value, dict) else None
        if planted and any(each in json.dumps(value, ensure_ascii=False) for each in BUILDING):
            self.found[planted].add(f"{where} (building)")
        for part in parts:
            self._inspect_buildings(part, where)

    def _inspect_image(self, content: bytes, where: str) -> None:
        with Image.open(io.BytesIO(content)) as image:
            pixel = image.convert("RGB").resize((1, 1)).tobytes()
        for planted, colour in self._scene.photos.items():
            if all(abs(seen - own) < 8 for seen, own in zip(pixel, ImageColor.getrgb(colour), strict=True)):
                self.found[planted].add(where)
