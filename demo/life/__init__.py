"""What a new demo cell shows besides cases: care, decisions and organisation. All invented."""
