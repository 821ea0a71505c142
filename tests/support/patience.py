"""Databases for tests that judge what is stored, not how quickly."""

from functools import partial

from chassis.data.engine import Database

# A service gives up after seconds. Seeding a district can take longer beside other tests.
PATIENCE_S = 120.0
patient_database = partial(Database, timeout_s=PATIENCE_S, pool_wait_s=PATIENCE_S)
