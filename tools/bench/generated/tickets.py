"""Invented spreadsheets of the city's 12345 tickets."""

import io
from collections.abc import Iterable, Sequence
from datetime import date, datetime, timedelta
from random import Random

from xlsxwriter import Workbook

TICKET_HEADINGS = ("序号", "工单编号", "来电时间", "来电人", "联系电话", "事发地址", "诉求内容", "办理期限")
_MATTERS = (
    "路灯连续几晚不亮，老人出门看不清路",
    "垃圾桶满了没人清运，气味很大",
    "人行道地砖松动，下雨天一踩一脚水",
    "商铺的音响开到半夜，影响孩子休息",
    "树枝挡住了窗户，屋里白天也要开灯",
    "私家车长期占着通道，进出很不方便",
)
_SPOTS = ("门口", "东侧", "西侧", "后面的小路上", "对面的公交站旁", "南边的小广场上", "拐角处")
_WISHES = (
    "希望尽快处理",
    "请派人来看看",
    "此前向物业反映过，没有解决",
    "要求办好后给个答复",
    "周围住户意见很大",
)


def make_tickets(count: int, addresses: Sequence[str], *, prefix: str, day: date) -> list[list[object]]:
    """Return a sheet of the city hotline's tickets, headings first; they use `addresses` in turn."""
    random, morning = Random(count), datetime.fromisoformat(f"{day}T08:00")
    rows: list[list[object]] = [list(TICKET_HEADINGS)]
    for index in range(count):
        text = f"市民反映：{random.choice(_SPOTS)}{random.choice(_MATTERS)}，{random.choice(_WISHES)}。"
        called, due = morning + timedelta(minutes=7 * index), morning + timedelta(days=5, hours=9)
        name, phone = f"{'赵钱孙李周吴'[index % 6]}女士", f"1207{index:07}"
        address = addresses[index % len(addresses)]
        rows.append([index + 1, f"{prefix}{index + 1:04}", called, name, phone, address, text, due])
    return rows


def make_workbook(rows: Iterable[Sequence[object]]) -> bytes:
    """Return rows as an .xlsx file."""
    file = io.BytesIO()
    with Workbook(file, {"in_memory": True, "default_date_format": "yyyy-mm-dd hh:mm:ss"}) as book:
        sheet = book.add_worksheet()
        for number, row in enumerate(rows):
            sheet.write_row(number, 0, row)
    return file.getvalue()
