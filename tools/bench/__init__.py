"""`./qiaotou bench`: measures the throughput and the CPU cost of closed loops."""
