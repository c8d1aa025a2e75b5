1:
  right:
    - replace: get service web
      with: get service web -o yaml
3:
  wrong:
    - replace: "250.20"
      with: "250.40"
5:
  harmless:
    "kubelab: drop (2)": The command that finds the node has already sent a packet.
