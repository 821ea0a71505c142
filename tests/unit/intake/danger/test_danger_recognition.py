"""Which words count as a danger to life, by the built-in rules and by a district's own."""

import time
from pathlib import Path

import msgspec
import pytest

from contracts.categories import Purpose
from contracts.intake.views.danger import DangerRule, WordList
from contracts.limits import MAX_TEXT_LENGTH
from services.intake.recognition import resemblance, training
from services.intake.recognition.defaults import load_default_rules
from services.intake.recognition.recogniser import Recogniser, Recognition, UnreadableRule
from services.intake.recognition.routing import Routing
from services.registry.places import reference_data
from tests.unit.intake.danger.standard_rules import DAY, PLEA, STANDARD, compile_default_rules

DATA = Path(__file__).parent / "data"
ADDRESS = "您好，我是城东区幸福大道阳光花园小区八号楼二单元的业主，去年搬来的，物业费一直按时交，"
CLOSING = "，希望有关部门尽快安排人员核实处理并回复，谢谢。"
# What reporters say when they are asked where or since when.
ANSWERS = (
    "是桥头街口东边的第二盏路灯。",
    "三号楼东侧第二盏，旁边是公交站。",
    "大概有五六米长，就在公交站旁边。",
    "我家在四楼，水是从五楼漏下来的。",
    "没有受伤，就是路面坏了。",
    "东边第一个井盖，靠近邮局。",
    "车牌不清楚，是一辆白色面包车。",
    "电话是对的，下午在家。",
    "在三号楼二单元门口。",
    "是上周五开始的，物业说不归他们管。",
    "每天晚上十点以后都在唱歌。",
    "就是小区东门那个垃圾桶。",
    "不是今天才这样，已经有半个月了。",
    "从南往北数第四棵树，树枝断了一半。",
    "是六号楼的电梯，按钮不亮，能用。",
    "我说的是自来水公司门口那条沟。",
)


def labelled(name: str, sign: str) -> list[str]:
    lines = (DATA / name).read_text(encoding="utf-8").splitlines()
    return [line[2:] for line in lines if line.startswith(sign)]


def alarms(texts) -> list[str]:
    return [text for text in texts if compile_default_rules().recognise(text)]


def own(*lines: str, **more) -> Recogniser:
    rule = DangerRule(name="矿井", category="0403", lines=lines)
    return Recogniser(msgspec.structs.replace(load_default_rules(), rules=(rule,), examples=False, **more))


def test_nearly_all_dangers_that_were_written_without_sight_of_the_rules_are_recognised() -> None:
    dangers, look_alikes = labelled("unseen_dangers.txt", "+"), labelled("unseen_dangers.txt", "-")
    assert (len(dangers), len(look_alikes)) == (100, 100)
    assert len(alarms(dangers)) >= 97
    assert len(alarms(look_alikes)) <= 5


@pytest.mark.parametrize(
    ("text", "certain"),
    [
        ("楼道里有煤气味", True),
        (CLOSING * 6 + "楼道里有煤气味", False),
        (CLOSING * 6 + "楼道里有煤气味，请尽快派人", False),
        ("快来人！" + CLOSING * 6 + "楼道里有煤气味", True),
        (CLOSING * 6 + "去年冬天电线老化，车棚起火。", None),
        (CLOSING * 6 + "去年冬天电线老化，现在车棚起火。", False),
    ],
)
def test_a_long_letter_is_certain_only_with_a_call_for_help_and_its_memories_do_not_count(text, certain):
    found = compile_default_rules().recognise(text)
    assert (found and found.certain) is certain


def test_long_letters_raise_few_alarms_and_lose_no_danger() -> None:
    dangers, harmless = (labelled("unseen_letters.txt", sign) for sign in "+-")
    assert (len(alarms(dangers)), len(dangers), len(harmless)) == (30, 30, 100)
    assert len(alarms(harmless)) <= 25


def test_few_ordinary_reports_of_outages_raise_an_alarm() -> None:
    outages = labelled("unseen_outages.txt", "-")
    assert len(outages) == 70
    assert len(alarms(outages)) <= 5


def test_most_calm_reports_of_a_fall_or_of_sparks_are_recognised() -> None:
    dangers = labelled("unseen_outages.txt", "+")
    assert len(dangers) == 30
    assert len(alarms(dangers)) >= 25


@pytest.mark.parametrize("address", ["", "幸福小区3号楼，"])
@pytest.mark.parametrize(
    ("everyday", "danger"),
    [
        ("电梯里有人抽烟", "电梯里有人不动了"),
        ("听见外面轰一声，然后就没水了", "听见外面轰一声，然后就看见火"),
        ("变压器那边响了一声就停电", "变压器那边响了一声就烧红了"),
        ("12号楼前面地底下往上翻水", "井里往上翻水，下面的工人没上来"),
    ],
)
def test_an_outage_or_a_nuisance_is_told_from_a_danger_in_similar_words(address, everyday, danger) -> None:
    assert alarms([address + everyday, address + danger]) == [address + danger]


