"""The microservice chassis: infrastructure that every service shares, without any business rules."""
