6:
  wrong:
    - replace: =2
      with: =1
