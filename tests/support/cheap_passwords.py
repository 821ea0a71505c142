"""Makes connections to PostgreSQL cheaper, of which the tests open thousands. The passwords are random."""

import hmac
import os
from base64 import b64encode
from hashlib import pbkdf2_hmac, sha256

import psycopg
import sqlalchemy as sa
from psycopg import sql


def hash_passwords_cheaply(superuser: str, *others: str) -> None:
    """Store the passwords of these URLs with one round of hashing in place of 4,096."""
    with psycopg.connect(superuser, autocommit=True) as connection:
        for url in map(sa.engine.make_url, (superuser, *others)):
            statement = sql.SQL("ALTER ROLE {} PASSWORD {}")
            connection.execute(statement.format(sql.Identifier(url.username), _verifier(url.password)))


def _verifier(password: str) -> str:
    """Return the form of RFC 5803; before version 16, PostgreSQL has no setting for the rounds."""
    salt = os.urandom(16)
    salted = pbkdf2_hmac("sha256", password.encode(), salt, 1)
    stored = sha256(hmac.digest(salted, b"Client Key", "sha256")).digest()
    server = hmac.digest(salted, b"Server Key", "sha256")
    return "SCRAM-SHA-256$1:{}${}:{}".format(*(b64encode(each).decode() for each in (salt, stored, server)))
