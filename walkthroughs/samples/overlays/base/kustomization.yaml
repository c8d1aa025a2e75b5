# What dev and prod have in common.
resources:
  - notes.yaml
