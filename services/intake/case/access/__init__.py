"""Who may see a case, and how much of it."""
