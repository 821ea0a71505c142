"""The roles behind the posts 岗位 that people write into a list of staff. Pure."""

import re

from chassis.tables.cells import compact, to_half_width
from contracts.vocabulary import Role
from services.registry.accounts.staffing.faults import RowError

# The first word of each role is the one that is recommended.
WORDS: dict[Role, tuple[str, ...]] = {
    Role.GRID_WORKER: ("网格员", "网格长", "网格管理员", "网格工作人员", "网格社工"),
    Role.CLERK: (
        *("服务中心工作人员", "服务中心", "服务站工作人员", "窗口", "窗口工作人员", "窗口人员", "受理员"),
        *("社区工作人员", "社区工作者", "社区专干", "社工"),
    ),
    Role.COMMITTEE: (
        *("居委会", "居委会主任", "居委会委员", "居委会成员", "居委主任", "社区主任", "社区书记", "社区委员"),
        *("社区党委书记", "社区党支部书记", "社区党总支书记"),
    ),
    Role.DEPARTMENT: ("部门经办人", "部门经办", "部门", "部门联络员", "部门负责人", "部门工作人员"),
    Role.DISPATCHER: ("调度员", "调度", "派单员", "派遣员", "分派员", "指挥调度员"),
    Role.HOTLINE: (
        "热线",
        "热线员",
        "热线坐席",
        "热线接线员",
        "热线话务员",
        "接线员",
        "话务员",
        "坐席",
        "坐席员",
    ),
    Role.ARCHIVIST: ("档案员", "档案管理员", "归档员"),
    Role.INSPECTOR: ("督查员", "督察员", "督办员", "督查", "督察"),
    Role.OPERATOR: ("运维", "运维人员", "运维管理员", "系统管理员"),
}
RECOMMENDED = "、".join(words[0] for words in WORDS.values())
_AT_THE_CENTRE = (Role.DISPATCHER, Role.HOTLINE, Role.ARCHIVIST, Role.INSPECTOR, Role.OPERATOR)
_CENTRE_POSTS = "、".join(WORDS[role][0] for role in _AT_THE_CENTRE)
_ROLES = {word: role for role, words in WORDS.items() for word in (*words, role.replace("_", ""))}
# Titles that say what somebody does only together with where they work.
_LEADERS = frozenset(
    {"主任", "书记", "党委书记", "党支部书记", "党总支书记", "支部书记", "支书", "第一书记", "委员", "负责人"}
)
_STAFF = frozenset(
    {"工作人员", "经办人", "经办", "联络员", "办事员", "干事", "科员", "科长", "股长", "局长", "所长", "队长"}
    | {"干部", "文书"}
)
# Departments and utilities have too many trades to list: 维修工, 抄表员, 工程师, 站长.
_TRADE = re.compile(r".+[工员师长警]|.*(主任|经理|主管|助理|专干|司机|会计|客服)")
_BETWEEN = re.compile(r"[、,;/+]|兼(?!职)任?")
_BESIDE = re.compile(r"\([^)]*\)|[专兼]职|副|12345|_")
_OF_THE_CENTRE = re.compile(r"^区?(指挥中心|指导中心|中心)|^区|^社区")
_OF_A_STREET = re.compile(r"街道(办事处|办(?!事))?|乡镇|镇街|(镇|乡(?!村))(人民)?(政府)?|包村")
_OF_A_VILLAGE = re.compile(r"驻?村(民委员会|委会|两委)?")


def parse_roles(text: str, *, in_department: bool) -> tuple[Role, ...]:
    """Return the roles in a cell such as `社区副主任兼网格长`. Raises: RowError."""
    return tuple(dict.fromkeys(_parse_role(post, in_department=in_department) for post in _split_posts(text)))


def is_local_post(text: str) -> bool:
    """Return whether a post is a street's or a village's, as `镇经办人` is. Raises: RowError."""
    return any(_OF_A_STREET.match(post) or _OF_A_VILLAGE.match(post) for post in _split_posts(text))


def parse_local_roles(text: str, *, in_community: bool) -> tuple[Role, ...]:
    """Return the roles for the posts of somebody who works in a street or its villages.

    A post in the street office gives `DEPARTMENT`. No post gives a role of the centre.

    Raises: RowError.
    """
    return tuple(
        dict.fromkeys(_parse_local_role(post, in_community=in_community) for post in _split_posts(text))
    )


def _parse_local_role(post: str, *, in_community: bool) -> Role:
    """Return the role for one post in a street or a village. Raises: RowError.

    Grid workers and committee members always get those roles. Other posts of a street, such as 镇调度员, give
    `DEPARTMENT`. In a village or a community, a post that names another role, such as 村调度员, gives
    `CLERK`.
    """
    of_street, of_village = _OF_A_STREET.match(post), _OF_A_VILLAGE.match(post)
    prefix = of_street or of_village
    title = post[prefix.end() :] if prefix else post
    named = _find_named_role(title)
    if named in (Role.GRID_WORKER, Role.COMMITTEE):
        return named
    if of_street:
        return Role.DEPARTMENT
    is_community_post = in_community or of_village or post.startswith("社区")
    if not is_community_post:
        return Role.DEPARTMENT if named else _parse_role(post, in_department=True)
    # What remains of a post such as 村长 without its prefix.
    if title in ("", "长"):
        return Role.COMMITTEE
    return Role.CLERK if named else _parse_role(title, in_department=False)


def parse_centre_roles(text: str) -> tuple[Role, ...]:
    """Parse the roles of somebody at the district's centre, where a job title implies no role.

    Raises: RowError.
    """
    posts = _split_posts(text)
    if plain := [post for post in posts if post not in _LEADERS | _STAFF]:
        return tuple(dict.fromkeys(_parse_role(post, in_department=False) for post in plain))
    raise RowError("title_at_centre", given=posts[0], posts=_CENTRE_POSTS)


def parse_roles_without_unit(text: str) -> tuple[Role, ...]:
    """Return the roles in a row that does not say where somebody works. Raises: RowError."""
    posts = _split_posts(text)
    if any(_find_named_role(post) in _AT_THE_CENTRE for post in posts):
        return parse_centre_roles(text)
    if all(post in _LEADERS | _STAFF for post in posts):
        raise RowError("title_without_unit", given=posts[0], posts=_CENTRE_POSTS)
    return parse_roles(text, in_department=False)


def has_title(text: str) -> bool:
    """Return whether a cell has a post whose role depends on the unit, such as `科长`. Raises: RowError."""
    return any(_is_title(post) and not _find_named_role(post) for post in _split_posts(text))


def _split_posts(text: str) -> list[str]:
    posts = [post for each in _BETWEEN.split(_BESIDE.sub("", to_half_width(text))) if (post := compact(each))]
    if not posts:
        raise RowError("post_missing", posts=RECOMMENDED)
    return posts


def _is_title(post: str) -> bool:
    return post in _LEADERS | _STAFF or _TRADE.fullmatch(post) is not None


def _find_named_role(post: str) -> Role | None:
    return _ROLES.get(post.lower()) or _ROLES.get(_OF_THE_CENTRE.sub("", post))


def _parse_role(post: str, *, in_department: bool) -> Role:
    if role := _find_named_role(post):
        return role
    if in_department and _is_title(post):
        return Role.DEPARTMENT
    if post in _LEADERS:
        return Role.COMMITTEE
    if post in _STAFF:
        return Role.CLERK
    raise RowError("unknown_post", given=post, posts=RECOMMENDED)
