"""The privacy notice and the footer of the public site."""

import pytest
from msgspec.structs import replace

from contracts.registry.views.district import Imprint, OptionalPart
from contracts.retention import list_rules_in_force
from gateway.settings import GatewaySettings
from gateway.site.privacy import WORDING, get_rule_key
from gateway.site.words import Words
from tests.component.gateway.cell import Cell
from tests.component.gateway.test_district_routes import NAMED


def notice(cell, language="zh"):
    page = cell.client.get(f"/public/privacy?lang={language}")
    assert page.status_code == 200
    return page.text


def period_above(page, words):
    return page[: page.index(words)].rpartition("<h3>")[2].partition("</h3>")[0]


def test_every_retention_rule_has_its_wording_in_the_notice():
    assert {get_rule_key(each) for each in list_rules_in_force()} <= set(WORDING), (
        "see gateway/site/privacy.yml"
    )


def test_anybody_reads_each_kind_of_data_under_its_period(cell):
    page = notice(cell)
    assert all(WORDING[get_rule_key(each)].zh in page for each in list_rules_in_force())
    assert period_above(page, "未登记来电人") == "保存180天"
    assert period_above(notice(cell, "en"), "hours of volunteering") == "Kept for 5 years"


@pytest.mark.parametrize(("days", "period"), [(0, "长期保存"), (730, "保存2年"), (400, "保存400天")])
def test_the_notice_follows_the_districts_period_for_media(tmp_path, days, period):
    page = notice(Cell(tmp_path, media_days=days))
    assert period_above(page, "事项中的照片") == period
    assert ("从归档之日算起" in page) == bool(days)


@pytest.mark.parametrize("days", ["30", "-1", "9999999999"])
def test_a_mistyped_period_for_media_is_refused(days):
    with pytest.raises(ValueError, match="from 365"):
        GatewaySettings.from_env({"QIAOTOU_MEDIA_DAYS": days})


def test_without_an_imprint_the_notice_names_the_centre_and_its_phones(cell):
    cell.rpc.tell("registry", "district", NAMED)
    content, _, footer = notice(cell).partition("<footer>")
    assert all(each in content for each in ("西湖区指导中心", "0571-12345678"))
    assert "beian" not in footer


def test_the_site_calls_the_centre_by_the_districts_own_name_for_it(cell):
    cell.rpc.tell("registry", "district", replace(NAMED, centre="区综治中心"))
    assert "<p>区综治中心</p>" in notice(cell)
    assert "区综治中心" in Words(chinese=True, centre="区综治中心")("election_complaints")


def test_the_imprint_is_in_the_notice_and_the_footer(cell):
    imprint = Imprint(
        authority="<区政府>",
        privacy_contact="浙大路1号",
        icp_filing="浙ICP备12345678号",
        police_filing="浙公网安备33010602000001号",
    )
    cell.rpc.tell("registry", "district", replace(NAMED, imprint=imprint))
    assert all(each in notice(cell) for each in ("<p>&lt;区政府&gt;</p>", "浙大路1号"))
    footer = cell.client.get("/public/data").text.partition("<footer>")[2]
    for link in ("/public/privacy", "https://beian.miit.gov.cn/", "webSearch?code=33010602000001"):
        assert f'{link}"' in footer


@pytest.mark.parametrize(("unused", "is_linked"), [((), True), ((OptionalPart.FUNDS,), False)])
def test_the_site_links_to_the_funds_only_where_they_are_used(cell, unused, is_linked):
    cell.rpc.tell("registry", "district", replace(NAMED, unused_parts=unused))
    assert ("/public/money" in notice(cell)) is is_linked


@pytest.mark.parametrize("url", ["", "https://models.example"])
def test_the_notice_tells_of_a_speech_server_only_if_there_is_one(tmp_path, url):
    cell = Cell(tmp_path, speech_url=url, speech_model=url and "city-asr")
    assert ("语音识别服务" in notice(cell)) == bool(url)


@pytest.mark.parametrize(
    ("language", "said"),
    [
        ("zh", ("第三十一条", "监护人的同意", "撤回", "监护关系证明")),
        ("en", ("article 31", "consent of a parent")),
    ],
)
def test_pipl_31_children_under_14_have_rules_of_their_own(cell, language, said):
    section = notice(cell, language).partition('<h2 id="children">')[2].partition("<h2>")[0]
    assert [each for each in said if each not in section] == []
