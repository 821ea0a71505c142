"""Nobody signs in to a demo whose clock is still in the past."""

from pathlib import Path

from werkzeug import Client, Response

from gateway.loading_page import with_loading_page

HTML = {"Accept": "text/html"}


def test_browsers_wait_for_the_sample_data_and_the_api_does_not(tmp_path: Path) -> None:
    journal = tmp_path / "first-cases"
    journal.touch()
    client = Client(with_loading_page(Response("ready"), str(journal)))
    waiting = client.get("/cases", headers=HTML)
    assert "Preparing the demo" in waiting.text
    assert (waiting.headers["Refresh"], waiting.headers["Cache-Control"]) == ("2", "no-store")
    assert client.get("/api/v1/cases").text == "ready"
    journal.unlink()
    assert client.get("/cases", headers=HTML).text == "ready"


def test_a_gateway_without_a_journal_never_waits() -> None:
    assert Client(with_loading_page(Response("ready"), "")).get("/", headers=HTML).text == "ready"
