# Custom resources, their definitions, APIServices and webhook configurations. Each command finds the objects of those before it.
settleSeconds: 30
files:
  crds.yaml: |
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata: {name: boats.harbor.example}
    spec:
      group: harbor.example
      scope: Namespaced
      names: {plural: boats, kind: Boat, shortNames: [bo, po], categories: [all, harbor]}
      versions:
      - name: v1
        served: true
        storage: true
        subresources:
          status: {}
          scale: {specReplicasPath: .spec.crew, statusReplicasPath: .status.aboard}
        selectableFields: [{jsonPath: .spec.color}]
        additionalPrinterColumns:
        - {name: Color, type: string, jsonPath: .spec.color}
        - {name: Crew, type: integer, jsonPath: .spec.crew}
        - {name: Length, type: number, jsonPath: .spec.length, priority: 1}
        - {name: Is Open, type: boolean, jsonPath: .spec.open}
        schema:
          openAPIV3Schema:
            type: object
            description: A boat in the harbor.
            properties:
              spec:
                type: object
                required: [color]
                allOf: [{required: [color]}]
                x-kubernetes-validations: [{rule: '!has(self.crew) || self.crew < 10', message: the crew is too large}]
                properties:
                  color: {type: string, enum: [red, blue, '', green, black]}
                  crew: {type: integer, default: 1, description: The number of sailors.}
                  masts: {type: integer, enum: [0, 1, 2]}
                  length: {type: number}
                  open: {type: boolean}
                  port: {x-kubernetes-int-or-string: true}
                  flags: {type: object, additionalProperties: {type: array, items: {type: string}}}
                  notes: {type: object, additionalProperties: true}
                  cargo: {type: object, x-kubernetes-preserve-unknown-fields: true}
                  tender: {type: object, x-kubernetes-embedded-resource: true, x-kubernetes-preserve-unknown-fields: true}
                  containers:
                    type: array
                    description: What the boat carries.
                    items: {type: object, description: One box., properties: {name: {type: string}, tons: {type: integer}}}
              status: {type: object, x-kubernetes-preserve-unknown-fields: true}
      - name: v1beta1
        served: true
        storage: false
        deprecated: true
        schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
    ---
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata: {name: services.harbor.example}
    spec:
      group: harbor.example
      scope: Cluster
      names: {plural: services, kind: Service, categories: [harbor]}
      versions:
      - name: v1
        served: true
        storage: true
        schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {fee: {type: integer}}}}}}
  boat.yaml: |
    apiVersion: harbor.example/v1
    kind: Boat
    metadata: {name: ada, labels: {pier: a}}
    spec:
      color: red
      length: 7.5
      open: true
      containers: [{name: a, tons: 1}, {name: b, tons: 2}]
      cargo: {caBundleURL: x, http2Port: 1, my_key: 2, podIP: a, empty: {}, none: [], nested: [[1, 2], [a]], big: 12345678901, tiny: 0.00001}
  service.yaml: |
    {apiVersion: harbor.example/v1, kind: Service, metadata: {name: towing}, spec: {fee: 3}}
  hook.yaml: |
    apiVersion: admissionregistration.k8s.io/v1
    kind: ValidatingWebhookConfiguration
    metadata: {name: guard}
    webhooks:
    - name: guard.harbor.example
      admissionReviewVersions: [v1]
      sideEffects: None
      clientConfig: {service: {namespace: default, name: guard}}
  api.yaml: |
    apiVersion: apiregistration.k8s.io/v1
    kind: APIService
    metadata: {name: v1.tides.example}
    spec: {group: tides.example, version: v1, groupPriorityMinimum: 100, versionPriority: 10, insecureSkipTLSVerify: true, service: {namespace: default, name: tides}}
