"""The hotline 热线: questions answered on the spot, the city's tickets, and a previous system's cases."""
