"""Invented spreadsheets of other systems: the city's 12345 tickets, and a previous system's cases."""

import io
from collections.abc import Iterable, Iterator, Sequence
from datetime import date, datetime, timedelta
from random import Random

from xlsxwriter import Workbook

TICKET_HEADINGS = ("序号", "工单编号", "来电时间", "来电人", "联系电话", "事发地址", "诉求内容", "办理期限")
HISTORY_HEADINGS = (
    "案件编号",
    "上报时间",
    "详细地址",
    "问题描述",
    "问题类别",
    "承办单位",
    "处理结果",
    "结案时间",
)
_MATTERS = (
    ("路灯连续几晚不亮，老人出门看不清路", "道路照明", "市政管理所", "已更换灯具，恢复照明"),
    ("垃圾桶满了没人清运，气味很大", "环境卫生", "环卫中心", "已清运，并增加了清运次数"),
    ("人行道地砖松动，下雨天一踩一脚水", "道路设施", "市政管理所", "已重新铺设地砖"),
    ("商铺的音响开到半夜，影响孩子休息", "噪声扰民", "综合执法队", "已上门劝导，商户调低了音量"),
    ("树枝挡住了窗户，屋里白天也要开灯", "园林绿化", "园林队", "已修剪树枝"),
    ("私家车长期占着通道，进出很不方便", "停车秩序", "交警中队", "已联系车主挪车，补划了标线"),
)
_SPOTS = ("门口", "东侧", "西侧", "后面的小路上", "对面的公交站旁", "南边的小广场上", "拐角处")
_WISHES = (
    "希望尽快处理",
    "请派人来看看",
    "此前向物业反映过，没有解决",
    "要求办好后给个答复",
    "周围住户意见很大",
)
_STREETS = ("河滨", "青松", "朝阳", "新华", "柳荫", "石桥", "丰收", "育才")


def make_tickets(count: int, addresses: Sequence[str], *, prefix: str, day: date) -> list[list[object]]:
    """Return a heading and the rows of tickets, which are at `addresses` in turn."""
    random, morning = Random(count), datetime.fromisoformat(f"{day}T08:00")
    rows: list[list[object]] = [list(TICKET_HEADINGS)]
    for index in range(count):
        text = f"市民反映：{random.choice(_SPOTS)}{random.choice(_MATTERS)[0]}，{random.choice(_WISHES)}。"
        called, due = morning + timedelta(minutes=7 * index), morning + timedelta(days=5, hours=9)
        name, phone = f"{'赵钱孙李周吴'[index % 6]}女士", f"1207{index:07}"
        address = addresses[index % len(addresses)]
        rows.append([index + 1, f"{prefix}{index + 1:04}", called, name, phone, address, text, due])
    return rows


def make_history(count: int) -> Iterator[Sequence[object]]:
    """Yield a heading and the rows of closed cases from five years."""
    random = Random(count)
    yield HISTORY_HEADINGS
    for index in range(count):
        matter, category, department, result = random.choice(_MATTERS)
        day = date(2020, 1, 1) + timedelta(days=random.randrange(5 * 365))
        address = f"{random.choice(_STREETS)}路{random.randrange(1, 300)}号"
        spot, days, wish = random.choice(_SPOTS), random.randrange(2, 30), random.choice(_WISHES)
        text = f"{address}{spot}{matter}，已有{days}天，{wish}。"
        closed = day + timedelta(days=random.randrange(1, 15))
        yield f"LS{index + 1:07}", day, address, text, category, department, result, closed


def make_workbook(rows: Iterable[Sequence[object]]) -> bytes:
    """Return rows as an .xlsx file."""
    file = io.BytesIO()
    with Workbook(file, {"in_memory": True, "default_date_format": "yyyy-mm-dd hh:mm:ss"}) as book:
        sheet = book.add_worksheet()
        for number, row in enumerate(rows):
            sheet.write_row(number, 0, row)
    return file.getvalue()
