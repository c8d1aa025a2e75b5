3:
  wrong:
    - replace: green
      with: greenish
5:
  wrong:
    - replace: tulip42
      with: rose17
6:
  right:
    - kubectl get secret login -o go-template='{{.data.PASSWORD | base64decode}}'
