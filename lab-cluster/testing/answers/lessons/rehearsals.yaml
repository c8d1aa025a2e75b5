3:
  right:
    - kubectl create pdb web --selector 'app in (web)' --min-available 50%
