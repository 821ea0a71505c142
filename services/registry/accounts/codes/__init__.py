"""One-time codes for signing in: sent to a resident's phone, six digits, valid for ten minutes."""
