"""One person enters something in a browser, and the next person who needs it finds it in theirs."""

import re
from collections.abc import Callable, Mapping
from contextlib import ExitStack
from typing import Any, NamedTuple

from playwright.sync_api import Browser, Locator, Page, Response, expect

from tests.e2e.conftest import District
from tests.e2e.desk import DESK
from tests.e2e.district import a_word, eventually, new_session
from tests.e2e.phone import SIZE, WAIT_MS, handset
from tests.e2e.walking import DISPATCHER, Trail
from tests.support.browsers import find_action
from tests.unit.web.operations import OPERATIONS

_ON_PHONES = ("resident", "worker-", "officer-")


class Answer(NamedTuple):
    """How a field is filled in. `enter` gets the form and the field's name, and returns what must be read."""

    enter: Callable[[Relay, Locator, str], str]


def _field(form: Locator, name: str) -> Locator:
    return form.locator(f"[data-field='{name}']")


def word(at: str = "") -> Answer:
    """Type a word that nobody else has written; `at` selects the input of a form that is made by hand."""

    def enter(_: Relay, form: Locator, name: str) -> str:
        typed = a_word()
        (form.locator(at) if at else _field(form, name).locator("textarea, input")).fill(f"写了{typed}")
        return typed

    return Answer(enter)


def value(typed: str, shown: str, at: str = "") -> Answer:
    """Type a number."""

    def enter(_: Relay, form: Locator, name: str) -> str:
        (form.locator(at) if at else _field(form, name).locator("input")).fill(typed)
        return shown

    return Answer(enter)


def day(ahead: int) -> Answer:
    """Choose a day, so many ahead of today."""

    def enter(relay: Relay, form: Locator, name: str) -> str:
        chosen = relay.trail.day(ahead)
        _field(form, name).locator("input").fill(str(chosen))
        return f"{chosen.month}月{chosen.day}日"

    return Answer(enter)


def tap(label: str, shown: str = "") -> Answer:
    """Tap a choice or a tick box."""

    def enter(_: Relay, form: Locator, name: str) -> str:
        field = _field(form, name)
        (field if field.count() else form).get_by_text(re.compile(f"^{label}")).first.click()
        return shown or label

    return Answer(enter)


def select(label: str, shown: str) -> Answer:
    """Choose from the form's one drop-down list."""

    def enter(_: Relay, form: Locator, _name: str) -> str:
        form.locator("select").select_option(label=label)
        return shown

    return Answer(enter)


def pick(name_in_list: str, button: str = "", shown: str = "") -> Answer:
    """Find something in a long list."""

    def enter(_: Relay, form: Locator, name: str) -> str:
        (form.locator(button) if button else _field(form, name).locator("> .field > .pick > .button")).click()
        dialog = form.page.get_by_role("dialog")
        dialog.get_by_role("combobox").fill(name_in_list)
        dialog.get_by_role("option").filter(has_text=name_in_list).first.click()
        return shown or name_in_list

    return Answer(enter)


def implied(shown: str) -> Answer:
    """The form fills it in by itself, or from another answer."""
    return Answer(lambda *_: shown)


class Move(NamedTuple):
    """Somebody fills in the form of an operation, and `reader` needs every answer.

    `button` opens the form, on the case's own page unless `page` gives another, and `taps` unfold its fields.
    `then` brings the case to its reader. They find the answers in the last line of the story that is called
    `line`, else anywhere on the page, after tapping `reveal`.
    """

    by: str
    operation: str
    answers: Mapping[str, Answer]
    reader: str
    button: str = ""
    line: str = ""
    photos: int = 0
    page: Callable[[Relay], str] | None = None
    form: str = "form.asked"
    reveal: str = ""
    taps: tuple[str, ...] = ()
    then: Callable[[Relay], object] | None = None


Step = Move | Callable[["Relay"], object]


