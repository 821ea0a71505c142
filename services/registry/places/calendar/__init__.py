"""The official calendar of working days, published to the services that compute due dates."""
