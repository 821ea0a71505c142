"""A grid's ledger as a predecessor leaves it."""

import io

from openpyxl import Workbook

HEADINGS = {"name": "住户", "home": "楼-单元-号", "birthday": "生于", "phone": "联络", "remark": "情况"}


def untidy_ledger(building: int = 93) -> bytes:
    """Return a workbook with a cover and two sheets. Its people are minors, whom no roll counts."""
    top = [["第三网格基本台账"], ["填表人：老赵"], [], ["序", *HEADINGS.values(), "入住时间", "是否低保"]]
    sheets = {
        "说明": [["交接说明"], ["钥匙在值班室"]],
        "东院": [
            *top,
            [1, "司马春", f"{building}-2-501", "2015.3.2", "12087650011", "父亲已故", "前年", "是"],
            [2, "司马夏", f"{building}-2-502", "2016年4月5日", "120 8765 0012"],
            [3, "空置", f"{building}-2-601"],
            ["合计"],
        ],
        "西院": [*top, [1, "司马秋", f"{building + 1}-1-101", "20170607", "12087650013"]],
    }
    book, file = Workbook(write_only=True), io.BytesIO()
    for name, rows in sheets.items():
        sheet = book.create_sheet(name)
        for row in rows:
            sheet.append(row)
    book.save(file)
    return file.getvalue()