class Relay:
    """The people of one case, each at their own screen."""

    def __init__(self, district: District, browser: Browser, windows: ExitStack) -> None:
        self.trail = Trail(district)
        self.case_id = ""
        self.notes: dict[str, str] = {}
        self._district, self._browser, self._windows = district, browser, windows
        self._pages: dict[str, Page] = {}

    def run(self, steps: tuple[Step, ...]) -> None:
        """Take the steps in turn; those that are no moves bring the case to where the next one starts."""
        for step in steps:
            if isinstance(step, Move):
                shown = self._enter(step)
                if step.then:
                    step.then(self)
                self._read(step, shown)
            else:
                step(self)

    def order_of(self, department: str) -> str:
        """Return the id of a department's newest order for the case; empty while it has none."""
        orders = self.trail.person(DISPATCHER).get(f"/cases/{self.case_id}/orders").json()["items"]
        own = (each for each in orders if department in (each["department"], *each["co_handlers"]))
        return next((str(each["order_id"]) for each in own), "")

    def _enter(self, move: Move) -> dict[str, str]:
        page = self._open(move.by, move.page(self) if move.page else "")
        if move.button:
            # A meeting lists other cases too.
            number = self.trail.case(self.case_id)["number"] if self.case_id and move.page else ""
            within = page.locator("main li", has_text=number) if move.page else page
            find_action(within, move.button).click()
        form = page.locator(move.form)
        form.wait_for()
        for label in move.taps:
            form.or_(page.locator(".requests")).get_by_text(label, exact=True).click()
        shown = {name: answer.enter(self, form, name) for name, answer in move.answers.items()}
        for camera in range(move.photos):
            form.locator("input[type=file]").nth(camera).set_input_files(str(self._district.photo))
            form.locator(".shot, li img").nth(camera).wait_for()
        with page.expect_response(lambda answer: _is_answer_to(move.operation, answer)) as sent:
            # The button of the window, or of a resident, stands in the page's bar, outside its form.
            in_bar = page.locator(f"button[form='{form.get_attribute('id')}']")
            form.locator("button:not([type=button])").or_(in_bar).click()
        assert sent.value.ok, f"{move.operation}: {sent.value.text()}"
        body, path = sent.value.request.post_data_json, OPERATIONS[move.operation].path
        assert [name for name in shown if not _has(body, name) and f"{{{name}}}" not in path] == []
        if not self.case_id:
            self.case_id = sent.value.json()["case_id"]
        return shown

    def _read(self, move: Move, shown: dict[str, str]) -> None:
        page = self._open(move.reader)
        if move.reveal:
            page.get_by_role("button", name=move.reveal).click()
        lines = page.locator(".story li").filter(has=page.locator(".deed", has_text=move.line))
        # A desk lists the newest line first.
        newest = lines.first if page.viewport_size == DESK else lines.last
        # On a phone a short report is the heading, which stands above `main`.
        places = newest if move.line else page.locator("main, h1")
        for name, text in shown.items():
            expect(places, f"{move.reader} needs {move.operation}.{name}").to_contain_text(
                [text], timeout=WAIT_MS
            )

    def _open(self, login: str, path: str = "") -> Page:
        """Open a page for somebody, by default the case or their order. `login@desk` sits at a desk."""
        name, _, room = login.partition("@")
        if login not in self._pages:
            size = SIZE if name.startswith(_ON_PHONES) and not room else DESK
            window = handset(self._browser, self._district.base, viewport=size, service_workers="block")
            self._windows.enter_context(window).use_session(new_session(self._district.base, name))
            self._pages[login] = window.context.new_page()
            self._pages[login].on("dialog", lambda question: question.accept())
        if not path and name.startswith("officer-"):
            department = name.removeprefix("officer-").upper()
            path = f"/orders/{eventually(lambda: self.order_of(department), bool)}"
        page = self._pages[login]
        page.goto("about:blank")
        page.goto(f"{self._district.base}{path or f'/cases/{self.case_id}'}")
        return page


def _is_answer_to(operation: str, answer: Response) -> bool:
    path = re.sub(r"{\w+}", "[^/]+", OPERATIONS[operation].path)
    return answer.request.method == "POST" and re.search(f"/api/v1{path}$", answer.url) is not None


def _has(body: Any, name: str) -> bool:
    """Return whether a request's body has a field, such as `contact.note`."""
    for part in name.split("."):
        body = body.get(part) if isinstance(body, dict) else None
    return body not in (None, "", [])
