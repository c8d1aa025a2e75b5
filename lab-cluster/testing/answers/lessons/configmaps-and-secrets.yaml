3:
  wrong:
    - replace: green
      with: greenish
5:
  wrong:
    - replace: tulip42
      with: rose17
