"""Announcements 通知 to everybody who lives in some places."""
