2:
  right:
    - sleep 2; wget -qO- 10.0.1.2:30080
