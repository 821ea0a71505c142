import pytest

from chassis.tables.encoding import decode


@pytest.mark.parametrize("encoding", ["utf-8", "gb18030", "utf-16"])
@pytest.mark.parametrize("text", ["社区,网格\n刘熊,（）！？\n", "姓名,电话\n龙谢,（）！？\n"])
def test_a_short_text_that_is_valid_in_two_encodings_reads_as_it_was_written(text, encoding):
    assert decode(text.encode(encoding)) == text
