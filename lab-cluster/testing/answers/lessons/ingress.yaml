1:
  right:
    - replace: get ingress
      with: get ingress -o yaml
6:
  harmless:
    "openssl: change /CN": Clients check the subjectAltName, and ignore the common name.
