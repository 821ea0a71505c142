"""The sessions of residents follow the register."""
