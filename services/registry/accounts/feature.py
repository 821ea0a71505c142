"""Accounts, passwords, second factors and the posts of staff."""

from chassis.features import NO_DEADLINE, Every, Feature, erased, impersonal, kept
from services.registry.accounts import (
    colleagues,
    deletion,
    election_members,
    email_addresses,
    grants,
    grids,
    handlers,
    invitations,
    local_staff,
    officers,
    provider_queries,
    queries,
    second_factor,
    second_factor_queries,
    staff_handlers,
    staff_queries,
    vacancies,
)
from services.registry.accounts.matters import MATTERS
from services.registry.accounts.staffing import handlers as staffing_handlers
from services.registry.hooks import (
    COUNT_OFFICERS,
    DELETE_ROWS,
    DELETE_UNREADABLE,
    ENCRYPTED_TABLES,
    END_ROLES,
    EncryptedTable,
)

ACCOUNTS = Feature(
    commands=(*handlers.COMMANDS, *staff_handlers.COMMANDS),
    queries=(
        *queries.QUERIES,
        *staff_queries.QUERIES,
        *staffing_handlers.QUERIES,
        *colleagues.QUERIES,
        *grants.QUERIES,
        *grids.QUERIES,
        *invitations.QUERIES,
        *email_addresses.QUERIES,
        *second_factor_queries.QUERIES,
        *provider_queries.QUERIES,
        *election_members.QUERIES,
    ),
    events=election_members.EVENTS,
    timers=(
        Every(
            "publish_vacancies",
            vacancies.publish_vacancies,
            seconds=10.0,
            eager=True,
            exclusive=True,
            wakes_at=NO_DEADLINE,
        ),
        Every("forget_old_failures", queries.delete_old_failures, seconds=60.0),
        Every("follow_the_calendar", staff_handlers.publish_appointment_changes, seconds=60.0),
        Every(
            "publish_staff_names",
            local_staff.publish_staff_names,
            seconds=10.0,
            eager=True,
            exclusive=True,
            wakes_at=NO_DEADLINE,
        ),
    ),
    tables=(
        erased("account", "credential", "identity", "invitation", "recovery_code", "second_factor"),
        kept("account_entry", why="it is a part of the audit chain, which must not change"),
        kept("local_staff", why="it has only those in office, and follows their accounts within seconds"),
        impersonal("vacancies"),
        kept("failed_sign_in", why="it has hashes of logins, only for as long as they limit attempts"),
    ),
    matters=MATTERS,
    hooks=(
        COUNT_OFFICERS.attach(officers.count_officers),
        END_ROLES.attach(deletion.close_account),
        DELETE_ROWS.attach(deletion.DELETE_MEMBER_LOGINS),
        # With a secret that nobody knows, the password alone is not enough, and recovery codes still work.
        ENCRYPTED_TABLES.attach(
            EncryptedTable(
                "second_factor",
                "account_id",
                ("sealed", "offered"),
                replacements={"sealed": second_factor.generate_secret},
            )
        ),
        DELETE_UNREADABLE.attach("UPDATE second_factor SET offered = NULL WHERE offered < :oldest"),
    ),
)
