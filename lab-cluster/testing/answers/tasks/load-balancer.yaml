right:
  - |
    kubectl -n <namespace> create service loadbalancer <app> --tcp=9100:<port>,80:80
    kubectl -n <namespace> patch service <app> -p 'spec: { externalTrafficPolicy: Local, sessionAffinity: ClientIP }'
    sleep 60
    kubectl -n <namespace> get service <app> --no-headers | awk '{ print $4 }' > /opt/answers/address.txt
