"""What a case is: its value, its states and its tables."""
