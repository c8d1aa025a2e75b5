2:
  harmless:
    "vi: change memory": 200Mi is only an example of a limit that is high enough.
