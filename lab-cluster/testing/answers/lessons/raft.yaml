4:
  harmless:
    "command: drop": The read that fails only shows the contrast to the stale read.
