# The four main kinds of the Gateway API, in a short form. The project's own standard-install.yaml works too, and can replace them.
# Adapted from github.com/kubernetes-sigs/gateway-api (The Kubernetes Authors, Apache-2.0): shortened, with other descriptions and rules.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: gatewayclasses.gateway.networking.k8s.io
  annotations:
    api-approved.kubernetes.io: https://github.com/kubernetes-sigs/gateway-api/pull/4530
spec:
  group: gateway.networking.k8s.io
  scope: Cluster
  names: { kind: GatewayClass, plural: gatewayclasses, shortNames: [gc], categories: [gateway-api] }
  versions:
    - name: v1
      served: true
      storage: true
      subresources: { status: {} }
      additionalPrinterColumns: &columns
        - { name: Controller, type: string, jsonPath: .spec.controllerName }
        - { name: Accepted, type: string, jsonPath: '.status.conditions[?(@.type=="Accepted")].status' }
        - { name: Age, type: date, jsonPath: .metadata.creationTimestamp }
        - { name: Description, type: string, jsonPath: .spec.description, priority: 1 }
      schema: &schema
        openAPIV3Schema:
          description: A GatewayClass names the controller that serves the Gateways of this class.
          type: object
          required: [spec]
          properties:
            spec:
              type: object
              required: [controllerName]
              properties:
                controllerName:
                  description: The name of the controller, as a domain with a path.
                  type: string
                  maxLength: 253
                  pattern: '^[a-z0-9]([-a-z0-9.]*[a-z0-9])?/\S+$'
                  x-kubernetes-validations: [{ rule: self == oldSelf, message: Value is immutable }]
                description: { type: string, maxLength: 64 }
                parametersRef:
                  description: An object with settings for the controller.
                  type: object
                  required: [group, kind, name]
                  properties: { group: &text { type: string }, kind: *text, name: *text, namespace: *text }
            status:
              type: object
              default:
                conditions:
                  - {
                      type: Accepted,
                      status: Unknown,
                      reason: Pending,
                      message: Waiting for controller,
                      lastTransitionTime: "1970-01-01T00:00:00Z",
                    }
              properties:
                conditions:
                  type: array
                  maxItems: 8
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [type]
                  items:
                    type: object
                    required: [type, status, reason, message, lastTransitionTime]
                    properties:
                      type: { type: string }
                      status: { type: string, enum: ["True", "False", Unknown] }
                      reason: { type: string }
                      message: { type: string }
                      observedGeneration: { type: integer, format: int64 }
                      lastTransitionTime: { type: string, format: date-time }
    - { name: v1beta1, served: true, storage: false, subresources: { status: {} }, additionalPrinterColumns: *columns, schema: *schema }
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: gateways.gateway.networking.k8s.io
  annotations:
    api-approved.kubernetes.io: https://github.com/kubernetes-sigs/gateway-api/pull/4530
