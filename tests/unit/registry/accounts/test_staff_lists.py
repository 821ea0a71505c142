"""Who the rows of a list of staff are, and why a row changes nothing."""

import io
import re
from datetime import UTC, date, datetime
from uuid import uuid4

import pytest
from msgspec.structs import replace
from openpyxl import Workbook, load_workbook
from openpyxl.styles import Font

from chassis.tables.reader import read
from contracts.appointments import Appointment
from contracts.registry.events import Tier
from contracts.registry.queries.staffing import GetStaffSample
from contracts.vocabulary import Role
from services.registry.accounts.account import Account
from services.registry.accounts.staff_reads import Member
from services.registry.accounts.staffing.directory import Directory
from services.registry.accounts.staffing.faults import REASONS
from services.registry.accounts.staffing.logins import make_login
from services.registry.accounts.staffing.plan import build_plan
from services.registry.accounts.staffing.posts import parse_roles
from services.registry.accounts.staffing.rows import LAYOUT
from services.registry.accounts.staffing.sample import get_staff_sample
from services.registry.accounts.staffing.unlisted import find_unlisted_posts, remove_posts
from services.registry.places.organisation.department import Department
from services.registry.places.organisation.place import Place


def place(code, name):
    parent = code.partition("-")[0] if "-" in code else "district"
    tier = Tier.GRID if "-" in code else Tier.COMMUNITY
    return Place(
        code=code,
        tier=tier,
        parent=parent,
        name_zh=name,
        name_en=name,
        fictional=False,
        valid_from=date(2020, 1, 1),
    )


NAMES = {
    "c1": "东风社区",
    "c2": "红旗社区",
    "c3": "新建社区",
    "c1-1": "第一网格",
    "c1-2": "第二网格",
    "c2-1": "第一网格",
}
DIRECTORY = Directory(
    [place(code, name) for code, name in NAMES.items()],
    [Department(code="CGJ", name_zh="城市管理局", name_en="Urban management")],
)
ONE_ID, OTHER_ID = "990909197203040011", "99090919940506002X"
HEADING = "姓名,岗位,社区,网格,部门,手机号,登录名,邮箱\n"
CLEAN = HEADING + (
    "张三,网格员,东风社区,第一网格,,13800000001,,\n"
    "李四,部门经办人,,,城市管理局,,li.si,lisi@example.cn\n"
    "张三,网格员,东风社区,第二网格,,13800000001,,\n"
    "王五,居委会,红旗社区,,,,,\n"
    "赵六,调度员,,,,,,\n"
)
FIRST, SECOND = (Appointment(roles=(Role.GRID_WORKER,), community="c1", grid=f"c1-{n}") for n in (1, 2))
DISPATCHER = Appointment(roles=(Role.DISPATCHER,))
EXPECTED = [
    ("张三", "zhangsan", (FIRST, SECOND), ""),
    ("李四", "li.si", (Appointment(roles=(Role.DEPARTMENT,), department="CGJ"),), "lisi@example.cn"),
    ("王五", "wangwu", (Appointment(roles=(Role.COMMITTEE,), community="c2"),), ""),
    ("赵六", "zhaoliu", (DISPATCHER,), ""),
]


def planned(file, *members, **answers):
    content = file if isinstance(file, bytes) else file.encode()
    return build_plan(read(content, LAYOUT, max_rows=100, max_bytes=2**20), DIRECTORY, members, **answers)


def member(login, name, *appointments, closed=False):
    closed_at = datetime(2021, 1, 1, tzinfo=UTC) if closed else None
    account = Account(
        account_id=uuid4(), display_name=name, roles=(), appointments=appointments, closed_at=closed_at
    )
    return Member(login=login, invited=False, signed_in=True, account=account)


def workbook(text, *, hidden=False, struck=()):
    book, stream = Workbook(), io.BytesIO()
    for line in text.splitlines():
        book.worksheets[0].append([int(cell) if cell.isdigit() else cell for cell in line.split(",")])
    book.worksheets[0].row_dimensions[2].hidden = hidden
    for cell in struck:
        book.worksheets[0][cell].font = Font(strike=True)
    book.save(stream)
    return stream.getvalue()


