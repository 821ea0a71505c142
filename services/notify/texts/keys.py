"""The keys of all texts. Pure."""

from services.notify.texts.community import CommunityTemplate
from services.notify.texts.matters import MatterTemplate
from services.notify.texts.templates import Template
from services.notify.texts.votes import VoteTemplate

AnyTemplate = Template | VoteTemplate | CommunityTemplate | MatterTemplate
TEMPLATES: tuple[AnyTemplate, ...] = (*Template, *VoteTemplate, *CommunityTemplate, *MatterTemplate)
_BY_KEY = {each.value: each for each in TEMPLATES}


def get_template(key: str) -> AnyTemplate:
    """Return the template for a stored key."""
    return _BY_KEY[key]
