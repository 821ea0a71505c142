"""Long work in the background: jobs that wait in a table, and programs that run in a child process."""
