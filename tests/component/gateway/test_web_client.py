"""The web client is served beside the API, under a policy of its own."""

import gzip
import re
from collections.abc import Iterable
from pathlib import Path
from typing import Any

import pytest

from gateway.map_tiles import list_tile_origins, read_map_settings
from gateway.settings import GatewaySettings
from gateway.web_client import WebClient

HTML = {"HTTP_ACCEPT": "text/html,application/xhtml+xml"}


def api(_environ: dict[str, Any], start: Any) -> Iterable[bytes]:
    start("404 NOT FOUND", [])
    return [b"api"]


@pytest.fixture
def client(tmp_path: Path) -> WebClient:
    (tmp_path / "assets").mkdir()
    (tmp_path / "index.html").write_text("<p>桥头</p>", encoding="utf-8")
    (tmp_path / "assets" / "index-1a2b.js").write_text("run()", encoding="utf-8")
    (tmp_path / "icon.svg").write_text("<svg/>", encoding="utf-8")

    return WebClient(api, tmp_path)


def get(
    client: WebClient, path: str, method: str = "GET", **environ: str
) -> tuple[str, dict[str, str], bytes]:
    seen: list[Any] = []
    body = client(
        {"PATH_INFO": path, "REQUEST_METHOD": method, **environ}, lambda *started: seen.extend(started)
    )
    return seen[0], dict(seen[1]), b"".join(body)


def test_every_address_of_the_client_is_its_first_page(client: WebClient) -> None:
    for path in ("/", "/cases/0fd20fa3", "/me"):
        status, headers, body = get(client, path, **HTML)
        assert (status, body.decode()) == ("200 OK", "<p>桥头</p>")
        assert headers["Cache-Control"] == "no-cache"
        assert "script-src 'self'" in headers["Content-Security-Policy"]
        assert headers["Permissions-Policy"] == "camera=(self), geolocation=(self), microphone=(self)"


def test_pictures_come_from_the_configured_map_service_and_from_nowhere_else(tmp_path: Path) -> None:
    (tmp_path / "index.html").touch()
    tiles = "https://tiles.district.example:8443/wmts?x={x}&y={y}&z={z}"
    origin = list_tile_origins(read_map_settings(GatewaySettings(map_tiles=tiles)))
    policy = get(WebClient(api, tmp_path, pictures_from=origin), "/", **HTML)[1]["Content-Security-Policy"]
    assert "img-src 'self' blob: data: https://tiles.district.example:8443;" in policy
    without = get(WebClient(api, tmp_path), "/", **HTML)[1]["Content-Security-Policy"]
    assert "img-src 'self' blob: data:;" in without
    assert policy.replace(" https://tiles.district.example:8443", "") == without


@pytest.mark.parametrize(
    "tiles",
    [
        "tiles.example/{z}/{x}/{y}.png",
        "https://*.tiles.example/{z}/{x}/{y}.png",
        "https://tiles.example/{z}/{x}.png",
        "https://tiles.example; script-src *//{z}/{x}/{y}.png",
        "https://tiles.example/{z}/{x}/{y}.png; script-src *",
    ],
)
def test_an_address_of_tiles_that_would_open_the_policy_is_refused(tiles: str) -> None:
    with pytest.raises(ValueError, match="QIAOTOU_MAP_TILES"):
        read_map_settings(GatewaySettings(map_tiles=tiles))


@pytest.mark.parametrize(
    ("tiles", "origins"),
    [
        (
            "https://{s}.t.example/{z}/{x}/{y}.png",
            "https://a.t.example https://b.t.example https://c.t.example",
        ),
        # GeoServer's manual, GeoWebCache: WMTS and TMS.
        (
            "https://g.example/gwc/service/wmts?layer=q:b&tilematrix=EPSG:900913:{z}&tilecol={x}&tilerow={y}",
            "https://g.example",
        ),
        (
            "http://g:8080/geoserver/gwc/service/tms/1.0.0/qu:base@EPSG:900913@png/{z}/{x}/{-y}.png",
            "http://g:8080",
        ),
    ],
)
def test_subdomains_and_geoservers_addresses_are_accepted(tiles: str, origins: str) -> None:
    assert list_tile_origins(read_map_settings(GatewaySettings(map_tiles=tiles))) == origins


