"""Removes the phrases with which a hotline opens and closes a ticket, whatever its matter. Pure."""

import re

_CALLER = "(?:市民|群众|居民|业主|网民|网友|(?:来电|来话|诉求|投诉|反映)人|服务对象)"
_SAYS = "(?:来电|致电|来话|留言|反映|反应|反馈|投诉|举报|咨询|建议|求助|表示|要求|希望|称)"
_OFFICE = "(?:[有相]关|职能|责任)(?:部门|单位)"
_SOON = "(?:尽快|及时|予以|给予|帮助|帮忙|派人)"
_ACTS = "(?:核实|核查|调查|协调|查处|处理|解决|[回答]复)"
# Only whole phrases: 市民 and 处理 alone may belong to a name, as in 市民广场 and 污水处理厂.
_STOCK_PHRASE = re.compile(
    f"{_CALLER}(?:再次|多次)?{_SAYS}+|(?:来电|致电){_SAYS}*|反映|谢谢"
    f"|(?:请求?|希?望|要求|{_OFFICE}|{_SOON}){{1,5}}(?:并?{_ACTS})+|(?:请|希望|要求)?{_OFFICE}"
)


def remove_stock_phrases(text: str) -> str:
    """Return a text with a space for each phrase such as 市民反映 or 请尽快处理."""
    return _STOCK_PHRASE.sub(" ", text)
