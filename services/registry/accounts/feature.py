"""Accounts, passwords, second factors and the posts of staff."""

from chassis.features import Every, Feature, erased, kept
from services.registry.accounts import (
    colleagues,
    election_members,
    email_addresses,
    grids,
    handlers,
    invitations,
    provider_queries,
    queries,
    second_factor_queries,
    staff_handlers,
    staff_queries,
)
from services.registry.accounts.staffing import handlers as staffing_handlers

ACCOUNTS = Feature(
    commands=(*handlers.COMMANDS, *staff_handlers.COMMANDS),
    queries=(
        *queries.QUERIES,
        *staff_queries.QUERIES,
        *staffing_handlers.QUERIES,
        *colleagues.QUERIES,
        *grids.QUERIES,
        *invitations.QUERIES,
        *email_addresses.QUERIES,
        *second_factor_queries.QUERIES,
        *provider_queries.QUERIES,
        *election_members.QUERIES,
    ),
    events=election_members.EVENTS,
    timers=(
        Every("forget_old_failures", queries.forget_old_failures, seconds=60.0),
        Every("follow_the_calendar", staff_handlers.publish_appointment_changes, seconds=60.0),
    ),
    tables=(
        erased("account", "credential", "invitation", "recovery_code", "second_factor"),
        kept("account_entry", why="it is a part of the audit chain, which must not change"),
        kept("failed_sign_in", why="it has hashes of logins, only for as long as they limit attempts"),
        kept("identity", why="it links the accounts of staff to a sign-in provider; residents have none"),
    ),
)
