"""The gateway's background process, which erases, deletes expired data, and finishes pairs of commands."""
