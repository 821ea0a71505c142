"""Accounts from a list of staff, and their invitation slips."""

import re
from concurrent.futures import ThreadPoolExecutor

import pytest

from chassis.context import Context
from chassis.principal import Principal
from chassis.refusal import Forbidden, NotFound
from contracts.registry.queries.accounts import GetInvitee
from contracts.registry.queries.staffing import IssueSlips, LoadStaff
from contracts.registry.views.accounts import Invitee
from contracts.registry.views.staffing import ListedStaff
from contracts.tables import TableChoice
from contracts.vocabulary import Role
from services.registry.accounts.invitations import get_invitee
from services.registry.accounts.staffing.handlers import issue_slips, load_staff
from services.registry.messaging import sender
from services.registry.messaging.delivery.message import Channel
from tests.integration.registry.staffing import BY_OPERATOR, NOBODY, SITE, accept, history, sign_in
from tests.support.messages import rows

pytestmark = pytest.mark.filterwarnings("ignore:Requiring AUTH while not requiring TLS")

FILE = (
    "姓名,岗位,社区,网格,部门,邮箱\n"
    "张三,网格员,桥头社区,第一网格,,\n"
    "李四,部门经办人,,,城市管理局,lisi@district.example\n"
    "王五,保安,,,,\n"
)


def load(database, file=FILE, **how):
    return load_staff(database, BY_OPERATOR, LoadStaff(content=file.encode(), site=SITE, **how))


def tokens_for(database, people):
    query = IssueSlips(account_ids=tuple(each.account_id for each in people), site=SITE)
    return {
        each.login: each.link.partition("#")[2] for each in issue_slips(database, BY_OPERATOR, query).items
    }


def accounts(database):
    return rows(database, "SELECT count(*) FROM account")[0][0]


def test_a_preview_changes_nothing_and_the_same_file_opens_each_account_once(staffed):
    before = accounts(staffed)
    preview = load(staffed, dry_run=True)
    assert ([each.login for each in preview.people], [each.row for each in preview.faults]) == (
        ["zhangsan", "lisi"],
        [4],
    )
    assert accounts(staffed) == before
    with ThreadPoolExecutor(2) as threads:
        both = list(threads.map(load, [staffed, staffed]))
    assert sorted(each.people[0].outcome for each in both) == ["known", "new"]
    assert accounts(staffed) == before + 2


def test_a_further_row_adds_an_appointment_to_the_account(staffed):
    first = load(staffed).people[0]
    assert accept(staffed, tokens_for(staffed, [first])["zhangsan"]) == "zhangsan"
    assert load(staffed, FILE + "张三,居委会,桥头社区\n").people[0].outcome == "extended"
    signed_in = sign_in(staffed, "zhangsan")
    assert (signed_in.roles, signed_in.grid) == (("grid_worker", "committee"), "c01-g01")
    assert history(staffed, first.account_id) == ["changed", "password_set", "invited", "opened"]


def test_a_corrected_list_ends_the_wrong_grid_only_if_that_is_chosen(staffed):
    accept(staffed, tokens_for(staffed, load(staffed).people)["zhangsan"])
    corrected = "姓名,岗位,社区,网格,登录名\n张三,网格员,桥头社区,第二网格,zhangsan\n"
    [wrong] = load(staffed, corrected).people[0].unlisted
    assert (wrong.appointment.grid, wrong.ended) == ("c01-g01", False)
    assert not load(staffed, corrected, ending=(wrong.key,), dry_run=True).people[0].unlisted[0].ended
    misspelt = corrected + "张三,网格员,桥头社区,第壹个网格,zhangsan\n"
    assert load(staffed, misspelt, ending=(wrong.key,)).people[0].unlisted == ()
    assert [each.grid for each in sign_in(staffed, "zhangsan").appointments] == ["c01-g01", "c01-g02"]
    assert load(staffed, corrected, ending=(wrong.key,)).people[0].unlisted[0].ended
    signed_in = sign_in(staffed, "zhangsan")
    assert (signed_in.grid, len(signed_in.appointments)) == ("c01-g02", 1)
    restoring = corrected.replace("第二", "第一")
    assert load(staffed, restoring).people[0].outcome == "extended"


def test_an_invitation_says_whose_it_is_until_it_is_used(staffed):
    token = tokens_for(staffed, load(staffed).people)["lisi"]
    assert get_invitee(staffed, NOBODY, GetInvitee(token=token)) == Invitee(login="lisi", display_name="李四")
    with pytest.raises(NotFound):
        get_invitee(staffed, NOBODY, GetInvitee(token=token[::-1]))
    assert accept(staffed, token) == "lisi"
    with pytest.raises(NotFound):
        get_invitee(staffed, NOBODY, GetInvitee(token=token))


def test_new_slips_replace_lost_ones_and_leave_alone_whoever_has_a_password(staffed):
    people = load(staffed).people
    lost = tokens_for(staffed, people)
    accept(staffed, lost["zhangsan"])
    again = tokens_for(staffed, people)
    assert list(again) == ["lisi"]
    assert (accept(staffed, lost["lisi"]), accept(staffed, again["lisi"])) == ("wrong_invitation", "lisi")
    assert sign_in(staffed, "zhangsan").login == "zhangsan"


def test_whoever_has_an_address_is_invited_there_once(staffed, box):
    assert [each.mailed for each in load(staffed).people] == [False, True]
    load(staffed)
    sender.send_due(staffed, Channel.EMAIL)
    (letter,) = box.letters
    (token,) = re.findall(r"invitation#(\S+)", letter.get_content())
    assert accept(staffed, token) == "lisi"


def test_only_an_operator_loads_staff_and_makes_slips(staffed):
    clerk = Context(principal=Principal(subject="x", roles=frozenset({Role.CLERK})), correlation_id="t")
    with pytest.raises(Forbidden):
        load_staff(staffed, clerk, LoadStaff(content=FILE.encode(), site=SITE))
    with pytest.raises(Forbidden):
        issue_slips(staffed, clerk, IssueSlips(account_ids=(load(staffed).people[0].account_id,), site=SITE))


def test_unusual_headings_are_asked_for_once(staffed):
    def load(**columns: str) -> ListedStaff:
        choice = TableChoice(ask=True, columns=columns)
        query = LoadStaff(content="同志,分工\n司马冬,档案员".encode(), site=SITE, choice=choice)
        return load_staff(staffed, BY_OPERATOR, query)

    assert load().people == ()
    assert load(name="同志", post="分工").people[0].outcome == "new"
    assert load().people[0].outcome == "known"
