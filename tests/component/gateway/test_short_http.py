"""What is read and written without gunicorn's parser is the same as with it."""

from collections.abc import Iterable
from operator import itemgetter
from typing import Any

import pytest
from gunicorn.config import Config
from gunicorn.http import get_parser, wsgi
from hypothesis import example, given
from hypothesis import strategies as st

from gateway.short_http import BODY, Reader, Start

CLIENT, SERVER = ("127.0.0.1", 40000), ("127.0.0.1", 8080)
# Of gunicorn alone, or another object for each request.
NOT_COMPARED = {"wsgi.errors", "wsgi.input", "wsgi.early_hints", BODY}
# Mostly what clients send, since only that is read here.
NAMES = ("Host", "Content-Length", "Content-Type", "X-Forwarded-Proto", "X-Forwarded-SSL", "Cookie", "X-Name")
ODD_NAMES = ("host", "Connection", "Expect", "Transfer-Encoding", "X_Name", "", " Folded", "Upgrade", "TE")
VALUES = ("x", "3", "2", "https", "on", "a, b", " 3 ", "\t1")
ODD_VALUES = ("03", "+3", "-1", "close", "keep-alive", "chunked", "100-continue", "", "é", "\x00", "a\rb")
TARGETS = ("/", "/a%2Fb%E6%A1%A5?q=%20+1", "/a;b?c?d", '/"', "/[a]", "/a:b", "/%zz")
ODD_TARGETS = ("//a", "/a#b", "*", "http://x/a", "/é", "/a b", "")
LINES = st.tuples(st.sampled_from(NAMES), st.sampled_from((": ", ":", ":\t")), st.sampled_from(VALUES))
ODD_LINES = st.tuples(
    st.sampled_from((*NAMES, *ODD_NAMES)),
    st.sampled_from((": ", " :", "")),
    st.sampled_from((*VALUES, *ODD_VALUES)),
)


def read_by_gunicorn(sent: bytes, client: tuple[str, int]) -> tuple[dict[str, Any], bytes]:
    config = Config()
    request = next(get_parser(config, iter([sent]), client))
    _, environ = wsgi.create(request, None, client, SERVER, config)
    return environ, environ["wsgi.input"].read()


@given(
    first=st.tuples(
        st.sampled_from(("GET", "POST", "PATCH", "HEAD")),
        st.sampled_from((*TARGETS, *TARGETS, *ODD_TARGETS)),
        st.sampled_from(("HTTP/1.1", "HTTP/1.1", "HTTP/1.0")),
    ),
    lines=st.lists(LINES, max_size=4, unique_by=itemgetter(0)),
    odd=st.lists(ODD_LINES, max_size=1),
    end=st.sampled_from(("\r\n", "\r\n", "\n")),
    client=st.sampled_from((CLIENT, ("192.0.2.1", 40000))),
)
@example(("POST", "/a", "HTTP/1.1"), [("Host", ":", "x"), ("Content-Length", ": ", "3")], [], "\r\n", CLIENT)
@example(("GET", "/a", "HTTP/1.1"), [("Cookie", ":", "a")], [("Cookie", ":", "b")], "\r\n", CLIENT)
@example(("GET", "/a", "HTTP/1.1"), [("X-Forwarded-Proto", ":", "https")], [], "\r\n", CLIENT)
@example(("GET", "/a", "HTTP/1.1"), [("X-Forwarded-Proto", ":", "https")], [], "\r\n", ("192.0.2.1", 40000))
def test_a_request_is_read_as_gunicorn_reads_it(
    first: tuple[str, str, str],
    lines: list[tuple[str, ...]],
    odd: list[tuple[str, ...]],
    end: str,
    client: tuple[str, int],
) -> None:
    head = "".join(f"{line}{end}" for line in (" ".join(first), *map("".join, lines + odd)))
    sent = f"{head}{end}".encode("latin-1") + b"abc"
    read = Reader(Config(), None, client, SERVER).read(sent)
    if read is None:
        return
    environ, body = read_by_gunicorn(sent, client)
    request, rest = read
    mine = request.environ()
    assert (mine["wsgi.input"].read(), rest) == (body, b"abc"[len(body) :])
    assert mine["wsgi.multithread"]
    for each in (environ, mine):
        for name in NOT_COMPARED:
            each.pop(name, None)
    assert mine == environ | {"wsgi.multithread": True}


@pytest.mark.parametrize(
    "headers",
    [
        [("X-Name", "a\r\nSet-Cookie: a=b")],
        [("X-Name\r\nX-Other", "a")],
        [("X-Name", "a\x00b")],
        [("Transfer-Encoding", "chunked")],
        [("Connection", "close")],
    ],
)
def test_headers_that_would_change_the_answer_are_left_to_gunicorn(
    headers: Iterable[tuple[str, str]],
) -> None:
    start = Start()
    start("200 OK", [("Content-Length", "0"), *headers])
    assert start.head(is_last=False) is None
    start("200 OK", [("Content-Length", "0")])
    assert (start.head(is_last=True) or b"").endswith(b"\r\nConnection: close\r\nContent-Length: 0\r\n\r\n")
