"""The groups in which a viewer shows the tags of the public API. Each of them belongs to one."""

from collections.abc import Collection, Mapping
from typing import Any

TAG_GROUPS: Mapping[str, tuple[str, ...]] = {
    "Signing in": ("sessions", "guests", "accounts"),
    "Reports and cases": (
        *("cases", "media", "uploads", "files", "reporter", "nearby", "tickets", "triage", "danger"),
        *("confidentiality", "follow-up", "outcomes", "corrections"),
    ),
    "Work orders": (
        "department",
        "officer",
        "handing-in",
        "reaching",
        "steering",
        "drafts",
        "orders",
        "conclusions",
    ),
    "Incidents": ("incidents", "incident_page", "joining"),
    "Lists and figures": ("search", "table", "exports", "figures"),
    "Hearings and votes": (
        "topics",
        "hearings",
        "assemblies",
        "decision_rules",
        "votes",
        "ballots",
        "bundles",
    ),
    "Residents": ("people", "history", "imports", "own data"),
    "Messages": ("messages", "announcements", "live"),
    "The district": ("district", "reference", "reference changes"),
    "Operations": ("system", "operations"),
}


def group_tags(tags: Collection[str]) -> list[dict[str, Any]]:
    """Return the value of `x-tagGroups` for a document with these tags."""
    found = {name: [each for each in group if each in tags] for name, group in TAG_GROUPS.items()}
    return [{"name": name, "tags": group} for name, group in found.items() if group]
