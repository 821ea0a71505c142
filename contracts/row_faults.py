"""User-facing messages for the faults in an imported file's rows. Pure."""

from collections.abc import Mapping

from contracts.text import Text

# As the columns are usually headed; of those that both kinds of files have, `since` is the day it begins.
COLUMNS = {
    "address": Text("registered address", "户籍地址"),
    "area_m2": Text("area", "建筑面积"),
    "birthday": Text("date of birth", "出生日期"),
    "building": Text("building", "楼"),
    "code": Text("code of the unit", "房屋编码"),
    "community": Text("community", "社区"),
    "date": Text("date", "日期"),
    "died_on": Text("date of death", "死亡日期"),
    "doorway": Text("doorway", "单元"),
    "estate": Text("estate", "小区"),
    "fictional": Text("fictional", "虚构"),
    "flat": Text("flat", "门牌"),
    "floor": Text("floor", "楼层"),
    "grid": Text("grid", "网格"),
    "home": Text("address", "住址"),
    "household": Text("household code", "户编码"),
    "id_kind": Text("kind of document", "证件类型"),
    "id_number": Text("identity number", "身份证号"),
    "kind": Text("kind", "类型"),
    "latitude_deg": Text("latitude", "纬度"),
    "longitude_deg": Text("longitude", "经度"),
    "name": Text("name", "姓名"),
    "owner_id_kind": Text("kind of the owner's document", "产权人证件类型"),
    "owner_id_number": Text("owner's identity number", "产权人身份证号"),
    "owner_name": Text("owner", "产权人"),
    "owner_organisation": Text("owning organisation", "产权单位"),
    "phone": Text("phone", "电话"),
    "photos": Text("photos before and after", "需前后照片"),
    "place": Text("code of the place", "位置编码"),
    "relation": Text("relation to the head", "与户主关系"),
    "remark": Text("remark", "备注"),
    "status": Text("status", "人员状态"),
    "row": Text("the whole row", "整行"),
    "since": Text("date it begins", "开始日期"),
    "procedure": Text("procedure", "办理程序"),
    "purposes": Text("purposes", "专门用途"),
    "flags": Text("properties", "属性"),
    "resembles": Text("standard category", "参照的标准类别"),
    "street": Text("street or town", "街道（镇）"),
    "street_leads": Text("led by the street office", "属地街道主办"),
    "new_meaning": Text("new meaning", "改作他用"),
    "small": Text("settled on the spot", "可当场办结"),
    "tier": Text("tier", "层级"),
    "urgency": Text("urgency", "紧急程度"),
    "use": Text("use", "用途"),
    "valid_from": Text("first day", "开始日期"),
    "valid_to": Text("end", "结束日期"),
    "works": Text("working day", "是否上班"),
    # Facts of a person
    "sex": Text("sex", "性别"),
    "hukou": Text("household registration", "户籍类型"),
    "tenure": Text("owner or tenant", "居住类型"),
    "lives_alone": Text("lives alone", "独居"),
    "has_disability": Text("has a disability", "残疾"),
    "limited_mobility": Text("limited mobility", "行动不便"),
    "needs_power": Text("depends on powered medical equipment", "依赖用电医疗设备"),
    "on_allowance": Text("receives a subsistence allowance", "低保或特困"),
    "child_without_carer": Text("child without a carer", "无人照护儿童"),
    "emergency_name": Text("emergency contact", "紧急联系人"),
    "emergency_phone": Text("emergency number", "紧急联系电话"),
    "disability_grade": Text("grade of disability", "残疾等级"),
    "destitute": Text("destitute", "特困"),
    "categories": Text("categories", "人员类别"),
}
REASONS = {
    "another_head": Text(
        "would make this person a relative of another family's head; put their own head's row right first, "
        "or write “other” if the families share the home",
        "这一户的户主另有其人，照此导入会登记成别人的亲属；请先改正自家户主的那一行，确是两家同住的，请改写为“其他”",
    ),
    "another_name": Text(
        "differs from the name of somebody at home with the same birthday, whom the file does not name; "
        "if it is the same person, correct the name on their page first, and if not, add a row for the other",
        "与本户同一天出生的登记人姓名不同，而文件中没有那个人；如是同一人，请先更正登记的姓名，如不是，请在文件中补上那个人",
    ),
    "before_birth": Text("is before the date of birth", "早于出生日期"),
    "before_leaving": Text("is before this person moved out", "早于上次迁出的日期"),
    "character_lost": Text(
        "has a question mark where a rare character was lost; type it again, and save the file as .xlsx",
        "有生僻字在保存时变成了问号；请重新输入，并保存为 .xlsx 文件",
    ),
    "check_digit": Text(
        "has a mistyped digit; please compare it with the card", "有一位输错了，请对照证件核对"
    ),
    "columns_differ": Text(
        "stands in several columns with different contents; keep the right one",
        "有几列都是这一项，内容却不同，请只保留正确的",
    ),
    "day_missing": Text("has no day; write it as 1965-03-02", "缺少日，请写成 1965-03-02"),
    "day_or_month": Text(
        "could mean two days; write it as 1965-03-02", "分不清哪个是月、哪个是日，请写成 1965-03-02"
    ),
    "demo_id_number": Text("begins with 99 and belongs to nobody", "以99开头，不是真实号码"),
    "differs_from_id_number": Text("is not the one in the identity number", "与身份证号中的出生日期不同"),
    "fact_left_out": Text(
        "has something that is unclear or that the register does not keep; the row counts without it",
        "有无法识别或不属于登记范围的内容；这部分不登记，其余内容不受影响",
    ),
    "formula_failed": Text(
        "has a formula without a result; type the value", "公式没有得出结果，请直接填写内容"
    ),
    "has_died": Text("belongs to somebody who has died, as far as is on record", "登记的本人已去世，请核对"),
    "hidden_row": Text(
        "is hidden or filtered out; show it if it is to be imported, or else delete it",
        "被隐藏或筛选掉了；需要导入的请取消隐藏和筛选，不需要的请删除",
    ),
    "household_has_head": Text(
        "this household has a head already, on record or in a row above; look up the address to see who. "
        "If they have left, enter that first; if two families share the home, write “other” for "
        "all of this one",
        "这一户已经有户主；请按住址查找，或看前面的行，核对是谁。原户主已搬走的，请先登记迁出；"
        "两家同住的，请把这一家每个人的关系都改为“其他”",
    ),
    "length": Text("is too long or has signs that cannot be printed", "太长，或含有无法显示的字符"),
    "no_such_birthday": Text("contains a date that does not exist", "其中的出生日期不存在"),
    "not_a_code": Text("is not a code; copy it from the list of units", "不是编码，请从房屋清单中复制"),
    "not_a_date": Text("is not a date; write it as 1965-03-02", "不是日期，请写成 1965-03-02"),
    "not_a_document": Text(
        "is not known; write 身份证, 护照, 港澳居民来往内地通行证 or 台湾居民来往大陆通行证",
        "不认识这种证件，请填写身份证、护照、港澳居民来往内地通行证或台湾居民来往大陆通行证",
    ),
    "not_a_hong_kong_macao_permit": Text(
        "must be H or M and eight digits for a Hong Kong or Macao permit",
        "港澳居民来往内地通行证的号码应为H或M加8位数字",
    ),
    "not_a_passport": Text(
        "must have 5 to 14 letters and digits for a passport", "护照号码应为5至14位字母和数字"
    ),
    "not_a_taiwan_permit": Text(
        "must have eight digits for a Taiwan permit", "台湾居民来往大陆通行证的号码应为8位数字"
    ),
    "not_a_phone": Text(
        "is not a phone number; a landline needs its area code", "不是电话号码；固定电话请加区号"
    ),
    "not_after_the_owners_before": Text(
        "must be after the day on which the present owners acquired it", "必须晚于现产权人的取得日期"
    ),
    "not_an_area": Text("is not an area such as 68.25", "不是面积，请写成 68.25"),
    "not_degrees": Text("is not a number of degrees such as 113.5812", "不是度数，请写成 113.5812"),
    "not_an_id_number": Text(
        "needs 18 characters; for a passport or a permit, give the kind of document",
        "应为18位；护照、通行证请注明证件类型",
    ),
    "not_one_of_these": Text("is not a word that is known here", "不认识这个写法，请换成常用的说法"),
    "gone": Text(
        "says that this person has died or moved away, so the row is not imported; "
        "if they are still on record, enter the death or the move on their page",
        "写明此人已去世或迁出，这一行不导入；如果此人仍登记在册，请到其页面登记去世或迁出",
    ),
    "owner_died": Text(
        "says that the owner has died; give the heir or the present owner",
        "写明产权人已去世，请改填继承人或现产权人",
    ),
    "may_be_gone": Text(
        "mentions a death or a move; if this person is still here, confirm the row or reword the cell",
        "提到去世或迁出；如果本人仍在，请确认这一行，或改写这一格",
    ),
    "own_phone_needed": Text(
        "seems to be somebody else's; give this person's identity number or birthday",
        "像是别人的号码，请填写本人的身份证号或出生日期",
    ),
    "phone_of_another": Text(
        "seems to belong to somebody else, who could sign in and vote with it; the row counts without it",
        "像是别人的号码；电话可用来登录和投票，所以不登记这个号码，其余内容不受影响",
    ),
    "phone_as_contact": Text(
        "seems to be somebody else's; it becomes the emergency number, unless a contact was entered before",
        "像是别人的号码，不作为本人电话；没有登记过紧急联系人的，记为紧急联系电话",
    ),
    "phone_left_out": Text(
        "is not just one complete number (a landline needs its area code); the row counts without it",
        "不是单独一个完整的号码（固定电话要加区号）；不登记这一格，其余内容不受影响",
    ),
    "remark_left_out": Text(
        "has words that the register does not keep; pass on to the grid worker what matters",
        "有不属于登记范围的内容，这部分不保存；要紧的请转告网格员",
    ),
    "care_left_out": Text(
        "mentions a care need that was not taken from it; if it is this person's, enter it on their page",
        "提到的关怀需求没有据此登记；如果确是本人现在的情况，请在导入后到其页面补上",
    ),
    "home_occupied": Text(
        "has other residents on record, whom this person joins; check the address and whether they have left",
        "已登记有别的居民，此人会与他们登记在同一户；请核对门牌，以及原住户是否已迁出",
    ),
    "number_left_out": Text(
        "lost its last digits in the spreadsheet; the row counts without it, so add it on the person's page",
        "末几位已在表格中丢失；先不登记号码，请以后到其页面补上",
    ),
    "day_assumed": Text(
        "has no day, so the last of the month is registered; correct it on the person's page",
        "只有年月，暂按当月最后一天登记；问清后请到其页面更正",
    ),
    "date_left_out": Text(
        "is not a complete date; a new resident counts as moving in today",
        "不是完整的日期；新登记的人按今天入住，其余内容不受影响",
    ),
    "vacancy_left_out": Text(
        "is called empty, but has residents in the file or on record; it is not marked as empty",
        "写着空置，但文件里或登记中还有人住；不标为空置，请核实",
    ),
    "relation_left_out": Text(
        "is unclear; a new resident is registered as “other”, and a relation on record stays",
        "看不出是户主的什么人；新登记的记为“其他”，已登记的关系不变",
    ),
    "not_living": Text(
        "is given, and only residents are registered; remove the row",
        "已填写，去世的人不再登记，请删去这一行",
    ),
    "number_or_phone": Text(
        "is missing, and so is the birthday; give at least one", "没有填写，出生日期也没有填写；请至少填一项"
    ),
    "not_yes_or_no": Text("is neither yes nor no", "请填“是”或“否”"),
    "numeric_cell": Text(
        "is a number, which loses its last digits; format the column as text and type it again",
        "单元格是数字格式，末几位已丢失；请把这一列设为文本格式后重新填写",
    ),
    "of_another_name": Text(
        "belongs to somebody with another name; please compare it with the card",
        "属于另一个姓名的人，请对照证件核对",
    ),
    "on_record_elsewhere": Text(
        "belongs to somebody who is registered in another household; the community can correct their home",
        "已登记在另一户的人名下；住址登记错了的，请社区在这个人的页面更正",
    ),
    "on_record_otherwise": Text("differs from what is on record", "与已登记的内容不同"),
    "out_of_range": Text("is out of range", "超出可能的范围"),
    "person_or_organisation": Text(
        "stands beside a person; a row has one owner", "已填写，产权人也已填写；一行只能写一个产权人"
    ),
    "required": Text("is missing", "没有填写"),
    "rest_of_unit": Text(
        "has another row with an error; put both right", "同一房屋的另一行有错误，请一并改正后导入"
    ),
    "rows_differ": Text("has rows that describe the unit differently", "同一房屋的几行内容不一致"),
    "several_phones": Text("has several numbers; keep one", "有几个号码，请只保留一个"),
    "several_relations": Text(
        "can mean several relations; write for example spouse or daughter-in-law",
        "有几种意思，请写明，如“妻”或“儿媳”",
    ),
    "short_year": Text("has a year of two digits; write it as 1965-03-02", "年份只有两位，请写成 1965-03-02"),
    "twice_in_the_file": Text(
        "stands in this file twice; search the rows above for it, and merge the two or correct the wrong one",
        "在文件中出现了两次；请在前面的行中查找，是同一人的合成一行，不是的改正写错的一行",
    ),
    "unknown_household": Text(
        "is not a household of your community on that day", "不是本社区的户编码，或那时还没有这一户"
    ),
    "unknown_place": Text("is not a place of your community", "不是本社区的位置编码"),
    # Doubts
    "alone_with_others": Text(
        "is stated, but others live in this home; the row counts without it, unless you confirm it",
        "这一户还有别人；未经确认不登记为独居，其余内容不受影响",
    ),
    "care_merged": Text(
        "states a care need in a cell merged over several people; it counts only for those whom you confirm",
        "关怀需求写在几个人的合并单元格里；只给确认过的人登记，其余内容不受影响",
    ),
    "misplaced_column": Text(
        "is in a column that seems to hold something else; check whether columns are swapped or have slipped",
        "这一列填的像是别的内容；请核对是不是两列对调或错位了",
    ),
    "not_a_name": Text(
        "is a number or a date; check whether the cells of this row have slipped",
        "填的是数字或日期；请核对这一行是不是错位了",
    ),
    "other_phone_left_out": Text(
        "has another number that is not registered; enter it on the person's page if it is needed",
        "另一个号码没有登记；需要的请到其页面补上",
    ),
    "phone_taken": Text(
        "is on record for another resident too; check that it is in the right row",
        "这个号码也登记在另一位居民名下；请核对有没有填错行",
    ),
    "phones_slipped": Text(
        "may be in the wrong row, since the file gives many residents another resident's phone; "
        "the row counts without it, unless you confirm it",
        "文件里多人的电话登记在别人名下，这一列可能错行了；未经确认不登记这个号码，其余内容不受影响",
    ),
    "struck_cell": Text(
        "is struck through; the row counts without it, unless you confirm it",
        "画了删除线；未经确认不登记这一格，其余内容不受影响",
    ),
    "struck_row": Text(
        "is struck through, so it is not imported; if it still counts, confirm it or remove the line",
        "画了删除线，不导入；仍然有效的，请确认这一行，或去掉删除线",
    ),
    "two_phones": Text(
        "has several numbers, and none is confirmed as this person's own, so none signs them in; "
        "the first may become the emergency number. Ask them, and enter their own on their page",
        "有几个号码，都没有确认是本人的，所以都不能用来登录；第一个可能记为紧急联系电话。问清后请到其页面补上本人电话",
    ),
    "unlikely_birthday": Text(
        "looks like a stand-in, or makes this person older than 120; give the real date, or confirm it",
        "像是随手填的占位日期，或者超过了120岁；请填写真实日期，确实无误的请确认",
    ),
    # Addresses
    "address_is_a_date": Text(
        "was turned into a date by the spreadsheet; format the column as text and type it again",
        "被表格软件改成了日期；请把这一列设为文本格式后重新填写",
    ),
    "another_community": Text(
        "is not yours; leave the row to that community, or to the administrator",
        "不是本社区；请把这一行交给那个社区或管理员导入",
    ),
    "building_elsewhere": Text(
        "is not the one that this building has on record or in another row; a building lies in one grid",
        "与这栋楼已登记的或其他行填写的网格不同；一栋楼只属于一个网格，请改成一致",
    ),
    "building_missing": Text(
        "names no building; write it as 幸福小区3号楼2单元101", "缺少楼号，请写成“幸福小区3号楼2单元101”"
    ),
    "street_needed": Text(
        "is the name of several communities; fill in a column 镇（街道）",
        "有几个社区（村）都叫这个名称，请在“镇（街道）”一列写明是哪一个",
    ),
    "community_needed": Text(
        "is needed to tell where this home is; add it in a column 社区",
        "无法从住址判断，请在“社区”一列中写明",
    ),
    "doorway_missing": Text(
        "names no doorway, and this building has some; add it", "缺少单元，而这栋楼分单元，请补上单元号"
    ),
    "doorway_unknown": Text(
        "names a doorway, and this flat is on record without one; leave it out",
        "写了单元，而这个门牌登记时不分单元，请去掉单元号",
    ),
    "flat_missing": Text(
        "names no flat; write it as 3号楼2单元101 or 平房5号", "缺少门牌，请写成“3号楼2单元101”或“平房5号”"
    ),
    "grid_needed": Text(
        "is needed for a new building, as the community has several; add it in a column 网格",
        "这栋楼还没有登记，而社区有几个网格；请在“网格”一列中写明，或核对小区名称和楼号",
    ),
    "no_grids": Text(
        "does not exist in this community yet; add its grids first", "这个社区还没有网格，请先添加网格"
    ),
    "no_such_community": Text(
        "is not on record; write it as in the list of communities, or add it there first",
        "没有这个社区；请按社区名单中的名称填写，或先添加这个社区",
    ),
    "no_such_grid": Text(
        "is not one grid of this community; write it as in the list of grids, or add it there first",
        "对不上这个社区的网格；请按网格名单中的名称填写，或先添加这个网格",
    ),
    "not_an_address": Text(
        "cannot be read; write it as 幸福小区3号楼2单元101, 幸福小区3-2-101 or 河边平房5号",
        "看不出楼号和门牌，请写成“幸福小区3号楼2单元101”“幸福小区3-2-101”或“河边平房5号”",
    ),
    "place_closes": Text(
        "is new, in a grid or building that is about to be closed; import it after that day",
        "所在的网格或楼栋即将撤销，不能新增住房；请在撤销生效后再导入",
    ),
    "several_buildings": Text(
        "fits several buildings; add the estate or the grid, or rename one if two have the same name",
        "有几栋楼都符合，请写明小区或网格；两栋楼同名的，请先给其中一栋改名",
    ),
    "several_homes": Text(
        "fits several doorways or homes of the same name; ask the administrator to rename one",
        "这栋楼登记了几个同名的单元或门牌，请管理员先改正名称",
    ),
}
# Where a column has more to say than the general reason.
_OF_COLUMN = {
    ("birthday", "out_of_range"): Text(
        "is in the future or too long ago; give the real date", "晚于今天或年代太早，请填写真实日期"
    ),
    ("birthday", "required"): Text(
        "is missing; without an identity number it is needed for the rolls of adults",
        "没有填写；没有身份证号的须填写，选举和表决的名册只列年满18周岁的居民",
    ),
}
_WRONG = Text("is not right", "有误")


def describe_row_fault(column: str, code: str, *, chinese: bool) -> str:
    """Return the message for a faulty cell: `身份证号：有一位输错了，请对照证件核对`."""
    name = COLUMNS.get(column, Text(column, column))[chinese]
    reason = _OF_COLUMN.get((column, code), REASONS.get(code, _WRONG))[chinese]
    return f"{name}：{reason}" if chinese else f"{name}: {reason}"


def describe_row_faults(fields: Mapping[str, object], *, chinese: bool, most: int = 3) -> str:
    """Return the first faults of a refused file; `fields` has a code for each `<row>.<column>`."""
    said = []
    cells = [(place.partition("."), code) for place, code in fields.items() if "." in place]
    for (row, _, column), code in cells[:most]:
        fault = describe_row_fault(column, str(code), chinese=chinese)
        said.append(f"第{row}行{fault}" if chinese else f"row {row}, {fault}")
    return ("；" if chinese else "; ").join(said)
