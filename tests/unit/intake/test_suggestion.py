import pytest

from services.intake.suggestion.bayes import BayesModel, CategoryCounts, ngrams_of
from services.intake.suggestion.suggesting import initial_counts, sample_words

LAMPS = CategoryCounts(category="0202").with_texts(["路灯不亮了", "街口的路灯坏了", "路灯一直闪"])
RUBBISH = CategoryCounts(category="0101").with_texts(["垃圾没人清运", "楼下的垃圾堆成山"])


def best(knowledge: BayesModel, text: str) -> str:
    return knowledge.guesses(text, most=3)[0].category


def test_the_words_of_earlier_cases_speak_for_their_category() -> None:
    begun = [initial_counts(code, "") for code in sample_words()]
    parrots = CategoryCounts(category="0503").with_texts(["一只小鹦鹉飞走了", "树上有一只鹦鹉"])
    said = "阳台上来了一只鹦鹉"
    assert best(BayesModel(begun), said) != "0503"
    assert best(BayesModel([*begun, parrots]), said) == "0503"


def test_the_shares_of_all_categories_are_one() -> None:
    guesses = BayesModel([LAMPS, RUBBISH]).guesses("路灯下面有垃圾", most=3)
    assert sum(each.share for each in guesses) == pytest.approx(1)
    assert [each.share for each in guesses] == sorted((each.share for each in guesses), reverse=True)


def test_a_text_that_says_nothing_gets_the_most_frequent_category() -> None:
    assert best(BayesModel([LAMPS, RUBBISH]), "1234 ……") == "0202"


def test_without_any_category_nothing_is_suggested() -> None:
    assert BayesModel([]).guesses("路灯不亮", most=3) == ()


def test_parts_are_one_to_three_characters_without_digits_and_marks() -> None:
    assert ngrams_of("3号楼, Wi-Fi") == {"号", "楼", "号楼", "w", "i", "wi", "f", "fi"}


def test_what_is_kept_of_a_category_does_not_grow_with_its_cases() -> None:
    learned = CategoryCounts(category="0202")
    for number in range(300):
        others = "".join(chr(0x4E00 + (number * 60 + each) % 20_000) for each in range(60))
        learned = learned.with_texts([f"路灯不亮，{others}"])
        assert len(learned.parts) <= 6_000
    assert learned.cases == 300
    assert learned.parts["路灯"] == 300


def test_a_district_without_cases_begins_with_names_and_sample_words() -> None:
    knowledge = BayesModel(initial_counts(code, "") for code in sample_words())
    said = {
        "我家暖气片冰凉，屋里只有十二度": "0303",
        "下水道堵了，污水流得满院子都是": "0205",
        "老板拖欠我们农民工三个月工钱": "1003",
        "楼上半夜放音乐，吵得睡不着": "0502",
    }
    assert {text: best(knowledge, text) for text in said} == said


def test_a_new_category_is_known_by_its_name() -> None:
    knowledge = BayesModel([initial_counts("0202", "路灯故障"), initial_counts("0107", "共享单车乱停")])
    assert best(knowledge, "门口停了一堆共享单车") == "0107"
