"""The invented accounts and residents of demo and test cells."""
