"""The codes of standard categories that tests use for what they are."""

WRONGDOING = "0702"
EMERGENCY, VIOLENCE, WATCH = "0490", "0590", "0890"
ENQUIRY = "0706"
