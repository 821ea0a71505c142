"""Why reference data is refused, in words for people. Pure.

A refusal has its subject in the field `item`, the reason in `why`, and the row of a file, if known, in `row`.
"""

import re
from collections.abc import Mapping

from contracts.text import Text

# Each text follows the name of its subject.
REASONS = {
    # Places
    "defined_twice": Text("is defined twice", "出现了两次，请只保留一处"),
    "no_code": Text("is no code", "不能用作编码；编码由字母、数字和连字符组成，最多32位，如 c01-g01"),
    "ends_first": Text("ends before it begins", "结束日期须晚于开始日期"),
    "district_with_parent": Text("is a district and has nothing above it", "是区，不能填上级编码"),
    "second_district": Text(
        "would be a second district; correct the district's code where it is named",
        "是另一个区，而一套系统只服务一个区；请删去这一行，要改本区代码请到“本区信息”",
    ),
    "district_unnamed": Text(
        "needs the district above it, which has no name yet",
        "还不能加入：请先在“本区信息”填写区名和行政区划代码",
    ),
    "parent_missing": Text("needs a {tier} above it", "上级编码须是已有的{tier}，请核对"),
    "outlives_parent": Text(
        "exists when what is above it does not", "比上级开始得早或结束得晚，请核对两者的起止日期"
    ),
    "unfit_successor": Text(
        "has a successor that cannot take its place", "接替编码须是已有的同级地点，并且要填结束日期"
    ),
    "late_successor": Text(
        "has a successor that does not exist when it ends", "接替它的地点在结束日期那天还不存在，请核对日期"
    ),
    "tier_missing": Text(
        "names {code}, which is not on record, and a new place needs its tier",
        "还没有编码为 {code} 的地点；要新增，请填写层级，如“网格”",
    ),
    "community_missing": Text("names no community", "没有填写社区，请填上这个网格所属的社区，如“东风社区”"),
    "moved_or_namesake": Text(
        "puts {name} under {street}, but it lies in {other}; move it on its own page first, "
        "or list both if they are two",
        "“{name}”现在属于{other}，这里却写在{street}；如是划转，请先在基础数据页改它的所属街道（镇）；"
        "如是同名的两个，请把两个都列上",
    ),
    "street_needed": Text(
        "names {name}, which {streets} each have; add a column 镇（街道）",
        "{streets}都有“{name}”，请加一列“镇（街道）”写明是哪一个",
    ),
    "other_districts": Text(
        "lists {names}, but not {district}; keep only this district's rows",
        "列的是{names}，其中没有{district}；请只保留本区的行",
    ),
    "several_named": Text(
        "names {name}, which several places are called; rename one of them first",
        "已有几个地点都叫“{name}”，请先在基础数据页给其中一个改名",
    ),
    "digits_lost": Text(
        "has {name}, a number without its last digits; write a name such as 第一网格",
        "“{name}”是丢失了末几位的数字；请填写名称，如“第一网格”",
    ),
    "character_lost": Text(
        "has a question mark in {name}, where a rare character was lost; type it again and save as .xlsx",
        "“{name}”中有生僻字在保存时变成了问号；请重新输入，并保存为 .xlsx 文件",
    ),
    "formula_failed": Text(
        "has {name}, a formula without a result; type the name",
        "“{name}”是没有得出结果的公式，请直接填写名称",
    ),
    "number_taken": Text(
        "has the number {number}, which belongs to {other}; correct the number, or rename that one first",
        "的编号 {number} 已属于“{other}”；请改正编号，如果是同一个，请先在基础数据页给它改名",
    ),
    "unfit_number": Text(
        "has {number} as its number; write up to 32 letters, digits and hyphens, in a cell formatted as text",
        "的编号“{number}”不能用；编号最多32位，由字母、数字和连字符组成，表格里请把这一列设为文本",
    ),
    "two_numbers": Text(
        "gives {name} the number {number}, but an earlier row {other}; correct one of them",
        "“{name}”的编号在这里是 {number}，在前面却是 {other}；请改成同一个编号",
    ),
    "name_taken": Text("exists already; choose another name", "已经有了，请换一个名称"),
    "has_buildings": Text(
        "has buildings; close it with a successor, or plan a reorganisation",
        "里面有楼栋，不能删除；请停用网格并选择接替的网格，或办理区划调整",
    ),
    "has_residents": Text(
        "has residents or property on record; the community corrects their homes first",
        "还登记着居民或房屋产权，不能删除；请社区先在这些居民的页面更正住址",
    ),
    "has_communities": Text(
        "has communities; move them to another street or to the district first",
        "下面还有社区（村），不能删除；请先把它们改到别的街道（镇），或改为区直管",
    ),
    # Categories
    "no_code_left": Text("needs a code, and all 99 are in use", "这一级已有99个类别，请放到另一个大类下"),
    "task_missing": Text(
        "needs kind, department, urgency and limit", "类型、责任部门、紧急程度和时限都要填写"
    ),
    "unfit_first_level": Text(
        "is of the first level, which has only a code and a name",
        "没有上级的是大类，只填编码和名称；如果是小类，请填上级编码",
    ),
    "first_level_missing": Text(
        "does not stand below a group that exists", "上级须是已有的大类或中类，请先添加上级，或改正上级编码"
    ),
    "parent_has_task": Text(
        "stands below {parent}, which has a department and a limit; choose a group instead",
        "上级“{parent}”有责任部门和时限，下面不能再分类别；请另选一个大类或中类",
    ),
    "fourth_level": Text(
        "would be on a fourth level; move it up", "已是第四级，类别最多分三级；请把它放到大类或中类下"
    ),
    "unfit_category_code": Text(
        "needs a code of up to 32 letters, digits and hyphens", "编码只能用字母、数字和连字符，最多32位"
    ),
    "unknown_standard": Text(
        "resembles a standard category that does not exist; choose one from the list, or none",
        "参照的标准类别不存在，请从列表中选择，或不选",
    ),
    "purpose_lost": Text(
        "({name}) must stay until another category is there for {purpose}; "
        "choose that purpose for another category first",
        "“{name}”不能停用或去掉用途，否则没有类别负责{purpose_zh}；请先打开接手的类别，在“专门用途”里勾选",
    ),
    "purpose_redefined": Text(
        "({name}) would get another meaning, and no category would be there for {purpose}; "
        "choose that purpose for another category first, or say that it is only renamed",
        "“{name}”改作他用后，没有类别负责{purpose_zh}；请先在接手类别的“专门用途”里勾选。"
        "如果只是改名，请选“只是改名”，或在文件的“改作他用”一列填“否”",
    ),
    "purpose_twice": Text(
        "and {other} would both be there for {purpose}; choose one of them",
        "和“{other}”都选了“{purpose_zh}”，这个用途只能给一个类别；请去掉其中一个",
    ),
    "unfit_purpose": Text(
        "is there for {purpose}; choose the procedure “{procedure}”, or give the purpose to another category",
        "用于{purpose_zh}，办理程序须选“{procedure_zh}”；或者先把这个用途交给别的类别",
    ),
    "purpose_not_urgent": Text(
        "is there for {purpose}; make it urgent, or give the purpose to an urgent category",
        "用于{purpose_zh}，紧急程度须选“紧急”；或者先把这个用途交给别的紧急类别",
    ),
    "unfit_flag": Text(
        "has the property “{flag}”; take that away, or choose the procedure “{procedure}”",
        "选了“{flag_zh}”，这只适用于办理程序为“{procedure_zh}”的类别；请去掉它，或改选办理程序",
    ),
    "procedure_too_open": Text(
        "is no ordinary matter by its kind or urgency; change those, or choose the procedure “{procedure}”",
        "按类型或紧急程度不属于一般事项；请把办理程序改为“{procedure_zh}”，或改选类型和紧急程度",
    ),
    "complaint_led_locally": Text(
        "is for complaints about staff, which no community or street office may lead; choose a bureau",
        "用于投诉工作人员，不能由社区或街道主办；请选一个区直部门",
    ),
    "unknown_department": Text(
        "names a department that does not exist",
        "责任部门不存在，请照部门列表填写名称或编码，或先添加这个部门",
    ),
    "category_unnamed": Text("has no name for its category", "没有填写类别名称，请补上，或删去这一行"),
    "group_unnamed": Text("names no group for its category", "没有填写所属的大类，请补上"),
    "unfit_category_number": Text(
        "has the number {number}; use up to 32 letters, digits and hyphens, or leave it empty",
        "编号“{number}”不能用；编号由字母、数字和连字符组成，最多32位，没有编号可以不填",
    ),
    "not_in_sheet": Text("is no category of this sheet; choose another", "不是这张表里的类别，请另选一个"),
    "no_limit": Text("has a limit that is none", "时限请写成“2小时”“4个工作小时”“3个工作日”或“30天”"),
    # Departments
    "no_department_code": Text(
        "is no code of a department: three to eight of A to Z", "部门编码是3至8个大写字母，如 CGJ"
    ),
    "department_exists": Text("is a department already", "已经有这个部门，请换一个编码"),
    "new_department": Text(
        "is new; add it at Departments first, or with ./qiaotou department add",
        "还没有这个部门；请核对编码，或先在“部门管理”里添加",
    ),
    "department_named": Text("is the name of a department already", "已经有这个部门，请换一个名称"),
    "like_department": Text(
        "may be another name for {like}; use or rename that one, or confirm that this one is different",
        "可能就是已有的“{like}”；是同一个部门，请直接使用或给它改名，不是，请确认后添加",
    ),
    "like_removed_department": Text(
        "may be another name for the removed {like}; bring that back, or confirm that this one is different",
        "可能就是已撤销的“{like}”；是同一个部门，请恢复它，不是，请确认后添加",
    ),
    "department_was_removed": Text(
        "is the name of a removed department; bring that back", "这个部门已撤销，请在已撤销的部门里恢复它"
    ),
    "names_removed_department": Text(
        "names a department that was removed", "责任部门已撤销，请换一个部门，或先恢复它"
    ),
    "names_local_department": Text(
        "names a department that works in some places only; add the category to its places instead",
        "责任部门只负责部分区域，请到“部门管理”的“负责区域”里为它添加类别",
    ),
    "department_supervises": Text(
        "supervises {other}; choose another bureau for that first",
        "是{other}的主管部门，请先为对方另选主管部门",
    ),
    "unfit_supervisor": Text(
        "cannot supervise it; choose a bureau of the district", "不能作为主管部门，请选择一个区直部门"
    ),
    "unfit_remit_place": Text(
        "is no current community, grid or building; take it off the list",
        "不是现有的社区、网格或楼栋，请去掉",
    ),
    "unfit_remit_category": Text(
        "has to stay with the district's departments; take it off the list",
        "须由区直部门办理，请去掉这个类别",
    ),
    "remits_overlap": Text(
        "is already served by {other} in one of these categories; take it off that list first",
        "的同类事项已由{other}负责，请先从对方的负责区域里去掉",
    ),
    "department_needed": Text("is part of the system and stays", "是系统必需的，不能撤销；可以改名"),
    "department_has_categories": Text(
        "is responsible for {count} categories; move them to another department first",
        "还是{count}个类别的责任部门，请先把这些类别转给其他部门",
    ),
    "department_has_staff": Text(
        "still has staff ({count}); change their posts or close their accounts at Accounts first",
        "还有{count}名工作人员，请先在“账号”里改任或停用",
    ),
    "department_has_orders": Text(
        "has {count} open orders; have them completed or redirected first",
        "还有{count}张未办结的工单，请先办结，或请调度员改派",
    ),
    # Anything in a table
    "unfit_name": Text(
        "needs names of 1 to {longest} printable characters",
        "名称须为1至{longest}个字，不能含有换行等无法显示的字符",
    ),
    "ends_in_the_past": Text("cannot end before {day}", "结束日期不能早于{day}"),
    "code_missing": Text("has no code", "没有填写编码"),
    "code_twice": Text("defines {code} a second time", "编码 {code} 在前面已经出现过，请只保留一行"),
    "unreadable": Text("cannot be read: {cause}", "无法读取：{cause_zh}"),
    "no_date": Text("is not a date such as 2012-06-01", "不是日期，请写成 2012-06-01"),
    "no_number": Text("is not a whole number", "请填写整数"),
    # The calendar
    "year_unpublished": Text(
        "has no notice in the package holidays; name a file that has it",
        "还没有这一年的放假安排，请导入文件",
    ),
    "not_one_year": Text(
        "are not the days of one year, each named once",
        "一个文件只能写同一年（和上一年12月）的日期，每天只写一次",
    ),
    "notice_without_year": Text("names no year; paste it with its title", "没有找到年份，请连同标题一起粘贴"),
    "notice_unclear": Text(
        "has days that do not add up, at “{words}”", "“{words}”这里的日期读不懂或天数对不上，请对照原文核对"
    ),
    "notice_is_pdf": Text("is a PDF; open it, and paste its text", "不能读取 PDF，请复制其中的文字再粘贴"),
    "weekday_worked": Text(
        "makes no difference: it is a working day anyway", "本来就是工作日；“上班”只填调休的周六、周日"
    ),
    # Outlines
    "too_large": Text("is larger than {most_mb} MB", "超过{most_mb} MB，请按社区分成几个文件"),
    "too_deep": Text("is nested too deeply", "嵌套层数太多，请只保留编码和名称两项属性，重新导出"),
    "no_geojson": Text(
        "is no GeoJSON with polygons: {cause}", "不是 GeoJSON，请在地图软件里把面图层导出为 GeoJSON"
    ),
    "no_kml": Text("is no KML that can be read", "KML 内容有误，请在地图软件里重新导出"),
    "no_map_file": Text(
        "is no zipped shapefile, KML, KMZ or GeoJSON",
        "不是边界文件；请选择 Shapefile 的 zip 压缩包、KML、KMZ 或 GeoJSON。rar、7z 请解压后重新压缩成 zip",
    ),
    "no_zip": Text(
        "is a zip that is damaged, has a password or an unusual compression",
        "压缩包已损坏、设有密码或压缩方式特殊，请解压后重新压缩成不带密码的 zip",
    ),
    "too_large_unpacked": Text(
        "is larger than {most_mb} MB when unpacked",
        "解压后超过{most_mb} MB，请只保留社区和网格图层，或分批导入",
    ),
    "too_many_files": Text(
        "holds more than {most} files", "压缩包里超过{most}个文件，请只保留社区和网格图层"
    ),
    "too_many_features": Text("has more than {most} features", "超过{most}个图形，请只保留社区和网格图层"),
    "too_intricate": Text(
        "takes too much time or memory to read", "图形过于复杂，无法读完；请在地图软件里简化，或分批导入"
    ),
    "part_missing": Text(
        "is a part of a shapefile; zip it with its .dbf, .shx and .prj",
        "缺少配套文件，请把同名的 .shp、.dbf、.shx 和 .prj 一起压缩成 zip",
    ),
    "damaged_layer": Text(
        "is damaged, or does not belong to its .dbf", "图层已损坏，或与同名的 .dbf 不配套，请重新导出"
    ),
    "no_features": Text(
        "has no features with an area", "没有面状图形，请导出社区或网格的面图层（Shapefile、KML 或 GeoJSON）"
    ),
    "unnamed": Text(
        "has no property `code` or `name` that says whose outline it is",
        "没有注明是哪个社区或网格，请加上“社区名称”或“网格名称”属性",
    ),
    "not_outlined": Text(
        "is no community or grid on record", "不是已登记的社区或网格，请核对名称，或先导入这个地点"
    ),
    "several_places": Text(
        "is the name of several places; name its street or community too",
        "有几个地点都叫这个名称，请加上“街道名称”或“社区名称”属性",
    ),
    "no_area": Text("has an outline without an area", "边界没有围成一块面，请导出面图层，而不是点或线"),
    # Positions
    "half_position": Text("needs both longitude and latitude, or neither", "经度和纬度请都填写，或都留空"),
    "old_datum": Text(
        "is in Beijing 1954 or Xi'an 1980; have it converted to CGCS2000",
        "用的是北京54或西安80坐标系，请让测绘单位转换为2000国家大地坐标系（CGCS2000）",
    ),
    "unknown_system": Text(
        "has a position in an unknown system: {at}. Have it converted to CGCS2000",
        "坐标 {at} 可能是地方独立坐标系，请让测绘单位转换为2000国家大地坐标系（CGCS2000）",
    ),
    "meridian_missing": Text(
        "is in metres and does not name its zone; add the .prj or state the central meridian",
        "坐标以米为单位，但没有注明投影带；请附上 .prj 文件，或在“导入边界”里选择本区所在的位置",
    ),
    "zone_missing": Text(
        "has a position in metres without its zone: {at}. Import outlines first, or add its number",
        "坐标 {at} 没有带号，无法确定位置；请先导入本区的边界，或改用经纬度、含带号的坐标",
    ),
    "outside_china": Text(
        "has a position outside China: {at}", "坐标 {at} 不在中国境内，请核对；经纬度应形如 116.3912, 39.9075"
    ),
    "far_from_district": Text(
        "lies {km} km from the district's other places", "距本区已有的地点约{km}公里，请核对坐标和坐标系"
    ),
    "far_from_the_rest": Text(
        "lies {km} km from the rest of the file", "距文件中的其他地点约{km}公里，请核对坐标"
    ),
}
_TIERS = {
    "district": "区",
    "street": "街道（镇）",
    "community": "社区",
    "grid": "网格",
    "building": "楼栋",
    "doorway": "单元",
}
_SUBJECTS = (
    (re.compile(r"^row (\d+)$"), r"第\1行"),
    (re.compile(r"(?:^| )feature (\d+)$"), r"第\1个图形"),
    (re.compile(r"^the (file|table)$"), "文件"),
)


def format_in_chinese(fields: Mapping[str, object]) -> str:
    """Return a refusal's detail text, as in `第3行：没有填写编码`; empty if it has no reason."""
    reason = REASONS.get(str(fields.get("why")))
    if reason is None:
        return ""
    subject = str(fields.get("item"))
    for pattern, chinese in _SUBJECTS:
        subject = pattern.sub(chinese, subject)
    if "row" in fields:
        subject = f"第{fields['row']}行（{subject}）"
    return f"{subject}：{reason.zh.format_map({**fields, 'tier': _TIERS.get(str(fields.get('tier')))})}"
