"""What is private for another reason than its procedure, each planted with the readers who may find it."""

from collections import defaultdict
from contextlib import ExitStack
from typing import Any

from contracts.procedures import CENTRE
from contracts.vocabulary import Role
from tests.e2e.district import Person, a_photo, a_report, eventually
from tests.e2e.planting import CATEGORY, COMMUNITY, GRID, HOME, NEXT_DOOR, Scene, posted
from tests.support import clock

# The officers of these departments read as "lead", "accused department" and "rescuer".
LEAD, ACCUSED, RESCUER = "XFJ", "CGJ", "GAF"
PETITION, HEATING = "0703", "0303"
AT_CENTRE = frozenset({*CENTRE, "reporter"})
VIOLENCE, GAS = "我丈夫拿刀要砍我，救命", "楼道里燃气泄漏了"


class PrivateMatters(Scene):
    """Plants for the readers of a subclass; `allowed` names all who find each planted thing.

    `dangers` are the cases about a danger to a person. Scenes share a cell, so the words of each begin at
    another `first_character`.
    """

    first_character = 0x9D00

    def plant_private_matters(self, cleanup: ExitStack) -> None:
        self.allowed: dict[str, set[str]] = defaultdict(set)
        self.dangers: list[dict[str, Any]] = []
        self._cleanup = cleanup
        self._reporter: Person = self.readers["reporter"].person
        self._centre: Person = self.readers[Role.DISPATCHER].person
        self._plant_unread_reports()
        self._plant_later_words()
        self._plant_dangers()
        self._plant_splits()
        self._plant_household_after_merge()
        self._plant_mediation()
        self._plant_incident()
        self._plant_task()
        self._plant_election()
        self._note_orders()

    def _note_orders(self) -> None:
        clock.drain(self.district)
        for case_id in list(self.files):
            orders = self._centre.get(f"/cases/{case_id}/orders").json()["items"]
            self.ids["order_id"] += [each["order_id"] for each in orders]
            self.files |= {each["order_id"]: self.files[case_id] for each in orders}

    def _word(self, name: str, readers: set[str] | frozenset[str]) -> str:
        """Return four characters that nothing else contains."""
        word = "".join(chr(self.first_character + 4 * len(self.words) + n) for n in range(4))
        self.words[name], self.allowed[name] = (word,), set(readers)
        return word

    def _said(
        self, name: str, text: str, readers: set[str] | frozenset[str], *, with_photo: bool = True
    ) -> dict[str, Any]:
        """Return the reporter's words and her photo."""
        said: dict[str, Any] = {"text": f"{self._word(f'{name}: words', readers)}，{text}"}
        self.searchable += (f"{name}: words",)
        if with_photo:
            colour = f"#{16 + 16 * len(self.photos):02x}e0a0"
            self.photos[f"{name}: photo"], self.allowed[f"{name}: photo"] = colour, set(readers)
            said["evidence"] = [self._reporter.upload(a_photo(colour)).json()["media_id"]]
        return said

    def _note(self, case_id: str, files: list[str] | None = None) -> str:
        """Have a case and its files asked for; return its path."""
        if case_id not in self.ids["case_id"]:
            self.ids["case_id"].append(case_id)
        self.files[case_id] = [*self.files.get(case_id, ()), *(files or ())]
        return f"/cases/{case_id}"

    def _private_report(
        self,
        name: str,
        text: str,
        readers: set[str] | frozenset[str],
        *,
        called_out: bool = False,
        **more: Any,
    ) -> dict[str, Any]:
        """Report from home; the grid worker who is `called_out` gets the address too."""
        # An inspector gets only the address of a hidden case, which she verifies.
        with_address = {*readers, *([Role.GRID_WORKER] if called_out else [])} - {Role.INSPECTOR}
        address = self._word(f"{name}: address", with_address)
        said = self._said(name, text, readers) | {"grid": None, "household": HOME, "address": address}
        case = posted(self._reporter, "/cases", a_report(**said | {"category": None} | more))
        self._note(case["case_id"], said["evidence"])
        self.at_home[case["case_id"]] = f"{name}: address"
        self.ids["number"].append(case["number"])
        return case

    def _repair(self) -> str:
        """Report something that the whole community reads, and return the id of its case."""
        case_id: str = posted(self._reporter, "/cases", a_report(grid=GRID, category=None))["case_id"]
        self._classify(case_id, CATEGORY)
        return case_id

    def _classify(self, case_id: str, category: str) -> None:
        body = {"category": category, "lead": LEAD}
        posted(self._centre, f"{self._note(case_id)}/classification", body)

    def _add_words(self, case_id: str, said: dict[str, Any]) -> None:
        posted(self._reporter, f"{self._note(case_id, said.get('evidence'))}/additions", said)

    def _made_from(self, case_id: str) -> str:
        """Return the id of the case that was last made from one, and have it asked for the same files."""
        second: str = self._centre.get(f"/cases/{case_id}").json()["split_with"][-1]
        self._note(second, self.files[case_id])
        return second

    def _confirm(self, case_id: str) -> None:
        """Send the rescuer now, and take the alarm off the shared cell's desks afterwards."""
        posted(self._centre, f"/cases/{case_id}/danger/confirmation", {})
        self._cleanup.callback(self._centre.post, f"/cases/{case_id}/danger/dismissal", {})

    def _plant_unread_reports(self) -> None:
        unclassified = self._private_report("unclassified", "不给她买水果就不给我报修。", AT_CENTRE)
        named = self._private_report("names a post", "路灯不亮，网格员来看过。", AT_CENTRE, category=CATEGORY)
        for case in (unclassified, named):
            self._cleanup.callback(self._reporter.post, f"/cases/{case['case_id']}/withdrawal", {})

    def _plant_later_words(self) -> None:
        """A gas leak is the community's business, but its rescue gets all that is said of the repair."""
        self._add_words(self._repair(), self._said("later words", "网格员让我先买水果。", AT_CENTRE))

        quoted = self._repair()
        self._add_words(quoted, self._said("later words that a rescue quotes", "主任来过了。", AT_CENTRE))
        self._rescue_from_gas(quoted)

        answered = self._repair()
        rescue = self._rescue_from_gas(answered)
        self.complete(self._centre, answered, "灯泡已经更换。")
        said = self._said("later words that are passed to a rescue", VIOLENCE, AT_CENTRE | {"lead"})
        self._add_words(answered, said)
        self._note(rescue, said["evidence"])

    def _rescue_from_gas(self, case_id: str) -> str:
        self._add_words(case_id, {"text": GAS})
        self._confirm(case_id)
        return self._made_from(case_id)

    def _plant_dangers(self) -> None:
        danger = self._private_report("danger", VIOLENCE, AT_CENTRE | {"rescuer"}, called_out=True)
        self._confirm(danger["case_id"])
        self.dangers.append(danger)

        named = self._private_report(
            "danger that names a post", f"网格员不管，{VIOLENCE}", AT_CENTRE | {"rescuer"}
        )
        self._confirm(named["case_id"])
        self.allowed["danger that names a post: address"].add(Role.INSPECTOR)
        self.dangers.append(named)

        text = "网格员带人上门报复，正在打我爸，救命"
        complaint = self._private_report("rescued complaint", text, AT_CENTRE, complaint=True, danger=True)
        self._cleanup.callback(self._centre.post, f"/cases/{complaint['case_id']}/danger/dismissal", {})
        self.allowed["rescued complaint: address"] |= {"rescuer", Role.INSPECTOR}
        rescue = self._made_from(complaint["case_id"])
        self.at_home[rescue] = "rescued complaint: address"
        self.dangers.append(self._centre.get(f"/cases/{rescue}").json())

    def _plant_splits(self) -> None:
        with_lead = AT_CENTRE | {"lead"}
        petition = self._private_report("petition that is split", "补偿款至今没有发。", with_lead)["case_id"]
        self._classify(petition, PETITION)
        self.at_home[self._split(petition, "split")] = "petition that is split: address"

        repair = self._repair()
        self._split(repair, "split before its first case became private")
        correction = {
            "category": PETITION,
            "lead": LEAD,
            "reason": "核实后属于信访事项。",
        }
        posted(self._centre, f"/cases/{repair}/category", correction)

    def _split(self, case_id: str, name: str) -> str:
        said = self._said(name, "门前的路灯不亮。", AT_CENTRE | {"lead"}, with_photo=False)
        posted(self._centre, f"/cases/{case_id}/split", said)
        second = self._made_from(case_id)
        self._classify(second, CATEGORY)
        return second

    def _plant_household_after_merge(self) -> None:
        """An open repair is merged into a petition, and is not fixed when that has been checked."""
        main = posted(self._reporter, "/cases", a_report(grid=GRID, category=None))["case_id"]
        self._classify(main, PETITION)
        own = self._repair()
        posted(self._centre, f"/cases/{own}/merge", {"master": main})
        self.complete(self._centre, main, "已经答复来访人。")
        posted(self._centre, f"/cases/{main}/checks", {})
        said = self._said("household after a merge", "我家还没有解决。", AT_CENTRE, with_photo=False)
        posted(
            self._reporter,
            f"/cases/{own}/outcome",
            {"fixed": False, "channel": "app", "reason": said["text"]},
        )
        self._cleanup.callback(self._reporter.post, f"/cases/{own}/withdrawal", {})

    def complete(self, centre: Person, case_id: str, result: str) -> tuple[str, list[str]]:
        """Have the lead answer a case; return the ids of its order and of the result's photo."""
        lead = self.readers["lead"].person
        (order,) = eventually(lambda: centre.get(f"/cases/{case_id}/orders").json()["items"], bool)
        path, files = f"/department/orders/{order['order_id']}", [lead.photo()]
        posted(lead, f"{path}/signature", {})
        contact = {"at": order["offered_at"], "channel": "phone"}
        posted(lead, f"{path}/completion", {"text": result, "contact": contact, "evidence": files})
        centre.case_when(case_id, "answered")
        return order["order_id"], files

    def _plant_mediation(self) -> None:
        """The violence that comes up in a meeting becomes a confidential case, which quotes the dispute."""
        parties = [self.id_of("reporter"), self.id_of("flatmate")]
        text = self._word("mediation: words", AT_CENTRE | {"window code", Role.CLERK, Role.COMMITTEE})
        dispute = {
            "category": "0602",
            "text": f"{text}，两家为噪音争吵。",
            "parties": parties,
            "violence": False,
        }
        dispute |= {"household": HOME, "occurred_at": a_report()["occurred_at"]}
        path = self._note(posted(self.clerk, "/disputes", dispute)["case_id"])
        clock.drain(self.district)
        consents = [{"person_id": each, "agrees": True} for each in parties]
        posted(self.clerk, f"{path}/mediation", {"parties": consents, "violence": False})
        heard = f"{self._word('mediation: violence', CENTRE)}，她说以前挨过打。"
        posted(self.clerk, f"{path}/mediation/meetings", {"on": self.today, "text": heard, "violence": True})
        (police,) = eventually(
            lambda: self._centre.post("/cases/search", {"q": heard[:4]}).json()["items"], bool
        )
        self._note(police["case_id"])

    def _plant_incident(self) -> None:
        """Its page lists the area's reports and dangers. It ends, or other tests' reports would join it."""
        terms = {
            "title": "换热站故障停暖",
            "category": HEATING,
            "lead": LEAD,
            "places": [GRID],
        }
        incident = posted(self._centre, "/incidents", {"terms": terms, "text": "正在抢修。"})["incident_id"]
        self.ids["incident_id"].append(incident)
        self._note(incident)
        staff = set(self.readers) & set(Role)
        note = self._word("incident: note", staff)
        posted(self._centre, f"/incidents/{incident}/notes", {"text": f"{note}，早班请接着送电暖器。"})

        joining = a_report(
            grid=GRID,
            category=HEATING,
            text="家里暖气不热。",
            incident=incident,
            separate=False,
        )
        joined = posted(self._reporter, "/cases", joining)
        assert joined["incident_id"] == incident
        said = self._said("later danger", VIOLENCE, AT_CENTRE | {"rescuer", "lead"})
        self._add_words(joined["case_id"], said)
        later = self._made_from(joined["case_id"])
        self._confirm(later)
        self.dangers.append(self._centre.get(f"/cases/{later}").json())

        other = posted(self._reporter, "/cases", joining | {"text": "暖气片还是凉的。"})["case_id"]
        self._add_words(
            other, self._said("later words that a later danger quotes", "居委会不管。", AT_CENTRE)
        )
        self._add_words(other, {"text": GAS})
        self._confirm(self._made_from(other))

        self.complete(self._centre, incident, "循环泵已经更换。")
        posted(self._centre, f"/incidents/{incident}/end", {"text": "供热已经恢复。"})
        # The household's own case goes to the incident's lead by rule, with what she had added.
        posted(self._reporter, f"/cases/{joined['case_id']}/outcome", {"fixed": False, "channel": "app"})

    def _plant_task(self) -> None:
        """A department asks for a list of names, and the clerk releases one without the phone numbers."""
        officer = self.readers["accused department"].person
        name = self._word("task: name", {"accused department", Role.CLERK, Role.GRID_WORKER})
        person = {"name": name, "birthday": "1915-03-07", "relation": "other", "since": "2012-06-01"}
        posted(self.clerk, "/people", person | {"household": NEXT_DOOR})
        request = {"kind": "list", "people": {"min_age": 105}, "wants_names": True}
        task = {
            "community": COMMUNITY,
            "item": "environment_help",
            "text": "提供高龄老人名单，以便上门收运。",
        }
        dates = {"due_on": self.today, "funding_on": self.today, "funding_fen": 20_000}
        task_id = posted(officer, "/tasks", task | dates | {"request": request})["task_id"]
        self.ids["task_id"].append(task_id)
        reason = self._word("task: reason", {"accused department", Role.CLERK, Role.COMMITTEE})
        posted(
            self.clerk,
            f"/tasks/{task_id}/release",
            {"columns": ["name"], "reason": f"{reason}，用于上门收运。"},
        )
        self._cleanup.callback(self.clerk.post, f"/tasks/{task_id}/completion", {"text": "名单已经提供。"})

    def _plant_election(self) -> None:
        """The election committee strikes the flatmate off the roll, for a private reason."""
        others = [self.registered(NEXT_DOOR)[0] for _ in range(2)]
        members = {"community": COMMUNITY, "members": [self.id_of("chair"), *others]}
        election = posted(self._centre, "/elections", members)["election_id"]
        self.ids["election_id"].append(election)
        path = f"/elections/{election}"
        self._cleanup.callback(self._centre.post, f"{path}/calling-off", {"reason": "选举改期，另行公告。"})
        clock.drain(self.district)
        reason = self._word(
            "election: ruling", {"chair", "flatmate", Role.CLERK, Role.COMMITTEE, Role.DISPATCHER}
        )
        ruling = {"person_id": self.id_of("flatmate"), "ground": "deprived_of_rights"}
        chair = self.readers["chair"].person
        posted(chair, f"{path}/rulings/removals", ruling | {"reason": f"{reason}，已查验判决书。"})
