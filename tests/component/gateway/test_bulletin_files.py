"""The bulletin as a Word document and a workbook, and the replacing of its template."""

import io
import re
import subprocess
import sys
import zipfile
from datetime import timedelta
from html import unescape

import pytest
from msgspec.structs import replace
from openpyxl import load_workbook
from werkzeug.test import TestResponse

from contracts.intake.views.bulletin import Bulletin
from gateway.bulletin.samples import EMPTY, SCORED, UNSCORED
from gateway.bulletin.templates import BUILT_IN
from tests.component.gateway.cell import THEN, Cell, code_of
from tests.component.gateway.test_reference_changes import hand_in

TEMPLATE = "/figures/bulletin-template"
BODY = "word/document.xml"
CHART = "word/charts/chart1.xml"
ODD = "=1+1</w:t><w:t>{{ 区名 }}&amp;{% if %}{_{"


def fetch(cell: Cell, bulletin: Bulletin, ending: str = "docx", role: str = "inspector") -> TestResponse:
    cell.rpc.tell("intake", "bulletin", bulletin)
    return cell.get(f"/figures/bulletin.{ending}?since=2026-11-01&until=2026-12-01", token=cell.token(role))


def unpack(content: bytes) -> dict[str, bytes]:
    with zipfile.ZipFile(io.BytesIO(content)) as package:
        return {name: package.read(name) for name in package.namelist()}


def read(response: TestResponse, part: str = BODY) -> str:
    """Return the text of a part, with `|` after each cell of a table or chart."""
    assert response.status_code == 200, response.data
    return unescape(
        re.sub(r"<[^>]*>", "", re.sub("</w:tc>|</c:v>", "|", unpack(response.data)[part].decode()))
    )


def a_template(text: str = "现将", parts: dict[str, bytes] | None = None) -> bytes:
    """Return the built-in template with other words at its start, and with more parts."""
    found, file = unpack(BUILT_IN.read_bytes()), io.BytesIO()
    found[BODY] = found[BODY].replace("现将".encode(), text.encode())
    with zipfile.ZipFile(file, "w", zipfile.ZIP_DEFLATED) as package:
        for name, part in (found | (parts or {})).items():
            package.writestr(name, part)
    return file.getvalue()


def upload(cell: Cell, content: bytes) -> TestResponse:
    return hand_in(cell, cell.token("operator"), TEMPLATE, content)


def test_a_bulletin_has_its_totals_cases_scores_and_places_for_the_author(cell: Cell) -> None:
    response = fetch(cell, SCORED)
    text = read(response)
    for words in (
        "收到诉求43件，扣除并案2件、撤销1件后，有效诉求40件，环比增加8件、上升25.0%，同比减少10件、下降20.0%。",
        "响应率95.0%（38/40），比上月提高7.5个百分点",
        "松园小区|松园社区|9|路灯7件|110101-20261102-000001|",
        f"1|东风街道|20|{'95.0%19/20|' * 4}95.00|",
        "城市管理局|2|1|1|110101-20261102-000001|",
        "数据截至2026年12月10日，已锁定",
    ):
        assert words in text
    body = unpack(response.data)[BODY].decode()
    assert body.count("<w:tblHeader/>") == body.count("<w:tbl>") == 4
    assert body.count('<w:highlight w:val="yellow"/>') == text.count("【") > 0
    assert re.findall(r"\$\d([^$|]+)\|", read(response, CHART)) == [
        "11月",
        "路灯",
        "40",
        "上月",
        "路灯",
        "32",
    ]


def test_a_district_without_weights_or_streets_reads_of_neither(cell: Cell) -> None:
    text = read(fetch(cell, UNSCORED))
    assert "表3　社区办理情况" in text
    assert not re.findall("得分|名次|排名|考核|镇|同比", text)


def test_a_period_without_cases_has_no_table_chart_or_rate(cell: Cell) -> None:
    response = fetch(cell, replace(EMPTY, before=UNSCORED.before))
    assert "11月，全区未收到群众诉求。上月有效诉求为32件。【填写" in read(response)
    assert not re.findall("<w:tbl>|<w:drawing>|率", unpack(response.data)[BODY].decode())


def test_names_that_look_like_markup_or_formulas_stay_text(cell: Cell) -> None:
    name, bureaus = f"{ODD}\x00\x07\x0c", SCORED.units.bureaus
    odd = replace(
        SCORED,
        categories=(replace(SCORED.categories[0], name=name),),
        units=replace(SCORED.units, bureaus=replace(bureaus, rows=(replace(bureaus.rows[0], name=name),))),
    )
    response = fetch(cell, odd)
    assert f"反映较多的是{ODD}40件" in read(response)
    assert f"|1|{ODD}|20|" in read(response)
    assert f"{ODD}|" in read(response, CHART)
    of_chart = load_workbook(io.BytesIO(unpack(response.data)["word/embeddings/categories.xlsx"]))
    book = load_workbook(io.BytesIO(fetch(cell, odd, "xlsx").data))
    for each in (of_chart["Sheet1"]["A2"], book["类别"]["A3"], book["区直部门和企业"]["A3"]):
        assert (each.value, each.data_type) == (ODD, "s")


