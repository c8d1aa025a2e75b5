limit: policies are only stored.
