from random import Random

import pytest
from sklearn.feature_extraction.text import TfidfVectorizer
from sklearn.svm import LinearSVC

from services.intake.suggestion.linear import LinearModel, build_from_samples, extract_features
from services.intake.suggestion.training import train
from services.sample_words import load_sample_words
from tests.support.learning import calls


def best(model, text):
    return model.guess_labels(text)[0].label


def test_the_words_of_earlier_cases_speak_for_their_category():
    parrots, said = [("一只小鹦鹉飞走了", "0503"), ("树上有一只鹦鹉", "0503")], "来了一只鹦鹉"
    assert best(build_from_samples(load_sample_words()), said) != "0503"
    model = train(parrots, [], load_sample_words()).categories
    assert (best(model, said), best(model, "路灯不亮")) == ("0503", "0202")


def test_a_stored_model_scores_as_the_library_does():
    texts, labels = zip(*calls(300), strict=True)
    words, said = (
        TfidfVectorizer(analyzer=extract_features, sublinear_tf=True),
        "路灯路灯下面漏雨，没见过的词",
    )
    machine = LinearSVC(C=0.7).fit(words.fit_transform(texts), labels)
    expected = dict(zip(machine.classes_, machine.decision_function(words.transform([said]))[0], strict=True))
    guesses = train([], calls(300), {}).departments.guess_labels(said)
    assert {each.label: each.score for each in guesses} == pytest.approx(expected, abs=0.005)
    assert sum(each.share for each in guesses) == pytest.approx(1)


def test_two_categories_are_told_apart_and_one_is_no_model():
    lamp, rubbish = ("路灯不亮", "0202"), ("垃圾没人清", "0101")
    model = train([lamp, rubbish], [], {}).categories
    assert (best(model, "路灯"), best(model, "垃圾")) == ("0202", "0101")
    assert train([lamp], [], {}).categories == LinearModel()
    assert LinearModel().guess_labels("路灯不亮") == []


def test_sample_words_give_way_to_enough_cases():
    lamps = [(text, "0202") for text, lead in calls(300) if lead == "CGJ"]
    samples = {"0202": "鹦鹉", "0101": "垃圾"}
    few, many = (train(each, [], samples).categories for each in (lamps[:10], lamps))
    assert few.guess_labels("鹦鹉") != few.guess_labels("")
    assert many.guess_labels("鹦鹉") == many.guess_labels("")


def test_a_threshold_is_earned_only_by_enough_distinct_cases_that_can_be_told_apart():
    random = Random(1)
    by_chance = [(text, random.choice(("CGJ", "ZJJ"))) for text, _ in calls(300)]
    assert train([], calls(300), {}).thresholds[97].share > 0.9
    for examples in (calls(150), calls(30) * 10, by_chance):
        assert train([], examples, {}).thresholds == {}


def test_digits_marks_and_the_end_of_a_long_letter_are_not_read():
    assert extract_features("3号楼, 13800000000 Wi") == extract_features("号楼 wi")
    assert extract_features("灯" * 5_000) == extract_features("灯" * 300)


def test_a_district_without_cases_begins_with_names_and_sample_words():
    model = build_from_samples(load_sample_words() | {"9999": "无人机低飞"})
    said = {
        "我家暖气片冰凉，屋里只有十二度": "0303",
        "下水道堵了，污水流得满院子都是": "0205",
        "老板拖欠我们农民工三个月工钱": "1003",
        "楼上半夜放音乐，吵得睡不着": "0502",
        "窗外总有无人机": "9999",
    }
    assert {text: best(model, text) for text in said} == said