spec:
  group: gateway.networking.k8s.io
  scope: Namespaced
  names: { kind: Gateway, plural: gateways, shortNames: [gtw], categories: [gateway-api] }
  versions:
    - name: v1
      served: true
      storage: true
      subresources: { status: {} }
      additionalPrinterColumns: &columns
        - { name: Class, type: string, jsonPath: .spec.gatewayClassName }
        - { name: Address, type: string, jsonPath: ".status.addresses[*].value" }
        - { name: Programmed, type: string, jsonPath: '.status.conditions[?(@.type=="Programmed")].status' }
        - { name: Age, type: date, jsonPath: .metadata.creationTimestamp }
      schema: &schema
        openAPIV3Schema:
          description: A Gateway asks for a proxy with an address, at which requests enter the cluster.
          type: object
          required: [spec]
          properties:
            spec:
              type: object
              required: [gatewayClassName, listeners]
              properties:
                gatewayClassName:
                  { description: The GatewayClass whose controller runs the proxy., type: string, minLength: 1, maxLength: 253 }
                addresses: &addresses
                  type: array
                  maxItems: 16
                  items:
                    type: object
                    properties: { type: { type: string, default: IPAddress }, value: &text { type: string, maxLength: 253 } }
                infrastructure:
                  description: Labels, annotations and settings for the objects of the proxy.
                  type: object
                  properties:
                    labels: &texts { type: object, maxProperties: 16, additionalProperties: { type: string } }
                    annotations: *texts
                    parametersRef: { type: object, required: [group, kind, name], properties: { group: *text, kind: *text, name: *text } }
                listeners:
                  description: The ports of the proxy.
                  type: array
                  minItems: 1
                  maxItems: 64
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [name]
                  x-kubernetes-validations:
                    - rule: "!self.exists(l, has(l.tls) && l.protocol in ['HTTP', 'TCP', 'UDP'])"
                      message: tls must not be specified for protocols ['HTTP', 'TCP', 'UDP']
                    - rule: "!self.exists(l, has(l.tls) && l.protocol == 'HTTPS' && l.tls.mode != 'Terminate')"
                      message: tls mode must be Terminate for protocol HTTPS
                    - rule: "!self.exists(l, has(l.hostname) && l.protocol in ['TCP', 'UDP'])"
                      message: hostname must not be specified for protocols ['TCP', 'UDP']
                    - rule: >-
                        !self.exists(a, self.exists(b, a.name != b.name && a.port == b.port && a.protocol == b.protocol &&
                        has(a.hostname) == has(b.hostname) && (!has(a.hostname) || a.hostname == b.hostname)))
                      message: Combination of port, protocol and hostname must be unique for each listener
                  items:
                    type: object
                    required: [name, port, protocol]
                    properties:
                      name: { type: string, maxLength: 253, pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$" }
                      port: { type: integer, format: int32, minimum: 1, maximum: 65535 }
                      protocol: { description: HTTP or HTTPS., type: string, minLength: 1, maxLength: 255 }
                      hostname:
                        description: The listener serves only this host, such as shop.example or *.example. The default is all hosts.
                        type: string
                        maxLength: 253
                        pattern: '^(\*\.)?[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'
                      tls:
                        type: object
                        x-kubernetes-validations:
                          - rule: self.mode != 'Terminate' || has(self.options) || (has(self.certificateRefs) && size(self.certificateRefs) > 0)
                            message: certificateRefs or options must be specified when mode is Terminate
                        properties:
                          mode: { type: string, enum: [Terminate, Passthrough], default: Terminate }
                          options: *texts
                          certificateRefs:
                            description: Secrets with a certificate and its key.
                            type: array
                            maxItems: 64
                            items:
                              type: object
                              required: [name]
                              properties:
                                group: { type: string, default: "" }
                                kind: { type: string, default: Secret }
                                name: *text
                                namespace: *text
                      allowedRoutes:
                        description: Which routes can attach. The default is those of the Gateway's own namespace.
                        type: object
                        default: { namespaces: { from: Same } }
                        properties:
                          kinds: &kinds
                            type: array
                            maxItems: 8
                            items:
                              type: object
                              required: [kind]
                              properties: { group: { type: string, default: gateway.networking.k8s.io }, kind: *text }
                          namespaces:
                            type: object
                            default: { from: Same }
                            properties:
                              from: { type: string, enum: [All, Selector, Same], default: Same }
                              selector:
                                type: object
                                x-kubernetes-map-type: atomic
                                properties:
                                  matchLabels: *texts
                                  matchExpressions:
                                    type: array
                                    items:
                                      type: object
                                      required: [key, operator]
                                      properties: { key: *text, operator: *text, values: { type: array, items: *text } }
            status:
              type: object
              default:
                conditions:
                  - {
                      type: Accepted,
                      status: Unknown,
                      reason: Pending,
                      message: Waiting for controller,
                      lastTransitionTime: "1970-01-01T00:00:00Z",
                    }
                  - {
                      type: Programmed,
                      status: Unknown,
                      reason: Pending,
                      message: Waiting for controller,
                      lastTransitionTime: "1970-01-01T00:00:00Z",
                    }
              properties:
                addresses: *addresses
                conditions: &conditions
                  type: array
                  maxItems: 8
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [type]
                  items:
                    type: object
                    required: [type, status, reason, message, lastTransitionTime]
                    properties:
                      type: { type: string }
                      status: { type: string, enum: ["True", "False", Unknown] }
                      reason: { type: string }
                      message: { type: string }
                      observedGeneration: { type: integer, format: int64 }
                      lastTransitionTime: { type: string, format: date-time }
                listeners:
                  type: array
                  maxItems: 64
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [name]
                  items:
                    type: object
                    required: [name, attachedRoutes, conditions]
                    properties:
                      name: *text
                      attachedRoutes: { type: integer, format: int32 }
                      supportedKinds: *kinds
                      conditions: *conditions
    - { name: v1beta1, served: true, storage: false, subresources: { status: {} }, additionalPrinterColumns: *columns, schema: *schema }
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: httproutes.gateway.networking.k8s.io
  annotations:
    api-approved.kubernetes.io: https://github.com/kubernetes-sigs/gateway-api/pull/4530
spec:
  group: gateway.networking.k8s.io
  scope: Namespaced
  names: { kind: HTTPRoute, plural: httproutes, categories: [gateway-api] }
  versions:
    - name: v1
      served: true
      storage: true
      subresources: { status: {} }
      additionalPrinterColumns: &columns
        - { name: Hostnames, type: string, jsonPath: .spec.hostnames }
        - { name: Age, type: date, jsonPath: .metadata.creationTimestamp }
      schema: &schema
        openAPIV3Schema:
          description: An HTTPRoute tells a Gateway which requests go to which Services.
          type: object
          required: [spec]
          properties:
            spec:
              type: object
              properties:
                parentRefs:
                  description: The Gateways to which the route attaches.
                  type: array
                  maxItems: 32
                  items: &parent
                    type: object
                    required: [name]
                    properties:
                      group: { type: string, default: gateway.networking.k8s.io }
                      kind: { type: string, default: Gateway }
                      name: &name { type: string, minLength: 1, maxLength: 253 }
                      namespace: *name
                      sectionName:
                        { description: The name of one listener. The default is all., type: string, minLength: 1, maxLength: 253 }
                      port: &port { type: integer, format: int32, minimum: 1, maximum: 65535 }
                hostnames:
                  description: The route serves only these hosts. The default is all hosts of the listener.
                  type: array
                  maxItems: 16
                  items:
                    { type: string, maxLength: 253, pattern: '^(\*\.)?[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$' }
                rules:
                  type: array
                  minItems: 1
                  maxItems: 16
                  default: [{ matches: [{ path: { type: PathPrefix, value: / } }] }]
                  items:
                    type: object
                    x-kubernetes-validations:
                      - rule: "!has(self.filters) || !has(self.backendRefs) || size(self.backendRefs) == 0 || !self.filters.exists(f, has(f.requestRedirect))"
                        message: RequestRedirect filter must not be used together with backendRefs
                      - rule: >-
                          !has(self.filters) || (size(self.matches) == 1 && self.matches[0].path.type == 'PathPrefix') ||
                          !self.filters.exists(f, has(f.urlRewrite) && has(f.urlRewrite.path) && has(f.urlRewrite.path.replacePrefixMatch))
                        message: When using URLRewrite filter with path.replacePrefixMatch, exactly one PathPrefix match must be specified
                      - rule: >-
                          !has(self.filters) || (size(self.matches) == 1 && self.matches[0].path.type == 'PathPrefix') ||
                          !self.filters.exists(f, has(f.requestRedirect) && has(f.requestRedirect.path) && has(f.requestRedirect.path.replacePrefixMatch))
                        message: When using RequestRedirect filter with path.replacePrefixMatch, exactly one PathPrefix match must be specified
                    properties:
                      name: *name
                      matches:
                        description: The rule applies if one item matches. All conditions of that item must hold.
                        type: array
                        maxItems: 64
                        default: [{ path: { type: PathPrefix, value: / } }]
                        items:
                          type: object
                          properties:
                            path:
                              type: object
                              default: { type: PathPrefix, value: / }
                              x-kubernetes-validations:
                                - rule: self.type == 'RegularExpression' || self.value.startsWith('/')
                                  message: value must be an absolute path and start with '/' when type one of ['Exact', 'PathPrefix']
                                - rule: self.type == 'RegularExpression' || !self.value.contains('//')
                                  message: must not contain '//' when type one of ['Exact', 'PathPrefix']
                              properties:
                                type: { type: string, enum: [Exact, PathPrefix, RegularExpression], default: PathPrefix }
                                value: { type: string, maxLength: 1024, default: / }
                            method: { type: string, enum: [GET, HEAD, POST, PUT, DELETE, CONNECT, OPTIONS, TRACE, PATCH] }
                            headers: &values
                              type: array
                              maxItems: 16
                              x-kubernetes-list-type: map
                              x-kubernetes-list-map-keys: [name]
                              items:
                                type: object
                                required: [name, value]
                                properties:
                                  type: { type: string, enum: [Exact, RegularExpression], default: Exact }
                                  name: &header { type: string, maxLength: 256, pattern: "^[-A-Za-z0-9!#$%&'*+.^_`|~]+$" }
                                  value: &value { type: string, minLength: 1, maxLength: 4096 }
                            queryParams: *values
                      filters: &filters
                        description: Changes to the request or the response.
                        type: array
                        maxItems: 16
                        x-kubernetes-validations:
                          - rule: "!self.exists(f, has(f.requestRedirect)) || !self.exists(f, has(f.urlRewrite))"
                            message: May specify either httpRouteFilterRequestRedirect or httpRouteFilterRequestRewrite, but not both
                        items:
                          type: object
                          required: [type]
                          x-kubernetes-validations:
                            - rule: has(self.requestHeaderModifier) == (self.type == 'RequestHeaderModifier')
                              message: filter.requestHeaderModifier must be specified for RequestHeaderModifier filter.type, and only then
                            - rule: has(self.responseHeaderModifier) == (self.type == 'ResponseHeaderModifier')
                              message: filter.responseHeaderModifier must be specified for ResponseHeaderModifier filter.type, and only then
                            - rule: has(self.requestRedirect) == (self.type == 'RequestRedirect')
                              message: filter.requestRedirect must be specified for RequestRedirect filter.type, and only then
                            - rule: has(self.urlRewrite) == (self.type == 'URLRewrite')
                              message: filter.urlRewrite must be specified for URLRewrite filter.type, and only then
                            - rule: has(self.requestMirror) == (self.type == 'RequestMirror')
                              message: filter.requestMirror must be specified for RequestMirror filter.type, and only then
                            - rule: has(self.extensionRef) == (self.type == 'ExtensionRef')
                              message: filter.extensionRef must be specified for ExtensionRef filter.type, and only then
                            - rule: has(self.cors) == (self.type == 'CORS')
                              message: filter.cors must be specified for CORS filter.type, and only then
                          properties:
                            type:
                              type: string
                              enum:
                                [
                                  RequestHeaderModifier,
                                  ResponseHeaderModifier,
                                  RequestMirror,
                                  RequestRedirect,
                                  URLRewrite,
                                  ExtensionRef,
                                  CORS,
                                ]
                            requestHeaderModifier: &changes
                              type: object
                              properties:
                                set: &headers
                                  type: array
                                  maxItems: 16
                                  x-kubernetes-list-type: map
                                  x-kubernetes-list-map-keys: [name]
                                  items: { type: object, required: [name, value], properties: { name: *header, value: *value } }
                                add: *headers
                                remove: &words { type: array, maxItems: 64, items: { type: string } }
                            responseHeaderModifier: *changes
                            requestRedirect:
                              type: object
                              properties:
                                scheme: { type: string, enum: [http, https] }
                                hostname: &host { type: string, maxLength: 253, pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$" }
                                port: *port
                                statusCode: { type: integer, enum: [301, 302, 303, 307, 308], default: 302 }
                                path: &path
                                  type: object
                                  required: [type]
                                  x-kubernetes-validations:
                                    - rule: has(self.replaceFullPath) == (self.type == 'ReplaceFullPath')
                                      message: replaceFullPath must be specified when type is set to 'ReplaceFullPath', and only then
                                    - rule: has(self.replacePrefixMatch) == (self.type == 'ReplacePrefixMatch')
                                      message: replacePrefixMatch must be specified when type is set to 'ReplacePrefixMatch', and only then
                                  properties:
                                    type: { type: string, enum: [ReplaceFullPath, ReplacePrefixMatch] }
                                    replaceFullPath: { type: string, maxLength: 1024 }
                                    replacePrefixMatch: { type: string, maxLength: 1024 }
                            urlRewrite: { type: object, properties: { hostname: *host, path: *path } }
                            requestMirror:
                              type: object
                              required: [backendRef]
                              properties:
                                backendRef:
                                  type: object
                                  required: [name]
                                  x-kubernetes-validations: &needsPort
                                    - rule: has(self.port) || self.kind != 'Service' || self.group != ''
                                      message: Must have port for Service reference
                                  properties:
                                    group: &group { type: string, maxLength: 253, default: "" }
                                    kind: &kind { type: string, maxLength: 63, default: Service }
                                    name: *name
                                    namespace: *name
                                    port: *port
                                percent: { type: integer, format: int32, minimum: 0, maximum: 100 }
                                fraction:
                                  type: object
                                  required: [numerator]
                                  properties:
                                    { numerator: { type: integer, minimum: 0 }, denominator: { type: integer, minimum: 1, default: 100 } }
                            cors:
                              type: object
                              properties:
                                allowOrigins: *words
                                allowMethods: *words
                                allowHeaders: *words
                                exposeHeaders: *words
                                allowCredentials: { type: boolean }
                                maxAge: { type: integer, minimum: 1, default: 5 }
                            extensionRef:
                              {
                                type: object,
                                required: [group, kind, name],
                                properties: { group: { type: string }, kind: *name, name: *name },
                              }
                      backendRefs:
                        description: The Services that answer. Each gets a share of the requests, by its weight.
                        type: array
                        maxItems: 16
                        items:
                          type: object
                          required: [name]
                          x-kubernetes-validations: *needsPort
                          properties:
                            group: *group
                            kind: *kind
                            name: *name
                            namespace: *name
                            port: *port
                            weight: { type: integer, format: int32, minimum: 0, maximum: 1000000, default: 1 }
                            filters: *filters
                      timeouts:
                        type: object
                        properties:
                          request: &duration { type: string, pattern: "^([0-9]{1,5}(h|m|s|ms)){1,4}$" }
                          backendRequest: *duration
            status:
              type: object
              required: [parents]
              properties:
                parents:
                  description: What the controller of each Gateway says about the route.
                  type: array
                  maxItems: 32
                  items:
                    type: object
                    required: [parentRef, controllerName, conditions]
                    properties:
                      parentRef: *parent
                      controllerName: *name
                      conditions:
                        type: array
                        maxItems: 8
                        x-kubernetes-list-type: map
                        x-kubernetes-list-map-keys: [type]
                        items:
                          type: object
                          required: [type, status, reason, message, lastTransitionTime]
                          properties:
                            type: { type: string }
                            status: { type: string, enum: ["True", "False", Unknown] }
                            reason: { type: string }
                            message: { type: string }
                            observedGeneration: { type: integer, format: int64 }
                            lastTransitionTime: { type: string, format: date-time }
    - { name: v1beta1, served: true, storage: false, subresources: { status: {} }, additionalPrinterColumns: *columns, schema: *schema }
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: referencegrants.gateway.networking.k8s.io
  annotations:
    api-approved.kubernetes.io: https://github.com/kubernetes-sigs/gateway-api/pull/4530
spec:
  group: gateway.networking.k8s.io
  scope: Namespaced
  names: { kind: ReferenceGrant, plural: referencegrants, shortNames: [refgrant], categories: [gateway-api] }
  versions:
    - name: v1
      served: true
      storage: false
      schema: &schema
        openAPIV3Schema:
          description: A ReferenceGrant lets routes or Gateways of other namespaces use Services or Secrets of its own namespace.
          type: object
          required: [spec]
          properties:
            spec:
              type: object
              required: [from, to]
              properties:
                from:
                  type: array
                  minItems: 1
                  maxItems: 16
                  items:
                    type: object
                    required: [group, kind, namespace]
                    properties: { group: &text { type: string, maxLength: 253 }, kind: *text, namespace: *text }
                to:
                  type: array
                  minItems: 1
                  maxItems: 16
                  items: { type: object, required: [group, kind], properties: { group: *text, kind: *text, name: *text } }
    - { name: v1beta1, served: true, storage: true, schema: *schema }
