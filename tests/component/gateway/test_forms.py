"""Forms with a file: whatever else they have is refused by name, not dropped."""

import pytest

from tests.component.gateway.cell import Cell, code_of
from tests.component.gateway.pictures import a_photo

FORM = {"content_type": "multipart/form-data; boundary=x"}


def _form(*names: str) -> bytes:
    head = 'Content-Disposition: form-data; name="{}"; filename="photo.jpg"\r\n\r\n'
    parts = (b"--x\r\n" + head.format(name).encode() + a_photo() + b"\r\n" for name in names)
    return b"".join(parts) + b"--x--\r\n"


@pytest.mark.parametrize(
    ("names", "fields"),
    [
        (("file", "file"), {"file": "only_one"}),
        (("file", "photo"), {"photo": "unknown"}),
        (("photo",), {"file": "required"}),
        ((), {"file": "required"}),
    ],
)
def test_a_form_has_one_file_and_any_other_is_refused_by_name(
    cell: Cell, names: tuple[str, ...], fields: dict[str, str]
) -> None:
    response = cell.ask("POST", "/media", token=cell.worker(), data=_form(*names), **FORM)
    assert (response.status_code, code_of(response)) == (422, "invalid")
    assert response.get_json()["fields"] == fields
    assert cell.upload_rows.kept == {}


def test_a_field_that_is_sent_twice_is_refused_by_name(cell: Cell) -> None:
    field = b'--x\r\nContent-Disposition: form-data; name="kind"\r\n\r\nphoto\r\n'
    response = cell.ask("POST", "/media", token=cell.worker(), data=field * 2 + _form("file"), **FORM)
    assert response.get_json()["fields"] == {"kind": "only_one"}
