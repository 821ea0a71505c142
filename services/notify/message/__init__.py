"""In-app messages 站内信: the rules for their recipients, their storage and their queries."""
