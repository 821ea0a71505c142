"""The hook to which notify's features attach what they do when a person is deleted."""

from chassis.features import Hook

# Statements that run in one transaction, once the stores have written. `:ids` are the deleted persons.
DELETE_ROWS = Hook[str]("services.notify.service")
