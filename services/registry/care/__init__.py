"""Care for residents: rounds, watches, volunteers, facilities, agreements and Party work."""
