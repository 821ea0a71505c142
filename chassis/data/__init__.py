"""Access to PostgreSQL: the connection pool, units of work, stores, the outbox and the cell clock."""