def test_tianditu_has_two_layers_that_end_at_level_18_and_that_the_page_may_load() -> None:
    """lbs.tianditu.gov.cn/server/MapService.html"""
    view = read_map_settings(GatewaySettings(map_tiles="tianditu", map_key="abc"))
    for address, layer in ((view.tiles, "vec"), (view.labels, "cva")):
        assert re.search(rf"/{layer}_w/.*LAYER={layer}&.*TILEROW=.y.&TILECOL=.x.&tk=abc$", str(address))
    assert view.last_zoom == 18
    headers = get(WebClient(api, pictures_from=list_tile_origins(view)), "/")[1]
    assert re.search("img-src[^;]* https://t0.tianditu.gov.cn", headers["Content-Security-Policy"])


@pytest.mark.parametrize("wrong", [{"map_key": ""}, {"map_coordinates": "gcj-02"}])
def test_tianditu_needs_a_key_and_no_shift(wrong: dict[str, str]) -> None:
    given = {"map_tiles": "tianditu", "map_key": "abc"} | wrong
    with pytest.raises(ValueError, match=f"QIAOTOU_{next(iter(wrong)).upper()}"):
        read_map_settings(
            GatewaySettings.from_env({f"QIAOTOU_{name.upper()}": value for name, value in given.items()})
        )


def test_the_districts_verification_file_is_served_and_no_other(tmp_path: Path) -> None:
    """WeChat's console, 网页授权域名: the file must be at the root of the domain."""
    client = WebClient(api, tmp_path, verification_files="MP_verify_AbC123.txt,WW_verify_x.txt=y")
    assert [get(client, path)[2] for path in ("/MP_verify_AbC123.txt", "/WW_verify_x.txt")] == [
        b"AbC123",
        b"y",
    ]
    assert get(client, "/MP_verify_Other.txt") == get(client, "/api/v1/anything")


def test_the_icon_is_not_fetched_again_for_every_page(client: WebClient) -> None:
    assert get(client, "/icon.svg")[1]["Cache-Control"] == "public, max-age=86400"


def test_a_file_named_by_its_content_is_kept_for_ever_and_sent_compressed(client: WebClient) -> None:
    _, headers, body = get(client, "/assets/index-1a2b.js", HTTP_ACCEPT_ENCODING="gzip, br")
    assert gzip.decompress(body) == b"run()"
    assert headers["Cache-Control"] == "public, max-age=31536000, immutable"


@pytest.mark.parametrize(
    ("path", "method"),
    [("/api/v1/cases", "GET"), ("//api/v1/me", "GET"), ("/", "POST"), ("/assets/gone.js", "GET")],
)
def test_what_is_no_page_is_the_apis(client: WebClient, path: str, method: str) -> None:
    assert get(client, path, method, **HTML)[2] == b"api"


def test_a_program_that_asks_for_no_page_gets_the_apis_answer(client: WebClient) -> None:
    assert get(client, "/cases", HTTP_ACCEPT="*/*")[2] == b"api"


@pytest.mark.parametrize("is_demo", [True, False])
def test_only_the_pages_of_a_demo_are_marked_as_one(tmp_path: Path, *, is_demo: bool) -> None:
    (tmp_path / "index.html").write_text('<html lang="zh-CN">', encoding="utf-8")
    _, _, body = get(WebClient(api, tmp_path, is_demo=is_demo), "/me", HTTP_ACCEPT_ENCODING="gzip", **HTML)
    assert (b"<html data-demo " in gzip.decompress(body)) == is_demo


@pytest.mark.parametrize("is_trial", [True, False])
def test_every_screen_of_a_trial_copy_says_so(*, is_trial: bool) -> None:
    _, _, body = get(WebClient(api, is_trial=is_trial), "/desk", HTTP_ACCEPT_ENCODING="gzip", **HTML)
    assert ("演练副本" in gzip.decompress(body).decode()) == is_trial