@pytest.mark.parametrize(
    ("event", "rule"),
    [
        ("有一位老人摔倒，无法站立", "受伤、急病"),
        ("有人摔了一跤，头上有伤", "受伤、急病"),
        ("的路灯杆在冒火花", "触电、电线掉落"),
        ("的电线杆上不时冒出火星", "触电、电线掉落"),
        ("有老人摔倒后无法站立，已住院，要求物业赔偿", None),
        ("路面结冰，行人容易滑倒，无法站稳", None),
        ("有人切割钢管，直冒火星，噪音很大", None),
    ],
)
def test_a_fall_or_sparks_are_recognised_in_the_wording_of_a_hotline(event: str, rule: str | None) -> None:
    found = compile_default_rules().recognise(
        f"市民反映，青年路88号阳光家园东门{event}，请相关部门尽快处理。"
    )
    assert (found and (found.rule, found.certain)) == (rule and (rule, True))


def test_a_cold_flat_is_told_from_somebody_who_is_freezing() -> None:
    freezing = "没暖气，我奶奶浑身冰凉，说话含糊，老想睡"
    assert alarms(["屋里越来越凉，有没有人管", "冷得人待不住", "暖气停了一宿，窗户都结冰了", freezing]) == [
        freezing
    ]


def test_no_plainly_worded_danger_is_missed() -> None:
    dangers = labelled("danger.txt", "+")
    assert alarms(dangers) == dangers


def test_everyday_reports_and_answers_raise_hardly_any_alarm() -> None:
    assert len(alarms(labelled("danger.txt", "-"))) <= 2
    assert alarms(ANSWERS) == []


@pytest.mark.parametrize(
    ("text", "rule"),
    [
        ("着火了", "火灾"),
        ("家里燃气泄露", "燃气泄漏"),
        ("楼道里有媒气味", "燃气泄漏"),
        ("厨房漏气了", "燃气泄漏"),
        ("家里漏气", "燃气泄漏"),
        ("楼道有气味 像煤气", "燃气泄漏"),
        ("楼道有股怪味，可能是天然气", "燃气泄漏"),
        ("门口味道很大，好像是液化气", "燃气泄漏"),
        ("屋里有气味头晕", "燃气泄漏"),
        ("煤气阀门关不严", "燃气泄漏"),
        ("煤气灶关不住", "燃气泄漏"),
        ("天然气关不掉了", "燃气泄漏"),
        ("厨房滋滋响", "燃气泄漏"),
        ("厨房水龙头旁边漏气", "燃气泄漏"),
        ("水龙头旁边的燃气管滋滋响", "燃气泄漏"),
        ("锅炉房爆炸了", "爆炸"),
        ("孩子误喝了农药", "中毒、有毒物质泄漏"),
        ("后山发生泥石流", "洪水、山体滑坡"),
        ("高压线掉在路上", "触电、电线掉落"),
        ("老房子塌了", "坍塌、坠物"),
        ("电梯困人", "电梯困人"),
        ("被捆在电梯里", "电梯困人"),
        ("小孩被锁在车里", "人员被困"),
        ("有人晕倒", "受伤、急病"),
        ("有个学生掉河里了", "溺水、坠井"),
        ("我爷爷走失了", "失联、走失"),
        ("没暖气，我爸88岁独居卧床，冻得发抖，电话打不通了", "卧床、受冻的人没有回应"),
        ("有人拿着菜刀追人", "暴力"),
        ("有人要跳楼", "自杀、自伤"),
        ("救命", "呼救"),
        ("I smell gas", "燃气泄漏"),
    ],
)
def test_a_named_danger_is_recognised_wherever_it_stands(text: str, rule: str) -> None:
    longest = ADDRESS * 50 + text + CLOSING * 100
    for whole in (text, ADDRESS + text, text + CLOSING, longest):
        assert compile_default_rules().recognise(whole).rule == rule


@pytest.mark.parametrize(
    "text",
    [
        "检查过了，没有漏气",
        "燃气没有泄漏，是表坏了",
        "去年着过火，墙还是黑的",
        "去年冬天，车棚起火，想问怎么重建",
        "楼道堆了纸箱，万一着火怎么办",
        "火灾演练什么时候举行",
        "燃气灶打不着火",
        "钥匙丢了，进不了门",
        "路灯坏了",
        "The fire extinguisher is past its date.",
        "The lamp at the gate of building 3 has been dark for two nights.",
    ],
)
def test_a_denial_a_past_event_or_a_worry_is_no_danger(text: str) -> None:
    assert compile_default_rules().recognise(text) is None


