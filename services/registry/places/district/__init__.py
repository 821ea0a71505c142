"""Who the district is: its code, name, emblem and phone numbers."""
