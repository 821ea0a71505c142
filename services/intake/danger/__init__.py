"""Dangers to life: confirming and dismissing them, rescuers, the duty list, and a district's rules."""
