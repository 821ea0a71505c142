"""What people call the traits of a category, in refusals and in tables. Pure."""

from collections.abc import Mapping

from contracts.categories import Flag, Purpose
from contracts.procedures import Procedure
from contracts.text import Text

PROCEDURE_NAMES: Mapping[Procedure, Text] = {
    Procedure.REPAIR: Text("ordinary matter", "一般事项"),
    Procedure.DISPUTE: Text("dispute", "矛盾纠纷"),
    Procedure.APPLICATION: Text("application", "申请办事"),
    Procedure.PETITION: Text("petition", "信访"),
    Procedure.COMPLAINT: Text("complaint about staff", "投诉工作人员"),
}
PURPOSE_NAMES: Mapping[Purpose, Text] = {
    Purpose.GAS_LEAK: Text("gas leaks", "燃气泄漏救援"),
    Purpose.LIFT_RESCUE: Text("people trapped in lifts", "电梯困人救援"),
    Purpose.FIRE: Text("fires and explosions", "火灾爆炸救援"),
    Purpose.DISASTER: Text("floods and collapses", "洪涝坍塌救援"),
    Purpose.VIOLENCE: Text("violence and missing people", "暴力轻生走失处置"),
    Purpose.RESCUE: Text("other rescues", "其他紧急救援"),
    Purpose.WATCH_ALARM: Text("alarms of neighbour watches", "守望未见平安"),
    Purpose.STAFF_COMPLAINT: Text("complaints about staff", "投诉工作人员"),
    Purpose.GENERAL_ENQUIRY: Text("enquiries at the window", "窗口咨询"),
    Purpose.ERRAND: Text("errands", "民事代办"),
    Purpose.HOUSEHOLD_SERVICE: Text("complaints about household services", "家政服务投诉"),
    Purpose.NEIGHBOUR_DISPUTE: Text("disputes between neighbours", "邻里纠纷"),
}
FLAG_NAMES: Mapping[Flag, Text] = {
    Flag.WRITTEN: Text("answered in writing", "书面答复"),
    Flag.PUBLISHABLE: Text("may be put on the public list", "可选入公开列表"),
    Flag.OUTAGE: Text("may be announced as an incident", "可合并为突发事件"),
    Flag.CATALOGUE: Text("stands in the catalogue", "列入办事指南"),
    Flag.ENQUIRY: Text("only asks a question", "只是咨询"),
    Flag.BACKLOG: Text("long-standing petition", "信访积案"),
    Flag.ABOUT_PROPERTY_COMPANY: Text("is about property companies", "反映物业公司"),
    Flag.GROUPED_BY_NAME: Text("recurs only at a named place", "按地点名称归并"),
    Flag.PERSONAL: Text("is kept from grid workers", "网格员不可见"),
    Flag.COUNTED_AS_DISPUTE: Text("counted as a dispute", "按纠纷统计"),
    Flag.COUNTED_AS_PETITION: Text("counted as a petition", "按信访统计"),
}
