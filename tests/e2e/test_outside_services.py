"""The web client with a map service, and inside WeChat."""

import io
import math
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qsl, urlsplit

import msgspec
import pytest
from PIL import Image
from playwright.sync_api import expect

from gateway.map_tiles import list_tile_origins, read_map_settings
from gateway.settings import GatewaySettings
from gateway.web_client import WebClient
from tests.e2e.district import PASSWORD, WORKER, a_report
from tests.e2e.phone import handset

pytestmark = pytest.mark.extended

KEY, LONGITUDE, LATITUDE = "0123abcd", 113.5712, 37.8704
IN_WECHAT = "Mozilla/5.0 (Linux; Android 13) Chrome/116.0.0.0 Mobile Safari/537.36 MicroMessenger/8.0.47"


class Tianditu(BaseHTTPRequestHandler):
    """lbs.tianditu.gov.cn/server/MapService.html: a key is bound to a domain; levels end at 18."""

    def do_GET(self):
        asked = dict(parse_qsl(urlsplit(self.path).query))
        is_allowed = asked.get("tk") == KEY and self.headers["Referer"] == f"{self.server.site}/"
        is_tile = self.path.startswith(f"/{asked['LAYER']}_w/") and int(asked["TILEMATRIX"]) <= 18
        self.server.asked.append((asked["LAYER"], is_allowed and is_tile))
        self.send_response(200 if is_allowed and is_tile else 403)
        self.end_headers()
        picture = io.BytesIO()
        Image.new("RGBA", (256, 256), "#00000010").save(picture, "PNG")
        self.wfile.write(picture.getvalue() if is_allowed and is_tile else b"")

    def log_message(self, *_):
        pass


@pytest.fixture
def tiles(district, phone):
    """Make the phone's gateway one that is set up for 天地图, and answer in its place."""
    view = read_map_settings(
        GatewaySettings.from_env({"QIAOTOU_MAP_TILES": "tianditu", "QIAOTOU_MAP_KEY": KEY})
    )
    headers = {}
    page = {"PATH_INFO": "/", "REQUEST_METHOD": "GET"}
    WebClient(None, pictures_from=list_tile_origins(view))(page, lambda _, given: headers.update(given))
    policy = {"content-security-policy": headers["Content-Security-Policy"]}

    def with_policy(route):
        answer = route.fetch()
        route.fulfill(response=answer, headers=answer.headers | policy)

    with ThreadingHTTPServer(("127.0.0.1", 0), Tianditu) as server:
        server.site, server.asked = district.base, []
        threading.Thread(target=server.serve_forever, args=(0.02,), daemon=True).start()
        local = f"http://127.0.0.1:{server.server_port}/"
        phone.context.route(f"{district.base}/cases/*", with_policy)
        phone.context.route("**/reference/map", lambda route: route.fulfill(json=msgspec.to_builtins(view)))
        phone.context.route(
            "https://t*.tianditu.gov.cn/**",
            lambda route: route.fulfill(response=route.fetch(url=local + route.request.url.split("/", 3)[3])),
        )
        yield server
        phone.context.unroute_all(behavior="ignoreErrors")
        server.shutdown()


def test_both_layers_of_tianditu_are_drawn_and_the_pin_stands_on_its_place(district, phone, tiles):
    point = {"longitude_deg": LONGITUDE, "latitude_deg": LATITUDE}
    case_id = district.person(WORKER).post("/cases", a_report(category=None, point=point)).json()["case_id"]
    page = phone.sign_in(WORKER, f"/cases/{case_id}")
    page.get_by_text("在地图上看").click()
    # Where the place lies in the Web Mercator tiles of level 17.
    x = (LONGITUDE + 180) / 360 * 2**17
    y = (1 - math.asinh(math.tan(math.radians(LATITUDE))) / math.pi) / 2 * 2**17
    under = page.locator(f"img.leaflet-tile-loaded[src*='TILEMATRIX=17&TILEROW={int(y)}&TILECOL={int(x)}&']")
    expect(under).to_have_count(2, timeout=30_000)
    pin, tile = page.locator(".leaflet-marker-icon.pin").bounding_box(), under.first.bounding_box()
    assert pin["x"] + pin["width"] / 2 - tile["x"] == pytest.approx(x % 1 * 256, abs=2)
    assert pin["y"] + pin["height"] - tile["y"] == pytest.approx(y % 1 * 256, abs=2)

    closer = page.locator(".leaflet-control-zoom-in")
    closer.click()
    page.locator("img.leaflet-tile-loaded[src*='TILEMATRIX=18']").first.wait_for()
    expect(page.locator(".leaflet-zoom-anim")).to_have_count(0)
    closer.click()
    expect(closer).to_have_attribute("aria-disabled", "true")
    assert page.locator("img[src*='TILEMATRIX=19']").count() == 0
    assert set(tiles.asked) == {("vec", True), ("cva", True)}


def test_inside_wechat_a_linked_resident_needs_no_code_and_is_told_how_to_save(district, browser):
    """The gateway's side is in tests/integration/registry/accounts/test_wechat_sign_in.py."""
    codes = []

    def authorize(route):
        asked = dict(parse_qsl(urlsplit(route.request.url).query))
        assert (asked["appid"], asked["scope"]) == ("wx1", "snsapi_base")
        back = f"{asked['redirect_uri']}?code=abc&state={asked['state']}"
        route.fulfill(content_type="text/html", body=f"<script>location.replace('{back}')</script>")

    def sign_in(route):
        codes.append(route.request.post_data_json["authorization_code"])
        body = {"login": "resident", "password": PASSWORD}
        route.fulfill(response=route.fetch(url=f"{district.base}/api/v1/sessions", post_data=body))

    with handset(browser, district.base, service_workers="block", user_agent=IN_WECHAT) as phone:
        offered = {"by_phone": True, "wechat_app_id": "wx1"}
        phone.context.route("**/sessions/code-delivery", lambda route: route.fulfill(json=offered))
        phone.context.route("https://open.weixin.qq.com/**", authorize)
        phone.context.route("**/sessions/wechat", sign_in)
        page = phone.open("/me")
        page.get_by_role("navigation").wait_for()
        assert (codes, page.url) == (["abc"], f"{district.base}/me")

        page.get_by_role("link", name="我的资料").click()
        page.get_by_text("在浏览器打开").wait_for()
        assert page.get_by_role("button", name="下载").count() == 0
        page.go_back()

        page.get_by_role("button", name="退出登录", exact=True).click()
        page.locator("#phone").wait_for()
        # Somebody else's link to their own sign-in does nothing.
        phone.open("/?code=theirs&state=theirs").locator("#phone").wait_for()
        page.wait_for_load_state("networkidle")
        assert codes == ["abc"]