def test_the_workbook_has_a_sheet_for_each_table_with_numbers(cell: Cell) -> None:
    book = load_workbook(io.BytesIO(fetch(cell, SCORED, "xlsx").data))
    assert {"总体情况", "类别", "区直部门和企业", "超期情况", "反复问题", "办理途径"} < set(book.sheetnames)
    assert list(book["镇街和区直管社区"].values)[2] == ("东风街道", 20, *(0.95, 19, 20) * 4, 95, 1)
    assert load_workbook(io.BytesIO(fetch(cell, EMPTY, "xlsx").data))["总体情况"]["D3"].value is None


def test_only_the_district_gets_the_files_and_only_an_operator_the_template(cell: Cell) -> None:
    inspector = cell.token("inspector")
    refused = [
        *(fetch(cell, SCORED, ending, role="resident") for ending in ("docx", "xlsx")),
        hand_in(cell, inspector, TEMPLATE, a_template()),
        cell.ask("DELETE", TEMPLATE, token=inspector),
    ]
    assert {each.status_code for each in refused} == {403}


def test_an_operator_replaces_the_template_and_goes_back_but_a_frozen_month_stays(cell: Cell) -> None:
    operator, own = cell.token("operator"), a_template("兹将")
    frozen = replace(SCORED, frozen_at=THEN - timedelta(days=1))
    first = fetch(cell, frozen).data
    assert upload(cell, own).get_json()["uploaded_at"]
    assert cell.get(f"{TEMPLATE}.docx", token=operator).data == own
    assert "兹将2026年11月" in read(fetch(cell, UNSCORED))
    assert fetch(cell, frozen).data == first
    assert (
        b"dcterms:created>"
        not in unpack(unpack(first)["word/embeddings/categories.xlsx"])["docProps/core.xml"]
    )
    assert cell.ask("DELETE", TEMPLATE, token=operator).status_code == 204
    assert cell.get(TEMPLATE, token=operator).get_json() == {"uploaded_at": None}
    assert cell.get(f"{TEMPLATE}.docx", token=operator).data == BUILT_IN.read_bytes()


LINKED = b'<a><Relationship Type="a/image" Target="https://a.invalid/a" TargetMode="External"/></a>'
UNFIT = {
    "no document": (lambda: b"\xd0\xcf\x11\xe0", "不是 docx"),
    "too large": (lambda: bytes(3_000_000), "2 MB"),
    "too large unpacked": (lambda: a_template(parts={"a.bin": bytes(21_000_000)}), "20 MB"),
    "a macro": (lambda: a_template(parts={"word/vbaProject.bin": b"1"}), "宏"),
    "a linked picture": (lambda: a_template(parts={"word/_rels/footer1.xml.rels": LINKED}), "外部文件"),
    "a lost brace": (lambda: a_template("特将{ 区名 }}"), "“特将{ 区名 }}"),
    "a paragraph's mark among words": (lambda: a_template("{%p set a = 1 %}特将"), "单独成段"),
    "a lost end": (lambda: a_template("{% if 有效 %}"), "结束标记"),
    "a field in a rare branch": (lambda: a_template("{% if 有效 == 7 %}{{ 区长 }}{% endif %}"), "“区长”"),
    "a field of a row": (lambda: a_template("{% for a in 类别 %}{{ a.颜色 }}{% endfor %}"), "“颜色”"),
    "only fit for cases": (lambda: a_template("{{ 1 / 有效 }}"), "ZeroDivisionError"),
    "outside the sandbox": (lambda: a_template("{{ 区名.__class__.__name__ }}"), "SecurityError"),
    "too much memory": (lambda: a_template("{{ 区名 * 10 ** 9 }}"), "内存"),
}


@pytest.mark.parametrize("fault", UNFIT)
def test_an_unfit_template_is_refused_with_its_cause_and_not_stored(cell: Cell, fault: str) -> None:
    build, cause = UNFIT[fault]
    response = upload(cell, build())
    assert code_of(response) == "unfit_template"
    assert cause in response.get_json()["detail"]
    assert cell.get(TEMPLATE, token=cell.token("operator")).get_json() == {"uploaded_at": None}


def test_a_lost_brace_does_not_swallow_the_following_paragraphs(cell: Cell) -> None:
    body = unpack(BUILT_IN.read_bytes())[BODY].replace("现将{{ 时段 }}".encode(), "现将{{ 时段 }".encode())
    assert "“现将{{ 时段 }全区" in upload(cell, a_template(parts={BODY: body})).get_json()["detail"]


def test_a_finished_bulletin_is_not_taken_for_a_template(cell: Cell) -> None:
    assert "没有任何字段" in upload(cell, fetch(cell, SCORED).data).get_json()["detail"]


def test_the_gateway_loads_no_library_for_word() -> None:
    script = "import sys, gateway.app; sys.exit('docx' in sys.modules)"
    subprocess.run([sys.executable, "-c", script], check=True, cwd=BUILT_IN.parents[2])