VARIANTS = {
    "clean": CLEAN,
    "GBK with CRLF": CLEAN.replace("\n", "\r\n").encode("gbk"),
    "UTF-16 with tabs": CLEAN.replace(",", "\t").encode("utf-16"),
    "semicolons and a byte order mark": CLEAN.replace(",", ";").encode("utf-8-sig"),
    "title and total": f"某某区工作人员名单\n\n{CLEAN}合计,5\n",
    "workbook with numbers": workbook(CLEAN.replace("第二网格", "2")),
    "capitals": CLEAN.replace("li.si", "Li.Si ").replace("lisi@", "LiSi@"),
    "exponent": CLEAN.replace("13800000001", "1.3800000001E+10", 1),
    "aligned names": CLEAN.replace("张三", "张　三", 1).replace(",,", ",无,"),
    "other words": CLEAN.replace("网格员", "专职网格员")
    .replace("部门经办人", "科员")
    .replace("居委会", "副主任"),
    "short names": CLEAN.replace("东风社区", "东风")
    .replace("第一网格", "1号网格")
    .replace("城市管理局", "区城管局"),
    "one column of places": "序号,姓名,职务,社区/网格/部门,账号,电子邮箱\n"
    "1,张三,网格员,东风社区第一网格、东风二网格,,\n"
    "2,李四,联络员,城市管理局,li.si,lisi@example.cn\n"
    "3,王五,社区书记,红旗社区居委会,,\n4,赵六,调度员,指导中心,,\n",
}


@pytest.mark.parametrize("variant", VARIANTS)
def test_ordinary_variants_of_a_list_give_the_same_people(variant):
    plan = planned(VARIANTS[variant])
    assert plan.faults == []
    assert [(each.name, each.login, each.appointments, each.email) for each in plan.people] == EXPECTED


FAULTS = {
    "hidden_row": "张三,调度员",
    "gone": "张三（已离职）,调度员",
    "may_be_gone": "张三,调度员（已离职）",
    "struck_row": "张三,调度员",
    "name_missing": ",调度员",
    "unfit_name": f"{'长' * 65},调度员",
    "several_names": "张三、李四,调度员",
    "character_lost": "王?,调度员",
    "columns_differ": "张三,调度员,,,,,,,李四",
    "post_missing": "张三,,东风社区",
    "unknown_post": "张三,管理员",
    "community_missing": "张三,居委会",
    "unknown_community": "张三,居委会,东凤社区",
    "street_missing": "张三,街道调度员",
    "unknown_street": "张三,调度员,,,,,,,,,,青石镇",
    "grid_missing": "张三,网格员,东风社区",
    "unknown_grid": "张三,网格员,红旗社区,第二网格",
    "several_places": "张三,网格员,,第一网格",
    "no_places": "张三,网格员,新建社区,第一网格",
    "department_missing": "张三,部门经办人",
    "unknown_department": "张三,部门经办人,,,林业局",
    "unknown_unit": "张三,科长,,,,,,,,区环卫所",
    "title_at_centre": "张三,主任,,,,,,,,区指导中心",
    "title_without_unit": "张三,主任",
    "unfit_login": "张三,调度员,,,,,张三",
    "login_taken": "张三,调度员,,,,,wangwu",
    "unfit_email": "张三,调度员,,,,,,zhangsan",
    "which_namesake": "张三,调度员\n张三,热线,,,,13800000001\n张三,热线,,,,13800000002",
    "same_name": "张三,调度员\n张三,热线",
    "other_id_number": f"张三,调度员,,,,,,,,,{ONE_ID}\n张三,热线,,,,,,,,,{OTHER_ID}",
    "login_shared": f"张三,调度员,,,,,zhang,,,,{ONE_ID}\n张三,热线,,,,,zhang,,,,{OTHER_ID}",
    "namesake": "王五,运维",
    "account_closed": "赵六,调度员",
    "too_many_posts": "孙七,运维,,,,,sunqi",
}


@pytest.mark.parametrize("code", REASONS)
def test_every_fault_names_its_row_and_says_in_chinese_what_would_be_right(code):
    members = (
        member("wangwu", "王五", DISPATCHER),
        member("zhaoliu", "赵六", DISPATCHER, closed=True),
        member("sunqi", "孙七", *[DISPATCHER] * 20),
    )
    text = f"{HEADING.strip()},名字,单位,身份证号,街道\n{FAULTS[code]}\n周八,档案员\n"
    marks = {"hidden_row": {"hidden": True}, "struck_row": {"struck": ["A2"]}}
    plan = planned(workbook(text, **marks[code]) if code in marks else text, *members)
    is_about_second = code in {"same_name", "other_id_number"}
    fault, *others = plan.warnings if code == "unfit_email" or is_about_second else plan.faults
    assert (fault.row, fault.code) == (3 if is_about_second else 2, code)
    assert [each.row for each in others] == ([3] if code == "login_shared" else [])
    assert re.search("请|须是", fault.zh)
    assert "{" not in fault.zh + fault.en
    assert plan.people[-1].login == "zhouba"


