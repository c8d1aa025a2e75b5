3:
  right:
    - kubectl create rolebinding jane --role=reader --user jane