@pytest.mark.parametrize(
    "text",
    [
        "去年着过火，现在又着火了",
        "去年刚装的燃气管漏气了",
        "没有着火，但是煤气味很重",
        "不知道是不是燃气泄漏",
        "昨天开始燃气泄漏，到现在还在漏",
        "燃气 泄漏",
        "ＳＯＳ",
    ],
)
def test_a_rule_still_applies_beside_a_denial_or_a_date(text: str) -> None:
    assert compile_default_rules().recognise(text).rule


@pytest.mark.parametrize(
    ("repair", "danger"),
    [
        ("路面往外冒水，快来修水管", "水往屋里灌，老人出不来，快来"),
        ("厨房水龙头关不严", "厨房煤气关不严"),
        ("厨房水龙头关不严，滋滋响", "厨房水龙头关不严，还有煤气味"),
        ("家里的轮胎漏气了", "家里漏气了"),
        ("地上一直往外冒水，快来人修", "窗户往外冒烟，快来"),
        (
            "市民反映：后面的小路上路灯连续几晚不亮，老人出门看不清路，周围住户意见很大。",
            "路灯不亮，老人摔倒了起不来",
        ),
        ("路灯连续几晚不亮，老人出门看不清路", "我爸突然看不清，说不出话"),
    ],
)
def test_a_leak_or_a_dark_lamp_is_told_from_a_danger_in_similar_words(repair: str, danger: str) -> None:
    assert alarms([repair, danger]) == [danger]


def test_a_danger_that_is_only_described_is_recognised_by_the_examples_unless_they_are_turned_off() -> None:
    text = "我爸歪在椅子上怎么摇都不睁眼"
    assert compile_default_rules().recognise(text) == Recognition(text, certain=False)
    assert Recogniser(msgspec.structs.replace(load_default_rules(), examples=False)).recognise(text) is None


@pytest.mark.parametrize(
    ("line", "met", "not_met"),
    [
        ("透水、冒顶", "井下冒顶", "井下停电"),
        ("透水 冒顶", "井下冒顶", "井下停电"),
        ("瓦斯*超限", "瓦斯浓度超限", "瓦斯正常，车速超限"),
        ("{孩子}*下井", "有个娃下井了", "工人下井了"),
        ("透水 + 矿、井", "三号井透水", "透水砖碎了"),
        ("透水 - 砖", "三号井透水", "透水砖碎了"),
        ("cave-in", "A CAVE-IN at the pit", "the cave-inspector"),
        ("(.*)$[a", "有(.)$[a", "任何文字"),
    ],
)
def test_a_district_writes_rules_in_a_notation_in_which_words_stay_words(line, met, not_met) -> None:
    assert own(line).recognise(met).category == "0403"
    assert own(line).recognise(not_met) is None


@pytest.mark.parametrize(
    ("line", "why"),
    [
        ("透水 +", "words_missing"),
        ("、", "words_missing"),
        ("{矿工}被困", "list_unknown"),
        ("{人被困", "brace_alone"),
        ("*透水", "gaps_misplaced"),
        ("井*下*透*水", "gaps_misplaced"),
        ("{人}{人}{人}{人}", "rules_too_large"),
        ("、".join(["{人}"] * 400), "rules_too_large"),
    ],
)
def test_a_line_that_cannot_be_read_is_named_with_the_cause(line: str, why: str) -> None:
    with pytest.raises(UnreadableRule) as refused:
        own("冒顶", line)
    assert refused.value.fields == {"rule": "矿井", "line": 2, "why": why}


def test_a_district_adds_its_own_misspellings() -> None:
    assert (
        own("透水", misspellings=(WordList(name="透水", words="偷水"),)).recognise("偷水了").words == "透水"
    )


