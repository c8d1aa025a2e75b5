right:
  - |
    sed -e 's/v1beta1/v1/; s/v2beta1/v1/; s/  metrics:/  targetCPUUtilizationPercentage: <percent>/; /[rR]esource/d' \
      -e 's/^\( *\)backend:.*/\1pathType: Prefix\n\1backend: { service: { name: <app>, port: { number: 80 } } }/' /opt/course/old.yaml | kubectl apply -f -
    printf 'autoscaling/v2\nautoscaling/v1' > /opt/answers/versions.txt
