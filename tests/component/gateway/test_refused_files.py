"""Whoever chooses a file that cannot be used learns what it is and what to do, in their language."""

import ast
from io import BytesIO
from pathlib import Path
from zipfile import ZipFile

import pytest

import gateway.media
from contracts.translations import SENTENCES
from tests.component.gateway.cell import Cell
from tests.component.gateway.pictures import a_photo

CODE = Path(gateway.media.__file__).parent


def _office(*names: str) -> bytes:
    file = BytesIO()
    with ZipFile(file, "w") as opened:
        for name in ("[Content_Types].xml", *names):
            opened.writestr(name, "<Types/>")
    return file.getvalue()


@pytest.mark.parametrize(
    ("content", "zh", "en"),
    [
        (b"", "您选的文件是空文件", "you chose a file without content"),
        (b"GIF89a" + bytes(100), "您选的文件是GIF动图", "you chose a GIF"),
        (b"\xd0\xcf\x11\xe0" + bytes(600), "您选的文件是Excel、PPT等办公文件", None),
        (_office(), "您选的文件是Excel、PPT等办公文件", "you chose a spreadsheet or other office file"),
        (_office("word/document.xml", "word/vbaProject.bin"), "您选的文件是Excel、PPT等办公文件", None),
        (b"PK\x03\x04" + bytes(100), "您选的文件是压缩包", None),
        (b"\0\0\0\x1cftypM4A " + bytes(100), "录音无法播放，请重录或另选一个", None),
        (b"\0\0\0\x1cftypavif" + bytes(100), "您选的文件是其他格式的图片", None),
        (
            a_photo()[:400],
            "照片已损坏或不完整，请重新拍摄或另选一张",
            "the picture is damaged; take it again or choose another",
        ),
    ],
)
def test_a_refusal_names_the_file(cell: Cell, content: bytes, zh: str, en: str | None) -> None:
    refused = cell.upload(content, token=cell.worker()).get_json()
    assert (refused["code"], refused["detail"]) == ("media_type_refused", zh)
    assert "请上传照片" in refused["title"]
    if en is not None:
        cell.client.environ_base["HTTP_ACCEPT_LANGUAGE"] = "en"
        refused = cell.upload(content, token=cell.worker()).get_json()
        assert refused["detail"] == en


def test_every_sentence_about_a_file_is_known_in_chinese() -> None:
    said = {
        argument.value
        for file in CODE.glob("*.py")
        for node in ast.walk(ast.parse(file.read_text(encoding="utf-8")))
        if isinstance(node, ast.Raise) and isinstance(node.exc, ast.Call)
        for argument in node.exc.args
        if isinstance(argument, ast.Constant) and isinstance(argument.value, str)
    }
    assert said - SENTENCES.keys() == {"a path outside of the media folder"}
