1:
  right:
    - crictl --node node-1 ps
