"""Messages to people outside the system: text messages, e-mail, WeChat and announcements."""
