"""The checks of a recorded fault run, one module for each subject."""
