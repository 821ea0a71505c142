"""The handlers of commands and events: each loads a case, takes a step and saves the outcome."""
