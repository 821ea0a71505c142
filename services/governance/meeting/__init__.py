"""The joint conference 联席会议, which passes one resolution on each escalated case."""