@pytest.mark.parametrize(
    ("first", "second", "accounts", "warnings"),
    [
        (f"{ONE_ID},13800000001", f"{OTHER_ID},13800000001", 2, ["other_id_number"]),
        ("990909********0011,", "990909********002x,", 2, ["other_id_number"]),
        (f"{ONE_ID},13800000001", f"'{ONE_ID},13800000002", 1, []),
        (f"{ONE_ID},", "未办理,", 1, ["same_name"]),
        ("0,0", "0,0", 1, ["same_name"]),
    ],
)
def test_identity_numbers_tell_namesakes_apart_and_stand_ins_join_nobody(first, second, accounts, warnings):
    plan = planned(f"姓名,岗位,身份证号,手机号\n王丽,调度员,{first}\n王丽,热线,{second}\n")
    assert (len(plan.people), [each.code for each in plan.warnings]) == (accounts, warnings)


def test_a_remark_about_leaving_can_be_answered_and_a_status_cannot():
    file = "姓名,岗位,状态,备注,邮箱\n张三,调度员,已离职,,\n李四,调度员,在职,接替离职的张三,待补\n"
    assert [each.code for each in planned(file).faults] == ["gone", "may_be_gone"]
    assert [(each.name, each.email) for each in planned(file, present_rows={2, 3}).people] == [("李四", "")]


def test_a_row_with_a_struck_cell_gets_an_account_only_when_it_is_confirmed():
    file = workbook("姓名,岗位\n张三,调度员\n李四,调度员\n王五,调度员", struck=["A2", "B3"])
    assert [(each.row, each.code) for each in planned(file).faults] == [(2, "struck_row"), (3, "struck_row")]
    assert [each.name for each in planned(file, present_rows={3}).people] == ["李四", "王五"]


def test_a_misspelt_place_is_answered_with_the_nearest_name():
    [fault] = planned(f"{HEADING}张三,居委会,红期社区\n").faults
    assert "“红旗社区”" in fault.zh


@pytest.mark.parametrize("title", ["科长", "科员", "副主任", "所长"])
def test_a_title_at_an_unknown_unit_may_lack_a_department_or_a_community(title):
    [fault] = planned(f"姓名,单位,岗位\n张三,区环卫所,{title}\n").faults
    assert "添加这个部门" in fault.zh
    assert "添加这个社区" in fault.zh


@pytest.mark.parametrize(("unit", "meant"), [("红期社区", "红旗社区"), ("城市管里局", "城市管理局")])
def test_a_misspelt_unit_is_answered_with_the_nearest_name_of_either_kind(unit, meant):
    [fault] = planned(f"姓名,单位,岗位\n张三,{unit},主任\n").faults
    assert f"“{meant}”" in fault.zh


@pytest.mark.parametrize("column", ["单位", "部门"])
def test_the_head_of_the_centre_is_told_its_posts_and_gets_only_the_one_that_is_added(column):
    plan = planned(f"姓名,{column},岗位\n张三,区指导中心,主任\n李四,区指挥中心,副主任兼调度员\n")
    [fault] = plan.faults
    assert "调度员、热线、档案员、督查员、运维" in fault.zh
    assert [each.appointments for each in plan.people] == [(DISPATCHER,)]


def test_a_file_without_logins_is_told_to_add_the_column():
    [fault] = planned("姓名,岗位\n王五,运维\n", member("wangwu", "王五", DISPATCHER)).faults
    assert "加一列" in fault.zh


@pytest.mark.parametrize("column", ["单位", "部门"])
@pytest.mark.parametrize("trade", ["维修工", "抄表员", "高级工程师", "副站长", "办公室主任", "民警", "司机"])
def test_a_trade_makes_an_officer_of_a_department_and_nothing_elsewhere(column, trade):
    rows = f"张三,城管局,{trade}\n李四,环卫所,{trade}\n王五,区指导中心,{trade}\n赵六,,{trade}\n"
    plan = planned(f"姓名,{column},岗位\n{rows}")
    assert [each.appointments for each in plan.people] == [EXPECTED[1][2]]
    assert "添加这个部门" in plan.faults[0].zh


def unlisted(account, *named, ending=()):
    return list(find_unlisted_posts(account, named, ending=ending, today=date(2026, 1, 1)))


