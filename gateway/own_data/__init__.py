"""Personal data export: collects one person's data from the services, as JSON or as a file."""
