"""What 民法典 278 and 282 leave to the owners is not decided by residents, nor by a smaller majority."""

from types import SimpleNamespace

import pytest
from msgspec.structs import replace

from contracts.governance.commands import votes as asks
from contracts.governance.queries import FindDoubtedSubjects
from contracts.governance.views.votes import BallotMode
from contracts.vocabulary import RollKind
from services.governance.assembly.deciding import check_not_for_owners
from services.governance.errors import UnsuitableRule
from services.governance.rule.rules import get_rule
from services.governance.topic.queries import find_doubted_subjects
from services.governance.vote.drafting import list_doubted_subjects, match_subjects
from services.governance.vote.preparation import bind_rule
from tests.unit.governance.a_vote import COMMITTEE
from tests.unit.governance.vote.test_votes_put_right import Committee

OWNERS = {"roll_kind": RollKind.OWNERS, "mode": BallotMode.OPEN}
RULES = {"CN-2026.residents": {}, "CN-OWNERS.ordinary": OWNERS, "CN-OWNERS.major": OWNERS}
BY_HALF, BY_THREE_QUARTERS = ["CN-OWNERS.ordinary", "CN-OWNERS.major"], ["CN-OWNERS.major"]


def accepted_rules(**draft):
    def accepts(rule):
        committee = Committee()
        committee.edit(**draft, **RULES[rule])
        try:
            committee.take(asks.BindRule, rule=rule)
        except UnsuitableRule:
            return False
        return True

    return list(filter(accepts, RULES))


def question(text, **draft):
    return Committee().edit(title="议题", text=text, **draft)


@pytest.mark.parametrize(
    ("subject", "rules"),
    [
        ("owners_rules", BY_HALF),
        ("owners_committee", BY_HALF),
        ("property_company", BY_HALF),
        ("repair_fund_use", BY_HALF),
        ("repair_fund", BY_THREE_QUARTERS),
        ("rebuilding", BY_THREE_QUARTERS),
        ("common_parts", BY_THREE_QUARTERS),
        ("property_service", list(RULES)),
    ],
)
def test_a_named_subject_takes_no_weaker_rule_than_the_article_demands(subject, rules):
    assert accepted_rules(topic_subject=subject) == rules


@pytest.mark.parametrize("topic", [None, SimpleNamespace(subject="housing_renewal")])
@pytest.mark.parametrize(
    ("text", "is_major"),
    [
        ("是否同意1号楼加装电梯, 费用由业主分摊?", True),
        ("同意2单元装一部电梯吗?", True),
        ("是否同意电梯加装方案?", True),
        ("是否同意外墙保温?", False),
        ("是否在电梯里安装监控?", False),
        ("是否加装电梯阻车器?", False),
    ],
)
def test_a_new_lift_alters_the_building_also_as_part_of_a_renewal(topic, text, is_major):
    assert any(each.major for each in match_subjects(question(text), topic).subjects) is is_major


@pytest.mark.parametrize(
    ("text", "subject"),
    [
        ("是否更换物业公司?", "property_company"),
        ("是否使用维修资金更换水泵?", "repair_fund_use"),
        ("是否同意管理规约修正案?", "owners_rules"),
        ("是否同意业委会换届方案?", "owners_committee"),
    ],
)
def test_a_guessed_subject_is_accepted_and_marked_unless_the_owners_vote(text, subject):
    assert accepted_rules(title="议题", text=text) == list(RULES)
    assert list_doubted_subjects(question(text)) == (subject,)
    assert list_doubted_subjects(question(text), SimpleNamespace(subject="property_service")) == (subject,)
    assert list_doubted_subjects(question(text, **OWNERS)) == ()


def test_a_lift_under_another_listed_subject_is_marked_until_three_quarters_are_needed():
    vote = question("是否同意加装电梯?", topic_subject="fee", **OWNERS)
    assert list_doubted_subjects(vote) == ("rebuilding",)
    assert list_doubted_subjects(replace(vote, rule=SimpleNamespace(code="CN-OWNERS.major"))) == ()


@pytest.mark.parametrize(
    ("text", "codes"),
    [("库房给谁用", ["public_space"]), ("加装电梯", ["housing_renewal", "rebuilding"]), ("成立合唱团", [])],
)
def test_doubted_subjects_can_be_asked_for_before_notice(text, codes):
    found = find_doubted_subjects(None, FindDoubtedSubjects(text=text, subject="other"))
    assert [each.code for each in found.items] == codes


def bind_after_hearing(rule, text="这笔钱怎么用?", **draft):
    vote = question(text, **draft, **(OWNERS if "OWNERS" in rule else {}))
    about = match_subjects(vote, None)
    return bind_rule(
        vote, get_rule(rule), COMMITTEE, in_force=True, about=about, heard=True, now=vote.drafted_at
    ).vote


@pytest.mark.parametrize("draft", [{"topic_subject": "public_income"}, {"text": "公共收益是否用于绿化?"}])
def test_civil_code_282_only_the_owners_decide_on_income_from_common_property(draft):
    with pytest.raises(UnsuitableRule, match="owners decide this"):
        bind_after_hearing("CN-2026.residents", **draft)
    assert bind_after_hearing("CN-OWNERS.ordinary", **draft).rule


def test_civil_code_282_an_assembly_does_not_spend_the_owners_income():
    with pytest.raises(UnsuitableRule):
        check_not_for_owners(SimpleNamespace(question="这笔钱怎么用?"), "public_income")


def test_civil_code_282_the_owners_income_is_marked_if_it_is_passed_off_as_the_communitys():
    assert bind_after_hearing("CN-2026.residents", "集体收益是否用于慰问?").rule
    vote = bind_after_hearing("CN-2026.residents", "公共收益是否用于慰问?", topic_subject="collective_income")
    assert list_doubted_subjects(vote) == ("public_income",)


def test_allowing_proxies_lowers_no_majority():
    with pytest.raises(UnsuitableRule, match="three quarters"):
        bind_after_hearing("CN-OWNERS.ordinary.proxies", topic_subject="rebuilding")
    vote = bind_after_hearing("CN-OWNERS.major.proxies", "是否同意加装电梯?", topic_subject="fee")
    assert list_doubted_subjects(vote) == ()
    assert bind_after_hearing("CN-OWNERS.major.proxies", topic_subject="rebuilding").rule
