"""The reasons for which a row of a staff list is rejected, with their messages. Pure."""

from contracts.registry.views.staffing import FaultyStaffRow
from contracts.text import Text

_MAX_VALUE_LENGTH = 80
REASONS = {
    "hidden_row": Text(
        "The row is hidden or filtered out; show it to import it, or delete it.",
        "这一行被隐藏或筛选掉了；要导入，请取消隐藏，不要则请删去。",
    ),
    "gone": Text(
        "The row says “{given}”, so it is not imported. If this person still has an account, close it.",
        "这一行写着“{given}”，不导入。如果此人还有账号，请停用。",
    ),
    "may_be_gone": Text(
        "The row says “{given}”. If this person still works here, confirm the row.",
        "这一行写着“{given}”。如果本人仍在职，请勾选确认。",
    ),
    "struck_row": Text(
        "The row is struck through, wholly or in part. If all of it still holds, confirm the row; "
        "otherwise delete what is struck through.",
        "这一行画了删除线。如果整行仍然有效，请勾选确认；否则请删去画线的内容。",
    ),
    "name_missing": Text("The name is missing; fill it in.", "没有填写姓名，请补上。"),
    "unfit_name": Text(
        "The name is too long or has signs that cannot be printed; type it again.",
        "姓名太长，或含有无法显示的字符，请重新输入。",
    ),
    "several_names": Text("The row names several people; give each a row.", "一行写了几个人，请每人写一行。"),
    "character_lost": Text(
        "A rare character of the name has become a question mark; type it again, and save the file as .xlsx.",
        "姓名里的生僻字在保存时变成了问号；请重新输入，并保存为 .xlsx 文件。",
    ),
    "columns_differ": Text(
        "“{given}” stands in several columns with different contents; keep the right one.",
        "有几列都是“{given}”，内容却不同，请只保留正确的一列。",
    ),
    "post_missing": Text("The post is missing; write one of {posts}.", "没有填写岗位，请填写：{posts}。"),
    "unknown_post": Text(
        "The post “{given}” is not known; write one of {posts}.", "不认识岗位“{given}”，请改成：{posts}。"
    ),
    "community_missing": Text(
        "This post belongs to a community; fill in its name.", "这个岗位要填写社区，请补上社区名称。"
    ),
    "unknown_community": Text(
        "There is no community “{given}”; write its name as on record, such as {like}, or add it first.",
        "没有“{given}”这个社区；请按登记的名称填写，如{like}，或先添加这个社区。",
    ),
    "street_missing": Text(
        "This post belongs to a street or town; fill in its name.",
        "这个岗位要填写街道（镇），请在“街道”或“单位”一列写上名称。",
    ),
    "unknown_street": Text(
        "There is no street or town “{given}”; write its name as on record, or add it first.",
        "没有“{given}”这个街道（镇）；请按登记的名称填写，或先添加这个街道（镇）。",
    ),
    "grid_missing": Text(
        "A grid worker needs a grid; fill in its name.", "网格员要填写网格，请补上网格名称。"
    ),
    "unknown_grid": Text(
        "There is no grid “{given}” there; write its name as on record, such as {like}, or add it first.",
        "找不到“{given}”这个网格；请核对社区，按登记的名称填写，如{like}，或先添加这个网格。",
    ),
    "several_places": Text(
        "“{given}” can mean several places; name the street or town, and the community.",
        "叫“{given}”的不止一处，请写明街道（镇）和社区（村），如“北山镇王家村”。",
    ),
    "no_places": Text(
        "No such communities or grids are on record yet; add them first.",
        "还没有登记这里的社区或网格，请先导入。",
    ),
    "department_missing": Text(
        "This post belongs to a department; fill in its name.", "这个岗位要填写部门，请补上部门名称。"
    ),
    "unknown_department": Text(
        "There is no department “{given}”; write its name as on record, such as {like}, or add it first.",
        "没有“{given}”这个部门；请按登记的名称填写，如{like}，或先添加这个部门。",
    ),
    "unknown_unit": Text(
        "There is no department or community “{given}”; write its name as on record, such as {like}, "
        "or first add it as a department or as a community. For the district's centre, write 区中心.",
        "没有“{given}”这个部门或社区；请按登记的名称填写，如{like}。"
        "如果还没有登记：是部门，请先添加这个部门；是社区，请先添加这个社区。区中心的人员，单位请写“区中心”。",
    ),
    "title_at_centre": Text(
        "At the district's centre, “{given}” does not say what somebody may do; add one or more of {posts}, "
        "as in {given}兼督查员. If this unit carries out orders, add it as a department first.",
        "在区中心，只写“{given}”看不出要用哪些功能；请在岗位里加上{posts}中的一个或几个，如“{given}兼督查员”。"
        "如果这个单位是承办部门，请先添加这个部门。",
    ),
    "title_without_unit": Text(
        "“{given}” alone does not say where somebody works; fill in the community or department. "
        "At the district's centre, add one or more of {posts} instead, as in {given}兼督查员.",
        "只写“{given}”看不出在哪里任职。在社区或部门的，请填上社区或部门名称；"
        "在区中心的，请在岗位里加上{posts}中的一个或几个，如“{given}兼督查员”。",
    ),
    "unfit_login": Text(
        "A login has 3 to 64 letters, digits, dots, dashes or underscores; leave it empty to have one made.",
        "登录名须是3至64位字母、数字、点、横线或下划线；不填则按姓名的拼音生成。",
    ),
    "login_taken": Text(
        "The login {login} belongs to {name}; choose another, or leave it empty.",
        "登录名 {login} 是{name}的；请换一个，或者不填。",
    ),
    "unfit_email": Text(
        "The e-mail address is not valid and is left out; correct it, or invite this person with a slip.",
        "邮箱写得不对，不会保存，不影响开通；请改正，或打印邀请单交给本人。",
    ),
    "same_name": Text(
        "Row {first} has the same name, so both count as one person. Check that they are.",
        "与第{first}行同名，请核对是不是同一个人。",
    ),
    "other_id_number": Text(
        "Row {first} has the same name and another identity number, so each gets an account. "
        "If they are one person, correct the number.",
        "与第{first}行同名，但身份证号不同，将各开一个账号。如果是同一个人，请改正身份证号。",
    ),
    "login_shared": Text(
        "Rows with different identity numbers have the login {login}; give each person a login of their own.",
        "登录名 {login} 的几行，身份证号却不同；请给每个人各填一个登录名。",
    ),
    "which_namesake": Text(
        "The file has several people of this name; give this row the phone or the login of one of them. "
        "Add a column 手机号 or 登录名 if there is none.",
        "文件里有几个人都叫这个名字；请在这一行填上手机号或登录名（没有这一列就加一列），分清是哪一位。",
    ),
    "namesake": Text(
        "The account {login} has this name and another post. For the same person, give {login} as the login; "
        "for somebody else, a new one. Add a column 登录名 if there is none.",
        "已有同名账号 {login}，岗位不同。是同一个人，登录名请填 {login}；不是，请填一个新的登录名。"
        "文件里没有“登录名”一列的，请加一列。",
    ),
    "account_closed": Text(
        "The account {login} is closed. Remove the row, or give a new login to open another. "
        "Add a column 登录名 if there is none.",
        "账号 {login} 已停用。请删去这一行；要重新开通，请填一个新的登录名（没有这一列就加一列）。",
    ),
    "too_many_posts": Text(
        "One person has at most {most} appointments; remove some.", "一个人最多有{most}项任职，请删去多余的。"
    ),
}


class RowError(ValueError):
    """A rejected row. `code` is a key of `REASONS`, and `words` are the values that fill the message."""

    def __init__(self, code: str, **words: str) -> None:
        super().__init__(code)
        self.code, self.words = code, words

    def to_view(self, row: int, name: str) -> FaultyStaffRow:
        """Return the fault as it is shown for a row."""
        words = {key: text[:_MAX_VALUE_LENGTH] for key, text in self.words.items()}
        en, zh = (text.format_map(words) for text in REASONS[self.code])
        return FaultyStaffRow(row=row, display_name=name[:_MAX_VALUE_LENGTH], code=self.code, zh=zh, en=en)
