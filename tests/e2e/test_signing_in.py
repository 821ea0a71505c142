"""Signing in with a window code, or with a number that staff have entered."""

from uuid import uuid4

from tests.e2e import http_client
from tests.e2e.district import Person, a_report, a_word, eventually
from tests.e2e.neighbours import signed_in
from tests.e2e.planting import new_phone

HOME, GRID = "c02-g03-s21-d5-h501", "c02-g03"
# A child: no roll that another test asks for counts her.
CHILD = {"household": HOME, "birthday": "2016-04-02", "relation": "other", "since": "2016-04-02"}


def registered(district, **more):
    answer = district.person("clerk-c02").post("/people", CHILD | {"name": f"司马{uuid4().hex[:6]}"} | more)
    return answer.json()["person_id"]


def test_a_window_code_hides_every_confidential_report_but_those_of_its_own_session(district):
    number = new_phone()
    person_id = registered(district, phone=number)
    code = district.person("clerk-c02").post(f"/people/{person_id}/window-codes").json()["code"]
    opened = http_client.post(f"{district.base}/api/v1/sessions/window", json={"code": code}).json()
    at_window, at_home = (
        Person(district.base, opened["token"], district._document),
        signed_in(district, number),
    )
    text = f"路灯不亮 {a_word()}"
    plain, hidden, own = (
        who.post("/cases", a_report(grid=GRID, text=text, confidential=confidential)).json()["case_id"]
        for who, confidential in ((at_home, False), (at_home, True), (at_window, True))
    )
    assert hidden in at_home.post("/cases/nearby", {"grid": GRID, "text": text}).text
    assert hidden not in at_window.post("/cases/nearby", {"grid": GRID, "text": text}).text
    assert {each["case_id"] for each in at_window.get("/cases").json()["items"]} == {plain, own}
    assert hidden not in at_window.post("/cases/search", {"q": text.split()[1]}).text
    assert [at_window.get(f"/cases/{each}").status_code for each in (plain, hidden, own)] == [200, 404, 200]
    assert at_window.post(f"/cases/{hidden}/confidentiality/lifting", {}).status_code == 404
    assert "window_code" in at_home.get("/me/data").text
    assert at_window.post(f"/cases/{plain}/withdrawal", {}).status_code == 403
    assert not at_window.get(f"/cases/{plain}").json()["actions"]
    assert at_window.post(f"/cases/{own}/withdrawal", {}).status_code == 200
    for who, case, marks in ((at_home, own, 2), (at_home, plain, 0), (district.person("clerk-c02"), own, 0)):
        assert who.get(f"/cases/{case}/timeline").text.count("window_code") == marks
    for each in (plain, hidden):
        at_home.post(f"/cases/{each}/withdrawal", {})


def with_new_number(district, person_id):
    change = {"phone": new_phone(), "reason": "本人更换号码"}
    assert (
        district.person("committee-c02").post(f"/people/{person_id}/corrections", change).status_code == 200
    )
    return change["phone"]


def test_a_changed_number_opens_earlier_confidential_reports_only_once_it_is_confirmed(district):
    old, text = new_phone(), f"路灯不亮 {a_word()}"
    person_id, dispatcher = registered(district, phone=old), district.person("dispatcher")

    def reported(who, **more):
        return who.post("/cases", a_report(grid=GRID, text=text, **more)).json()["case_id"]

    before, main = signed_in(district, old), reported(district.person("resident"), category=None)
    plain, hidden, merged = (reported(before, confidential=each) for each in (False, True, True))
    assert dispatcher.post(f"/cases/{merged}/merge", {"master": main}).status_code == 200
    eventually(lambda: "case.merged" in before.get("/messages").text, bool)
    number = with_new_number(district, person_id)
    after = signed_in(district, number)
    later = reported(after, confidential=True)

    def known(path):
        answer = after.get(path).text
        return {each for each in (plain, hidden, merged, main, later) if each in answer}

    eventually(lambda: later in known("/messages"), bool)
    for path in ("/cases", "/me/data", "/messages", "/messages?threads=true"):
        assert known(path) == {plain, later}, path
    eventually(lambda: after.get("/messages").json()["unread"], lambda unread: unread == 3)
    assert hidden not in after.post("/cases/search", {"q": text.split()[1]}).text
    assert hidden not in after.post("/cases/nearby", {"grid": GRID, "text": text}).text
    for path in (main, hidden, f"{hidden}/timeline", f"{hidden}/orders", f"{hidden}/evidence"):
        assert after.get(f"/cases/{path}").status_code == 404, path
    assert after.post(f"/cases/{hidden}/confidentiality/lifting", {}).status_code == 404
    assert after.get(f"/media/{uuid4()}").status_code == 403

    confirmation = {"person_id": person_id, "phone": number, "checked": "at_centre"}
    assert district.person("inspector").post("/phones/confirmations", confirmation).status_code == 200
    eventually(lambda: known("/me/data") >= {hidden, merged, main}, bool)
    for each in (plain, hidden, later):
        after.post(f"/cases/{each}/withdrawal", {})
