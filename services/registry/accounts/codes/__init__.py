"""One-time codes for signing in: sent to a resident's phone, or handed out at the window."""