commands: |
  kubectl apply -f boat.yaml
  kubectl apply -f crds.yaml
  kubectl apply -f crds.yaml
  kubectl wait --for=condition=Established crd --all
  kubectl get crd
  kubectl describe crd services.harbor.example | grep -v 'Resource Version'
  kubectl api-resources --api-group=harbor.example -o wide
  kubectl api-resources --categories=harbor -o name
  kubectl api-versions | grep harbor
  kubectl explain boat
  kubectl explain boat.spec
  kubectl explain boats.harbor.example.spec --recursive
  kubectl explain bo.spec.containers
  kubectl explain boat.spec.containers.tons
  kubectl explain boat.spec.masts
  kubectl explain boat.spec.flags
  kubectl explain boat.spec.notes
  kubectl explain boat.spec.port
  kubectl explain boat.spec.cargo.x
  kubectl explain boat --api-version=harbor.example/v1beta1
  kubectl explain services.harbor.example.spec # differs: stock kubectl ignores the group if a built-in kind has the name
  kubectl explain service.spec --api-version=harbor.example/v1
  kubectl explain crd.spec.names --recursive
  kubectl apply -f boat.yaml -f service.yaml
  kubectl apply -f boat.yaml -f service.yaml
  kubectl get boats -o wide
  kubectl get Boat.v1.harbor.example ada --show-kind
  kubectl get boats.v1beta1.harbor.example
  kubectl get harbor
  kubectl get all
  kubectl get po
  kubectl get services,services.harbor
  kubectl get bo --field-selector spec.color=red -o name
  kubectl get bo --field-selector spec.crew=1
  kubectl get bo ada -o yaml
  kubectl get bo ada --subresource=scale
  kubectl describe bo ada | grep -v 'Resource Version'
  kubectl describe services.harbor.example | grep -v 'Resource Version'
  sed '/open:/d; s/, {name: b, tons: 2}//' boat.yaml | kubectl apply -f - -o jsonpath='{.spec}'
  sed 's/red/pink/' boat.yaml | kubectl apply -f -
  sed 's/length/width/' boat.yaml | kubectl apply -f -
  sed 's/7.5/null/' boat.yaml | kubectl apply -f - -o jsonpath='{.spec}'
  sed 's/7.5/null/' boat.yaml | kubectl apply -f -
  kubectl apply -f boat.yaml --dry-run=server
  kubectl diff -f boat.yaml | grep '^[-+] '
  kubectl apply -f boat.yaml --server-side --field-manager=captain
  kubectl apply -f boat.yaml --server-side --field-manager=captain --force-conflicts
  kubectl patch bo ada -p '{"spec":{"crew":2}}'
  kubectl patch bo ada -p '{"spec":{"crew":2}}' --dry-run=client
  kubectl patch bo ada --type=merge -p '{"spec":{"crew":20}}'
  kubectl patch bo ada --type=json -p '[{"op":"replace","path":"/spec/crew","value":2}]'
  kubectl patch bo ada --type=merge --subresource=status -p '{"status":{"aboard":3,"conditions":[{"type":"Moored","status":"True"}]}}'
  kubectl patch crd boats.harbor.example -p '{"spec":{"names":{"shortNames":["bo"]}}}'
  kubectl scale bo ada --replicas=3 --timeout=2s
  kubectl scale bo ada --replicas=4 --current-replicas=3
  kubectl scale bo ada --replicas=40
  kubectl scale services.harbor.example towing --replicas=2
  kubectl autoscale bo ada --min=1 --max=3 --dry-run=client -o yaml
  kubectl wait bo/ada --for=condition=Moored
  kubectl wait bo --all --for=jsonpath='{.spec.crew}'=4
  KUBE_EDITOR='sed -i s/color:.red/color:\ blue/' kubectl edit bo ada --output-patch
  KUBE_EDITOR='sed -i s/The.number/Number/' kubectl edit crd boats.harbor.example
  kubectl label bo ada pier=b --overwrite
  kubectl annotate bo --all note=x
  kubectl get bo ada -o yaml | kubectl replace -f -
  kubectl replace -f boat.yaml
  kubectl set image bo/ada a=b
  kubectl rollout status bo/ada
  kubectl rollout restart bo/ada
  kubectl logs bo/ada
  kubectl expose bo/ada --port=80
  kubectl events --for boat/ada
  kubectl create role sailor --verb=get --resource=boats,boats/status --dry-run=client -o yaml
  kubectl auth can-i list boats --as=bob
  kubectl __complete get boa 2> /dev/null
  kubectl __complete get boats '' 2> /dev/null
  kubectl apply -f service.yaml --prune --all --prune-allowlist=harbor.example/v1/Service
  kubectl delete harbor --all
  kubectl apply -f hook.yaml
  kubectl apply -f hook.yaml
  kubectl patch validatingwebhookconfiguration guard --type=json -p '[{"op":"replace","path":"/webhooks/0/timeoutSeconds","value":3}]'
  sed 's/None/NoneOnDryRun/' hook.yaml | kubectl apply -f - -o jsonpath='{.webhooks}'
  kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations
  kubectl describe validatingwebhookconfiguration guard | grep -v 'Resource Version'
  kubectl apply -f api.yaml
  kubectl apply -f api.yaml
  kubectl get apiservice v1.tides.example v1.harbor.example
  kubectl describe apiservice v1.tides.example | grep -v 'Resource Version'
  kubectl api-resources --api-group=harbor.example
  kubectl delete -f api.yaml -f hook.yaml -f crds.yaml
  kubectl get boats # differs: stock kubectl still has the kind in its cache on disk