def test_one_role_of_an_appointment_is_ended_with_its_place_and_the_past_stays():
    committee = Appointment(roles=(Role.COMMITTEE,), community="c1")
    past = replace(SECOND, last_day=date(2021, 1, 1))
    account = member("wangwu", "王五", past, replace(FIRST, roles=(Role.GRID_WORKER, Role.COMMITTEE))).account
    assert [each.appointment for each in unlisted(account, committee)] == [FIRST]
    assert list(remove_posts(account.appointments, {FIRST})) == [past, committee]


def test_a_key_ends_one_post_of_one_person():
    one, other = (member(login, "王五", FIRST, SECOND).account for login in ("wangwu", "wangwu2"))
    ending = {unlisted(one, DISPATCHER)[0].key}
    ended = [each.ended for account in (one, other) for each in unlisted(account, DISPATCHER, ending=ending)]
    assert ended == [True, False, False, False]


def test_no_file_ends_a_post_of_an_operator():
    account = member("wangwu", "王五", FIRST, Appointment(roles=(Role.OPERATOR,))).account
    keys = [each.key for each in unlisted(replace(account, appointments=(FIRST,)), DISPATCHER)]
    assert [(each.key, each.ended) for each in unlisted(account, DISPATCHER, ending=keys)] == [
        (None, False)
    ] * 2


def test_namesakes_get_an_account_each_and_keep_it_when_the_rows_are_sorted_otherwise():
    rows = ["张三,网格员,东风,1,,13800000001\n", "张三,网格员,东风,2,,13800000002\n"]
    first = planned(HEADING + "".join(rows)).people
    assert [each.login for each in first] == ["zhangsan", "zhangsan2"]
    members = [member(each.login, each.name, *each.appointments) for each in first]
    again = planned(HEADING + "".join(reversed(rows)), *members).people
    assert [(each.login, each.outcome) for each in again] == [("zhangsan2", "known"), ("zhangsan", "known")]


def test_namesakes_who_were_told_apart_by_hand_stay_apart_in_the_next_import():
    file = f"{HEADING}张三,网格员,东风,1\n张三,网格员,东风,2\n"
    members = [
        member(each.login, each.name, *each.appointments) for each in planned(file, separate_rows={3}).people
    ]
    again = planned(file, *members).people
    assert [(each.login, each.outcome) for each in again] == [("zhangsan", "known"), ("zhangsan2", "known")]


def test_a_made_login_leaves_alone_one_that_a_later_row_asks_for():
    people = planned(f"{HEADING}张三,调度员\n章三,热线,,,,,zhangsan\n").people
    assert [each.login for each in people] == ["zhangsan2", "zhangsan"]


def test_an_appointment_that_has_ended_is_not_revived():
    ended = Appointment(roles=(Role.DISPATCHER,), last_day=date(2021, 1, 1))
    [person] = planned(f"{HEADING}王五,调度员\n", member("wangwu", "王五", ended)).people
    assert person.added == ()


@pytest.mark.parametrize(
    ("name", "login"), [("曾小明", "zengxiaoming"), ("吕布", "lvbu"), ("李", "li2"), ("\ue000", "user")]
)
def test_a_login_is_the_pinyin_of_the_name(name, login):
    assert make_login(name, ()) == login


def test_somebody_with_two_posts_in_one_cell_has_both():
    assert parse_roles("社区副主任兼网格长（兼职）", in_department=False) == (
        Role.COMMITTEE,
        Role.GRID_WORKER,
    )


def test_the_examples_of_the_template_are_right():
    book = load_workbook(io.BytesIO(get_staff_sample(None, None, GetStaffSample()).content))
    for example in list(book.worksheets[1].iter_cols(min_row=2, values_only=True))[3:]:
        book.worksheets[0].append(example)
    book.save(stream := io.BytesIO())
    plan = planned(stream.getvalue())
    assert ([each.login for each in plan.people], plan.faults) == (["zhangsan", "li.si"], [])


@pytest.mark.parametrize("column", ["单位", "部门"])
@pytest.mark.parametrize("unit", ["", "区网格化服务管理中心", "区综治中心", "武侯区社会治理中心"])
def test_the_advice_for_the_head_of_the_centre_works_whatever_the_centre_is_called(column, unit):
    plan = planned(f"姓名,{column},岗位\n张三,{unit},主任\n李四,{unit},主任兼督查员\n")
    [fault], [person] = plan.faults, plan.people
    assert "主任兼督查员" in fault.zh
    assert [each.roles for each in person.appointments] == [(Role.INSPECTOR,)]
