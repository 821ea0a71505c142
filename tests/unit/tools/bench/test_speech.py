"""The figures of the benchmark of voice reports."""

from tools.bench.speech import Clip, summarise


def test_wrong_added_and_dropped_characters_count_and_so_does_a_missing_transcript():
    clips = [Clip("路灯不亮了", "陆灯，不亮。", 2.0), Clip("停水", "又停水", 4.0), Clip("漏气了")]
    assert [result for _, result in summarise(clips)] == [
        "2 of 3",
        "60.0% (6 of 10)",
        "median 3.0 s, at most 4.0 s",
    ]