@pytest.mark.parametrize("piece", [ADDRESS, "没有着火", "有人", "a fire drill ", "去年"])
def test_the_time_grows_no_faster_than_the_text(piece: str) -> None:
    def took_s(length: int) -> float:
        began = time.process_time()
        compile_default_rules().recognise((piece * length)[:length])
        return time.process_time() - began

    # A core's speed changes within milliseconds, so each turn compares equal amounts of text.
    turns = [
        (took_s(MAX_TEXT_LENGTH), sum(took_s(MAX_TEXT_LENGTH // 10) for _ in range(10))) for _ in range(3)
    ]
    whole_s, tenths_s = (min(each) for each in zip(*turns, strict=True))
    assert whole_s < 3 * max(tenths_s, 0.02)


def test_every_built_in_rule_leads_to_an_urgent_category() -> None:
    urgent = {each.code for each in reference_data.read().categories if each.urgency == "U"}
    rules = Routing(STANDARD, DAY).route_default_rules()
    assert {rules.category, *(each.category for each in rules.rules)} <= urgent


def test_no_text_of_the_tests_is_among_the_examples() -> None:
    examples = {line[2:] for line in training.EXAMPLES.read_text(encoding="utf-8").splitlines()}
    tested = [
        labelled(name, sign)
        for name in ("danger.txt", "unseen_dangers.txt", "unseen_letters.txt", "unseen_outages.txt")
        for sign in "+-"
    ]
    assert not examples & set(ANSWERS).union(*tested)


@pytest.mark.slow
def test_the_weights_are_those_that_the_examples_give() -> None:
    assert resemblance.WEIGHTS.read_text(encoding="utf-8") == training.build_weights_table()


@pytest.mark.parametrize(
    ("changes", "public"),
    [
        ({"public": msgspec.UNSET}, True),
        ({"public": False}, False),
        ({"name": "走水", "public": msgspec.UNSET}, None),
    ],
)
def test_a_saved_rule_that_does_not_say_who_reads_follows_the_built_in_one_of_its_name(changes, public):
    (fire,) = (each for each in load_default_rules().rules if each.name == "火灾")
    saved = msgspec.structs.replace(load_default_rules(), rules=(msgspec.structs.replace(fire, **changes),))
    assert Recogniser(saved).recognise("楼道里着火了").public is public


def test_a_danger_has_the_purposes_of_all_the_rules_that_it_matches() -> None:
    assert compile_default_rules().recognise("煤气泄漏，厨房起火了").purposes == ("gas_leak", "fire")
    assert "fire" not in compile_default_rules().recognise("有人困在电梯里了").purposes


@pytest.mark.parametrize(
    ("name", "category", "purposes"),
    [("沼气", "0402", ("gas_leak",)), ("电梯困人", "0402", ("lift_rescue",)), ("沼气", None, ())],
)
def test_a_saved_rule_has_the_purpose_of_its_name_or_else_of_its_category(name, category, purposes):
    rule = DangerRule(name=name, category=category, lines=("沼气",))
    saved = msgspec.structs.replace(load_default_rules(), rules=(rule,))
    recogniser = Recogniser(saved, holders=((Purpose.GAS_LEAK, "0402"),))
    assert recogniser.recognise("井里有沼气").purposes == purposes


@pytest.mark.parametrize("text", ["我老公又打我了，救命", "他喝了酒就家暴，救救我"])
def test_a_cry_for_help_from_a_beating_goes_to_the_police(text: str) -> None:
    assert compile_default_rules().recognise(text).category == "0590"


@pytest.mark.parametrize("count", ["3人", "两人", "十几人", "五名工友", "20多人", "一家四口人", "两位游客"])
@pytest.mark.parametrize(
    "wording", ["路口出了车祸，{}被困", "厂房里被困{}", "山上{}受困", "围墙倒了，{}受伤"]
)
def test_counted_people_are_people(count: str, wording: str) -> None:
    assert compile_default_rules().recognise(wording.format(count)).certain


@pytest.mark.parametrize(
    ("text", "is_danger"),
    [
        ("院里水深140cm，我们都在二楼", True),
        ("一楼积水已经1.2米了", True),
        ("家里淹了两米，人在房顶", True),
        ("一楼门口积水20厘米，行人不便", False),
        ("一楼门口积水0.3米", False),
        ("池塘水深两米，孩子常去玩，请装护栏", False),
        ("路口积水宽5米，行人要绕路", False),
        ("两车刮蹭，无一人受伤", False),
        ("两车刮蹭，0人受伤", False),
    ],
)
def test_water_of_a_metre_is_a_danger_to_the_people_in_it(text, is_danger) -> None:
    found = compile_default_rules().recognise(text)
    assert bool(found and found.rule) == is_danger


@pytest.mark.parametrize("text", ["樓道裡有很濃的煤氣味", "有人觸電了", "廚房著火了", "电梯困\u200b人"])
def test_traditional_characters_and_invisible_marks_hide_no_danger(text: str) -> None:
    assert compile_default_rules().recognise(text).certain


def test_a_plea_that_raises_no_alarm_resembles_a_danger_unless_the_examples_are_turned_off() -> None:
    rules = compile_default_rules()
    assert (rules.recognise(PLEA), rules.resembles_danger(PLEA)) == (None, True)
    assert not own("冒顶").resembles_danger(PLEA)


def test_few_everyday_texts_resemble_a_danger() -> None:
    texts = (*ANSWERS, *labelled("unseen_outages.txt", "-"), *labelled("unseen_dangers.txt", "-"))
    rules = compile_default_rules()
    assert sum(rules.resembles_danger(each) for each in texts if not rules.recognise(each)) <= len(texts) / 20
