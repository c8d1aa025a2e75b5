kind: drill
title: The site does not answer
chapter: Services and networking
exams: [CKA, CKAD]
summary: An Ingress sends no request to its pods.
lesson: ingress
docs:
  title: Ingress
  url: https://kubernetes.io/docs/concepts/services-networking/ingress/
minutes: 8
cluster: { kubernetes: latest }
picture: application
start: kubectl apply -f setup/
tasks:
  - title: The site does not answer
    text: |
      Customers get an error instead of the shop. The Ingress `shop` has two faults. Repair both in the Ingress, so that every path of `shop.example` reaches the shop. Leave the Service as it is.

      ```sh
      curl -H "Host: shop.example" 198.51.100.1
      ```
    goals:
      - title: The installed controller serves shop.example
        points: 2
        object: ingress/shop
        has: { spec: { rules: [{ host: shop.example }] } }
        where: object.spec.ingressClassName == 'nginx' || !has(object.spec.ingressClassName) && object.metadata.annotations['kubernetes.io/ingress.class'] == 'nginx'
        wanted: the ingressClassName nginx, and a rule for shop.example
      - title: Its requests go to the Service of the shop
        points: 3
        object: ingress/shop
        where: >-
          object.spec.rules.exists(r, r.host == 'shop.example' && r.http.paths.exists(p, p.?path.orValue('/') == '/' && p.pathType != 'Exact') &&
          r.http.paths.all(p, p.backend.service.name == 'shop' && p.backend.service.port.number == 8080))
        wanted: the Prefix / of shop.example, with port 8080 of the Service shop as the only backend
      - title: The Service is unchanged
        points: 0
        object: service/shop
        has: { spec: { type: ClusterIP, selector: { app: shop }, ports: [{ port: 8080, targetPort: 80 }] } }
    hints:
      - when:
          object: ingress/shop
          has: { spec: { rules: [{ http: { paths: [{ backend: { service: { name: shop, port: { number: 80 } } } }] } }] } }
        say: An Ingress names the `port` of the Service, and not that of the pods.
        mistake: |
          kubectl patch ingress shop --type=json -p '[{"op":"replace","path":"/spec/rules/0/http/paths/0/backend/service","value":{"name":"shop","port":{"number":80}}}]'
      - when:
          all:
            - { object: ingress/shop, has: { spec: { ingressClassName: nginx } } }
            - object: ingress/shop
              has: { spec: { rules: [{ http: { paths: [{ backend: { service: { name: shop-svc } } }] } }] } }
        say: The controller serves the Ingress now, and answers 503. Compare its backend with `kubectl get services`.
        mistake: kubectl patch ingress shop -p '{"spec":{"ingressClassName":"nginx"}}'
      - when:
          all:
            - { object: ingress/shop, has: { spec: { ingressClassName: traefik } } }
            - object: ingress/shop
              has: { spec: { rules: [{ http: { paths: [{ backend: { service: { name: shop } } }] } }] } }
        say: The backend is right now, but the controller ignores this Ingress. Run `kubectl get ingressclass`.
        mistake: |
          kubectl patch ingress shop --type=json -p '[{"op":"replace","path":"/spec/rules/0/http/paths/0/backend/service/name","value":"shop"}]'
      - when: { object: service/shop, where: object.spec.type != 'ClusterIP' }
        say: The controller reaches the pods inside the cluster, so the Service needs no other type. Click **Undo**.
        mistake: kubectl patch service shop -p '{"spec":{"type":"LoadBalancer"}}'
      - when: { requested: delete, resource: pods }
        say: The pods are healthy. The 404 comes from the controller, which has no rule for this host.
        mistake: kubectl delete pods -l app=shop --wait=false
      - say: "`kubectl describe ingress shop` shows its class and its backend."
      - say: Compare them with `kubectl get ingressclass` and `kubectl get services`.
    solution: |
      # The Ingress has the class traefik, and its backend shop-svc is not found.
      kubectl describe ingress shop
      # The only class is nginx, and the Service is named shop.
      kubectl get ingressclasses,services
      kubectl edit ingress shop <<'DIFF'
      -ingressClassName: traefik
      +ingressClassName: nginx
      @@
       service:
      -  name: shop-svc
      +  name: shop
      DIFF
    explanation: The controller now owns the Ingress, and finds the endpoints of its Service.
    trace: { object: ingress/shop }
review:
  - The Ingress named a class without a controller, so nginx ignored it and answered 404.
  - Its backend named a Service that does not exist, which gives 503.
  - The API server accepts both, because the missing objects may come later.
