"""The reasons that the product itself logs for a disclosure or a correction. Pure.

They are stored as one text in both languages. Whatever a person has typed is shown as it is.
"""

import re

from msgspec import UNSET, UnsetType

from contracts.vocabulary import Name

WATCH_ALARM = "邻里守望警报 alarm of a neighbour watch"
HOUSEHOLD_OPENED = "查看住户情况 opening the page of the household"
BUILDING_OPENED = "查看楼栋情况 opening the page of the building"
_CASE_NUMBER = re.compile(r"\d{8}-\d{6}")
_STOCK = (
    "在窗口发放 handed out at the window",
    "选举委员会成员设置密码 a password for a member of an election committee",
    "致电紧急联系人 a call to the emergency contact",
    "电话联系 a call",
    "走访和关怀 visits and care",
    "志愿服务记录证明 certificate",
    WATCH_ALARM,
    HOUSEHOLD_OPENED,
    BUILDING_OPENED,
    "查看选民资格决定 reading the rulings on a roll",
    "社区服务 community services",
    "入住当天搬家 moved on the day of arrival",
    "查找居民 looking up a resident",
    "查找选民 looking up an elector",
    "选举中记录或公布姓名 naming somebody in an election",
    "选举中核对近亲属回避 checking for close relatives in an election",
    "投票签到名册 the signing list of a ballot box",
    "受托代为投票 voting as a proxy",
    "居民变动 an update to the register",
    "变更户主 a new head of household",
    "撤销误确认的变动 a mistaken update was undone",
    "撤销导入 an import was undone",
    "名单：走访关怀 a list for visits and care",
    "名单：填报部门表格 a list for a bureau's form",
    "名单：应急联络 a list for an emergency",
    "名单：核对登记信息 a list for checking the register",
    "统计：范围内不足五人 a count among fewer than five people",
)


def split_stock_reason(reason: str) -> Name | UnsetType:
    """Split one of the product's own reasons into Chinese and English; UNSET for any other reason."""
    if reason not in _STOCK:
        return UNSET
    chinese, english = reason.split(" ", 1)
    return Name(zh=chinese, en=english)


def names_case(reason: str) -> bool:
    """Return whether a reason ties its person to a case, which may be a private one."""
    return reason == WATCH_ALARM or bool(_CASE_NUMBER.search(reason))
