"""Why a file cannot be read. Pure."""

from chassis.refusal import Field, Invalid


class InvalidFile(Invalid):
    """The file cannot be read at all; `file` gives the reason as a code word."""

    def __init__(self, word: str, **further: Field) -> None:
        super().__init__("", file=word, **further)


class Unreadable(ValueError):  # noqa: N818 - an answer to whoever filled in the cell
    """A cell cannot be read; `code` is the reason as a code word."""

    def __init__(self, code: str) -> None:
        super().__init__(code)
        self.code = code
