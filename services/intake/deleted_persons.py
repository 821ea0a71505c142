"""Decides which names and numbers of a deleted person are looked for in texts."""

import re
from uuid import UUID

from chassis.masking import find_numbers
from contracts.intake.erasure import DeletedPerson, Wording

# A shorter name, such as 文明, is often an ordinary word.
_MIN_DISTINCT_NAME_CHARS = 3
# A term in more reports of other people than this is a common word or an office's number. Without the limit,
# staff could erase any word by registering and deleting somebody of that name.
MAX_MENTIONS = 20
_INTRODUCED = re.compile(
    r"(?:我叫(?![了过他她你人来])|(?:来电人|反映人|联系人)[:：]\s*)([一-鿿]{2,4})(?![一-鿿])"
)


def list_accounts(person: DeletedPerson) -> list[UUID]:
    """Return the person's id, and the ids under which they were noted as a caller."""
    return [person.person_id, *person.callers]


def add_stated_wording(known: Wording, said: str) -> Wording:
    """Return `known`, plus the numbers in a person's own text and the name they introduce themselves by."""
    return Wording(
        passages=(*known.passages, *_INTRODUCED.findall(said)), numbers=(*known.numbers, *find_numbers(said))
    )


def list_distinct_names(person: DeletedPerson, known: Wording) -> list[str]:
    """Return the names to search for in other people's texts; none for a guest, whose name is unverified."""
    return [each for each in known.passages if person.community and len(each) >= _MIN_DISTINCT_NAME_CHARS]
