"""What a phone keeps in its IndexedDB."""

from pathlib import Path

from playwright.sync_api import Page

from tests.e2e.district import a_word, eventually
from tests.e2e.phone import report

_READ = """async () => {
  const result = request => new Promise(done => (request.onsuccess = () => done(request.result)))
  const database = await result(indexedDB.open('qiaotou'))
  const store = name => database.transaction(name).objectStore(name)
  const entries = await result(store('entries').getAll())
  const kinds = [
    ...(await result(store('facts').getAllKeys())).map(key => key.split(' ')[0]),
    ...entries.map(({ state }) => `entry ${state}`),
    ...(await result(store('bytes').getAllKeys())).map(() => 'file'),
  ]
  const all = await Promise.all([...database.objectStoreNames].map(name => result(store(name).getAll())))
  database.close()
  return { kinds, text: JSON.stringify([all, localStorage]) }
}"""
_NOBODYS = {"categories", "places", "learntAt"}


def stored_kinds(page: Page) -> set[str]:
    """Return the kinds of what the phone stores of somebody."""
    return set(page.evaluate(_READ)["kinds"]) - _NOBODYS


def stored_text(page: Page) -> str:
    """Return everything that the phone stores, as JSON."""
    return str(page.evaluate(_READ)["text"])


def leave_unsent(page: Page, photo: Path) -> None:
    """Write a report that cannot be sent until `**/api/v1/cases` is unrouted."""
    page.route("**/api/v1/cases", lambda route: route.abort())
    report(page, f"单元门口的扶手松了 {a_word()}", photo)
    eventually(lambda: stored_kinds(page), lambda kinds: {"copy", "entry waiting", "file"} <= kinds)
