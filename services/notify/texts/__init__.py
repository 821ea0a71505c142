"""The texts of messages in both languages, by template. Pure."""
