"""The template workbook for a list of staff: an empty table, and a sheet that explains its columns."""

from chassis.data.engine import Database
from chassis.principal import Principal
from contracts.registry.queries.staffing import GetStaffSample
from contracts.registry.views.imports import ImportSample
from services.registry.accounts.staffing.posts import RECOMMENDED
from services.registry.accounts.staffing.rows import LAYOUT
from services.registry.residents.imports.sample import build_workbook

# How to fill in each column, in Chinese and English, and two examples.
_COLUMNS = {
    "name": (
        "必填。一人有几个岗位，可以写几行。",
        "Required. Somebody with several posts may have several rows.",
        *("张三", "李四"),
    ),
    "post": (f"必填：{RECOMMENDED}。", f"Required: {RECOMMENDED}.", "网格员", "部门经办人"),
    "community": (
        "网格员、服务中心工作人员和居委会填写社区名称。",
        "For grid workers, clerks and the residents' committee.",
        *("东风社区", ""),
    ),
    "grid": (
        "网格员填写；几个网格用顿号隔开。",
        "For grid workers; several with 、 between.",
        "第一网格",
        "",
    ),
    "department": ("部门经办人填写部门名称。", "For the officers of a department.", "", "城市管理局"),
    "phone": (
        "可以不填。只用来分清同名的人，不会保存。",
        "Optional. It only tells namesakes apart, and is not stored.",
        *("", ""),
    ),
    "login": ("可以不填，不填则用姓名的拼音。", "Optional; otherwise the pinyin of the name.", "", "li.si"),
    "email": (
        "可以不填。配有邮件服务器时，邀请发到这个邮箱。",
        "Optional. The invitation goes there if there is a mail server.",
        *("", "lisi@example.cn"),
    ),
}


def get_staff_sample(_database: Database, _principal: Principal, _query: GetStaffSample) -> ImportSample:
    """Return the template workbook (.xlsx)."""
    explained = [(LAYOUT.get_heading(column), *words) for column, words in _COLUMNS.items()]
    return ImportSample(content=build_workbook("工作人员", explained))
