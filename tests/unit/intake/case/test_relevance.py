import pytest

from services.intake.search.relevance import interpret_search, score_relevance
from services.sample_words import load_sample_words


@pytest.mark.parametrize(
    ("typed", "closer", "further"),
    [
        ("乱停车", "门口有车违停", "物业多收停车费"),
        ("工地噪音", "工地半夜还在施工 噪音很大", "邻居唱歌有噪音"),
        ("井盖坏了", "人行道上有一个井盖破损", "电梯坏了"),
        ("路面坑洼", "路面到处坑坑洼洼", "有人在马路上摆摊"),
    ],
)
def test_the_same_matter_ranks_above_a_shared_word(typed: str, closer: str, further: str) -> None:
    meaning = interpret_search((typed,), load_sample_words())
    assert score_relevance(meaning, closer, "", None) > score_relevance(meaning, further, "", None)


def test_one_stray_word_does_not_outweigh_another_category() -> None:
    meaning = interpret_search(("路灯不亮",), load_sample_words())
    assert score_relevance(meaning, "灯杆上贴满了纸", "", None) > 0
    assert score_relevance(meaning, "灯杆上贴满了纸", "", "0102") == 0
