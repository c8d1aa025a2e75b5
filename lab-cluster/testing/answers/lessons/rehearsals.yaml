3:
  right:
    - kubectl create pdb web --selector 'app in (web)' --min-available 50%
4:
  harmless:
    "vi: change topologySpreadConstraints.matchLabelKeys": The text asks only for different zones.
