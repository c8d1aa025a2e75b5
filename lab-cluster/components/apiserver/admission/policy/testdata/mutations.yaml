# Each answer was recorded from kube-apiserver 1.36.3. testing/fixtures/mutation-cases.ts explains the fields.
adds-a-label:
  apply: 'Object{metadata: Object.metadata{labels: {"team": "shop"}}}'
  show: metadata.labels
  answer: '{"team":"shop"}'
owns-no-field:
  apply: 'Object{data: {"b": "2"}}'
  show: metadata.managedFields.0.fieldsV1
  answer: '{"f:data":{".":{},"f:a":{}}}'
sees-the-request:
  apply: 'Object{data: {"b": request.operation + request.name + namespaceObject.metadata.name + object.kind + string(has(object.metadata.uid))}}'
  answer: '{"a":"1","b":"CREATEitsees-the-requestConfigMapfalse"}'
sees-the-old-object:
  apply: 'Object{data: {"b": oldObject.data.a + object.data.a}}'
  update: {data: {a: "9"}}
  answer: '{"a":"9","b":"19"}'
changes-an-empty-update:
  apply: 'Object{data: {"b": "2"}}'
  update: {}
  answer: '{"a":"1","b":"2"}'
changes-a-scale:
  apply: "Object{spec: Object.spec{replicas: 2}}"
  of: deployments/scale
  update: {spec: {replicas: 1}}
  show: spec
  answer: "403 Invalid (1): policy 'changes-a-scale' with binding 'changes-a-scale' denied request: error applying patch: failed to convert patch object to typed object: no corresponding type for autoscaling/v1, Kind=Scale"
sets-replicas:
  apply: "Object{spec: Object.spec{replicas: 1}}"
  of: deployments
  show: spec.replicas
  answer: "1"
merges-containers:
  apply: 'Object{spec: Object.spec{containers: object.spec.containers.map(c, Object.spec.containers{name: c.name, env: [Object.spec.containers.env{name: "B", value: "2"}]})}}'
  of: pods
  show: spec.containers.0.env
  answer: '[{"name":"A","value":"1"},{"name":"B","value":"2"}]'
defaults-a-sidecar:
  apply: 'Object{spec: Object.spec{initContainers: [Object.spec.initContainers{name: "proxy", image: "envoy", restartPolicy: "Always"}]}}'
  of: pods
  show: spec.initContainers.0.imagePullPolicy
  answer: '"Always"'
mounts-the-token-in-a-sidecar:
  apply: 'Object{spec: Object.spec{initContainers: [Object.spec.initContainers{name: "proxy", image: "envoy", restartPolicy: "Always"}]}}'
  of: pods
  show: spec.initContainers.0.volumeMounts.0.mountPath
  answer: '"/var/run/secrets/kubernetes.io/serviceaccount"'
sets-quantities:
  apply: 'Object{spec: Object.spec{containers: [Object.spec.containers{name: "app", resources: Object.spec.containers.resources{limits: {"cpu": "0.5"}}}]}}'
  of: pods
  show: spec.containers.0.resources
  answer: '{"limits":{"cpu":"500m"},"requests":{"cpu":"500m"}}'
wrong-quantity:
  apply: 'Object{spec: Object.spec{containers: [Object.spec.containers{name: "app", resources: Object.spec.containers.resources{limits: {"cpu": "x"}}}]}}'
  of: pods
  answer: "403 Invalid (1): policy 'wrong-quantity' with binding 'wrong-quantity' denied request: unable to convert unstructured object to /v1, Kind=Pod: quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'"
atomic-list:
  apply: 'Object{spec: Object.spec{containers: [Object.spec.containers{name: "app", args: ["x"]}]}}'
  of: pods
  answer: "403 Invalid (1): policy 'atomic-list' with binding 'atomic-list' denied request: error applying patch: invalid ApplyConfiguration: may not mutate atomic arrays, maps or structs: .spec.containers[0].args"
atomic-map:
  apply: 'Object{spec: Object.spec{nodeSelector: {"a": "b"}}}'
  of: pods
  answer: "403 Invalid (1): policy 'atomic-map' with binding 'atomic-map' denied request: error applying patch: invalid ApplyConfiguration: may not mutate atomic arrays, maps or structs: .spec.nodeSelector"
atomic-tolerations:
  apply: 'Object{spec: Object.spec{tolerations: [Object.spec.tolerations{key: "a"}]}}'
  of: pods
  answer: "403 Invalid (1): policy 'atomic-tolerations' with binding 'atomic-tolerations' denied request: error applying patch: invalid ApplyConfiguration: may not mutate atomic arrays, maps or structs: .spec.tolerations"
item-without-key:
  apply: 'Object{spec: Object.spec{containers: [Object.spec.containers{image: "x"}]}}'
  of: pods
  answer: '422 Invalid (1): Pod "it" is invalid: spec.containers[1].name: Required value'
unknown-field:
  apply: "Object{spec: 1}"
  answer: "403 Invalid (1): policy 'unknown-field' with binding 'unknown-field' denied request: error applying patch: failed to convert patch object to typed object: .spec: field not declared in schema"
wrong-type:
  apply: 'Object{data: {"b": 1}}'
  answer: "403 Invalid (1): policy 'wrong-type' with binding 'wrong-type' denied request: error applying patch: failed to convert patch object to typed object: .data.b: expected string, got &value.valueUnstructured{Value:1}"
misnamed-type:
  apply: 'Object{metadata: Object.spec{labels: {"a": "b"}}}'
  answer: "403 Invalid (1): policy 'misnamed-type' with binding 'misnamed-type' denied request: type mismatch: unexpected type name \"Object.spec\", expected \"Object.metadata\", which matches field name path from root Object type"
flat-map-for-a-struct:
  apply: 'Object{spec: {"replicas": 1}}'
  of: deployments
  show: spec.replicas
  answer: "1"
map-in-a-map:
  apply: 'Object{metadata: {"labels": {"a": "b"}}}'
  show: metadata.labels
  answer: "403 Invalid (1): policy 'map-in-a-map' with binding 'map-in-a-map' denied request: error applying patch: failed to convert patch object to typed object: .metadata.labels: expected map, got &{map[a:b]}"
map-in-a-list:
  apply: 'Object{spec: Object.spec{containers: [{"name": "app", "image": "x"}]}}'
  of: pods
  show: spec.containers.0.image
  answer: "403 Invalid (1): policy 'map-in-a-list' with binding 'map-in-a-list' denied request: error applying patch: failed to convert patch object to typed object: .spec.containers: element 0: associative list with keys may not have non-map elements"
list-in-a-map:
  apply: 'Object{metadata: {"finalizers": ["a.b/c"]}}'
  show: metadata.finalizers
  answer: "403 Invalid (1): policy 'list-in-a-map' with binding 'list-in-a-map' denied request: error applying patch: failed to convert patch object to typed object: .metadata.finalizers: expected list, got &{[a.b/c]}"
copies-parts:
  apply: 'Object{metadata: {"labels": object.data}}'
  show: metadata.labels
  answer: '{"a":"1"}'
joined-lists:
  apply: 'Object{spec: Object.spec{containers: [Object.spec.containers{name: "b", image: "x"}] + [Object.spec.containers{name: "c", image: "x"}]}}'
  of: pods
  show: spec.containers.2.name
  answer: '"c"'
transformed-map:
  apply: 'Object{data: object.data.transformMap(k, v, v + "x")}'
  answer: '{"a":"1x"}'
null-field:
  apply: "Object{data: null}"
  answer: "403 Invalid (1): policy 'null-field' with binding 'null-field' denied request: error applying patch: failed to convert patch object to typed object: .data: expected map, got &{NULL_VALUE}"
optional-fields:
  apply: 'Object{?data: optional.of({"b": "2"}), ?immutable: optional.none()}'
  answer: '{"a":"1","b":"2"}'
bytes:
  apply: 'Object{data: {"b": b"x"}}'
  of: secrets
  answer: "403 Invalid (1): policy 'bytes' with binding 'bytes' denied request: error applying patch: failed to convert patch object to typed object: .data.b: expected string, got &value.valueUnstructured{Value:[]uint8{0x78}}"
  differs: true
number-as-key:
  apply: 'Object{data: {1: "a"}}'
  answer: "403 Invalid (1): policy 'number-as-key' with binding 'number-as-key' denied request: invalid return type: *dynamic.ObjectVal"
  differs: true
empty-object:
  apply: Object{}
  answer: '{"a":"1"}'
renames:
  apply: 'Object{metadata: Object.metadata{name: "other"}}'
  show: metadata.name
  answer: '"other"'
moves:
  apply: 'Object{metadata: Object.metadata{namespace: "default"}}'
  show: metadata.name
  answer: "400 BadRequest (0): the namespace of the provided object does not match the namespace sent on the request"
makes-it-invalid:
  apply: "Object{spec: Object.spec{replicas: -1}}"
  of: deployments
  answer: '422 Invalid (1): Deployment.apps "it" is invalid: spec.replicas: Invalid value: -1: must be greater than or equal to 0'
fails:
  apply: 'Object{data: {"b": object.data.nope}}'
  answer: "403 Invalid (1): policy 'fails' with binding 'fails' denied request: expression 'Object{data: {\"b\": object.data.nope}}' resulted in error: no such key: nope"
fails-twice:
  apply: 'Object{data: {"b": object.data.nope}}'
  patch: '[JSONPatch{op: "add", path: "/x/y", value: 1}]'
  answer: "403 Invalid (2): policy 'fails-twice' with binding 'fails-twice' denied request: expression 'Object{data: {\"b\": object.data.nope}}' resulted in error: no such key: nope"
ignores-a-failure:
  apply: 'Object{data: {"b": object.data.nope}}'
  patch: '[JSONPatch{op: "add", path: "/data/c", value: "3"}]'
  policy: {failurePolicy: Ignore}
  answer: '{"a":"1","c":"3"}'
computes-variables-again:
  apply: 'Object{data: {"b": variables.n}}'
  patch: '[JSONPatch{op: "add", path: "/data/c", value: variables.n}]'
  policy: {variables: [{name: n, expression: string(size(object.data))}]}
  answer: '{"a":"1","b":"1","c":"2"}'
runs-again:
  apply: 'Object{data: {"a": object.data.a + "x"}}'
  policy: {reinvocationPolicy: IfNeeded}
  answer: '{"a":"1xx"}'
runs-once:
  apply: 'Object{data: {"a": object.data.a + "x"}}'
  answer: '{"a":"1x"}'
condition-stops-a-second-run:
  apply: 'Object{data: {"a": object.data.a + "x"}}'
  policy: {matchConditions: [{name: c, expression: object.data.a == "1"}], reinvocationPolicy: IfNeeded}
  answer: '{"a":"1x"}'
false-condition:
  apply: 'Object{data: {"b": "2"}}'
  policy: {matchConditions: [{name: c, expression: "false"}]}
  answer: '{"a":"1"}'
failing-condition:
  apply: 'Object{data: {"b": "2"}}'
  policy: {matchConditions: [{name: c, expression: object.nope == 1}]}
  answer: "403 Invalid (1): policy 'failing-condition' with binding 'failing-condition' denied request: expression 'object.nope == 1' resulted in error: no such key: nope"
condition-fails-after-the-change:
  patch: '[JSONPatch{op: "remove", path: "/data/a"}]'
  policy: {matchConditions: [{name: c, expression: object.data.a == "1"}]}
  answer: "403 Invalid (1): policy 'condition-fails-after-the-change' with binding 'condition-fails-after-the-change' denied request: expression 'object.data.a == \"1\"' resulted in error: no such key: data"
unselected:
  apply: 'Object{data: {"b": "2"}}'
  binding: {matchResources: {objectSelector: {matchLabels: {a: b}}}}
  answer: '{"a":"1"}'
named-params:
  apply: 'Object{data: {params.data.word: "x"}}'
  policy: {paramKind: {apiVersion: v1, kind: ConfigMap}}
  binding: {paramRef: {parameterNotFoundAction: Deny, name: one}}
  answer: '{"a":"1","one":"x"}'
selected-params:
  apply: 'Object{data: {params.data.word: "x"}}'
  policy: {paramKind: {apiVersion: v1, kind: ConfigMap}}
  binding: {paramRef: {parameterNotFoundAction: Deny, selector: {matchLabels: {app: web}}}}
  answer: '{"a":"1","one":"x","two":"x"}'
missing-params:
  apply: 'Object{data: {params.data.word: "x"}}'
  policy: {paramKind: {apiVersion: v1, kind: ConfigMap}}
  binding: {paramRef: {parameterNotFoundAction: Deny, name: no}}
  answer: "403 Forbidden (1): policy 'missing-params' with binding 'missing-params' denied request: failed to configure binding: no params found for policy binding with `Deny` parameterNotFoundAction"
optional-params:
  apply: 'Object{data: {params.data.word: "x"}}'
  policy: {paramKind: {apiVersion: v1, kind: ConfigMap}}
  binding: {paramRef: {parameterNotFoundAction: Allow, name: no}}
  answer: '{"a":"1"}'
no-param-ref:
  apply: 'Object{data: {"b": string(params == null)}}'
  policy: {paramKind: {apiVersion: v1, kind: ConfigMap}}
  answer: '{"a":"1","b":"true"}'
unknown-param-kind:
  apply: 'Object{data: {"b": "2"}}'
  policy: {paramKind: {apiVersion: v1, kind: No}}
  answer: "403 Forbidden (1): policy \"unknown-param-kind\" denied request: failed to configure policy: failed to find resource referenced by paramKind: '/v1, Kind=No'"
custom-object:
  apply: "Object{spec: Object.spec{size: 5}}"
  of: boats
  show: spec
  answer: '{"size":5}'
custom-atomic-list:
  apply: 'Object{spec: Object.spec{crew: ["a"]}}'
  of: boats
  answer: "403 Invalid (1): policy 'custom-atomic-list' with binding 'custom-atomic-list' denied request: error applying patch: invalid ApplyConfiguration: may not mutate atomic arrays, maps or structs: .spec.crew"
custom-unknown-field:
  apply: "Object{spec: Object.spec{mast: 1}}"
  of: boats
  answer: "403 Invalid (1): policy 'custom-unknown-field' with binding 'custom-unknown-field' denied request: error applying patch: failed to convert patch object to typed object: .spec.mast: field not declared in schema"
custom-invalid:
  apply: "Object{spec: Object.spec{size: 10}}"
  of: boats
  answer: '422 Invalid (1): Boat.mutation.example.com "it" is invalid: spec.size: Invalid value: 10: spec.size in body should be less than or equal to 9'
custom-pruned:
  patch: '[JSONPatch{op: "add", path: "/spec", value: {"mast": 1}}]'
  of: boats
  show: spec
  answer: '{"size":3}'
escapes-a-key:
  patch: '[JSONPatch{op: "add", path: "/metadata/labels", value: {}}, JSONPatch{op: "add", path: "/metadata/labels/" + jsonpatch.escapeKey("a.b/c"), value: "d"}]'
  show: metadata.labels
  answer: '{"a.b/c":"d"}'
missing-parent:
  patch: '[JSONPatch{op: "add", path: "/metadata/labels/a", value: "b"}]'
  answer: "403 Invalid (1): policy 'missing-parent' with binding 'missing-parent' denied request: JSON Patch: add operation does not apply: doc is missing path: \"/metadata/labels/a\": missing value"
failed-test:
  patch: '[JSONPatch{op: "remove", path: "/data/a"}, JSONPatch{op: "test", path: "/kind", value: "No"}]'
  answer: '{"a":"1"}'
copies:
  patch: '[JSONPatch{op: "copy", from: "/data/a", path: "/data/b"}]'
  answer: '{"a":"1","b":"1"}'
replaces-a-missing-key:
  patch: '[JSONPatch{op: "replace", path: "/data/b", value: "2"}]'
  answer: '{"a":"1","b":"2"}'
unknown-operation:
  patch: '[JSONPatch{path: "/data"}]'
  answer: "403 Invalid (1): policy 'unknown-operation' with binding 'unknown-operation' denied request: JSON Patch: Unexpected kind: "
path-is-a-number:
  patch: '[JSONPatch{op: "remove", path: dyn(1)}]'
  answer: "403 Invalid (1): policy 'path-is-a-number' with binding 'path-is-a-number' denied request: expression '[JSONPatch{op: \"remove\", path: dyn(1)}]' resulted in error: unexpected type int64 for JSONPatchType 'path' field"
  differs: true
patches-an-unknown-field:
  patch: '[JSONPatch{op: "add", path: "/nope", value: 1}]'
  policy: {failurePolicy: Ignore}
  answer: '500 InternalError (1): Internal error occurred: strict decoding error: unknown field "nope"'
patches-a-wrong-type:
  patch: '[JSONPatch{op: "add", path: "/data/b", value: 1}]'
  answer: "500 InternalError (1): Internal error occurred: json: cannot unmarshal number into Go struct field ConfigMap.data of type string"
object-as-value:
  patch: '[JSONPatch{op: "add", path: "/spec/tolerations/0", value: Object.spec.tolerations{key: "a", operator: "Exists"}}]'
  of: pods
  show: spec.tolerations.0
  answer: '{"key":"a","operator":"Exists"}'
objects-in-a-list:
  patch: '[JSONPatch{op: "add", path: "/spec/initContainers", value: [Object.spec.initContainers{name: "a", image: "b"}]}]'
  of: pods
  show: spec.initContainers.0.name
  answer: the server closes the stream
  differs: true
objects-in-a-map:
  patch: '[JSONPatch{op: "add", path: "/spec/securityContext", value: {"seccompProfile": Object.x{type: "RuntimeDefault"}}}]'
  of: pods
  show: spec.securityContext
  answer: the server closes the stream
  differs: true
maps-in-a-list:
  patch: '[JSONPatch{op: "add", path: "/spec/initContainers", value: [{"name": "a", "image": "b"}]}]'
  of: pods
  show: spec.initContainers.0.name
  answer: '"a"'
maps-in-an-object:
  patch: '[JSONPatch{op: "add", path: "/spec/containers/-", value: Object.spec.containers{name: "b", image: "b", env: [{"name": "A"}]}}]'
  of: pods
  show: spec.containers.1.env
  answer: "403 Invalid (1): policy 'maps-in-an-object' with binding 'maps-in-an-object' denied request: JSONPath valueExpression evaluated to a type that could not marshal to JSON: proto: invalid type: map[ref.Val]ref.Val"
misnamed-value:
  patch: '[JSONPatch{op: "add", path: "/spec/securityContext", value: Object.a{seccompProfile: Object.b{}}}]'
  of: pods
  answer: "403 Invalid (1): policy 'misnamed-value' with binding 'misnamed-value' denied request: type mismatch: unexpected type name \"Object.b\", expected \"Object.a.seccompProfile\", which matches field name path from root Object type"
duration-as-value:
  patch: '[JSONPatch{op: "add", path: "/data/b", value: duration("90s")}]'
  answer: '{"a":"1","b":"90s"}'
time-as-value:
  patch: '[JSONPatch{op: "add", path: "/data/b", value: timestamp("2026-01-01T00:00:00Z")}]'
  answer: '{"a":"1","b":"2026-01-01T00:00:00Z"}'
optional-as-value:
  patch: '[JSONPatch{op: "add", path: "/data/b", value: object.data.?a}]'
  answer: '{"a":"1","b":"1"}'
quantity-as-value:
  patch: '[JSONPatch{op: "add", path: "/data/b", value: quantity("1")}]'
  answer: "403 Invalid (1): policy 'quantity-as-value' with binding 'quantity-as-value' denied request: JSONPath valueExpression evaluated to a type that could not marshal to JSON: type conversion error from 'Quantity' to '*structpb.Value'"
bytes-as-value:
  patch: '[JSONPatch{op: "add", path: "/data/b", value: b"x"}]'
  answer: '{"a":"1","b":"eA=="}'
null-as-value:
  patch: '[JSONPatch{op: "add", path: "/data", value: null}]'
  answer: "null"
patch-or-nothing:
  patch: 'has(object.data.b) ? [] : [JSONPatch{op: "add", path: "/data/b", value: "2"}]'
  answer: '{"a":"1","b":"2"}'
empty-list:
  patch: "[]"
  answer: '422 Invalid (1): MutatingAdmissionPolicy.admissionregistration.k8s.io "empty-list" is invalid: spec.mutations[0].jsonPatch.expression: Invalid value: "[]": must evaluate to list(JSONPatch) but got list(dyn)'
unknown-patch-field:
  patch: "[JSONPatch{nope: 1}]"
  answer: |-
    422 Invalid (1): MutatingAdmissionPolicy.admissionregistration.k8s.io "unknown-patch-field" is invalid: spec.mutations[0].jsonPatch.expression: Invalid value: "[JSONPatch{nope: 1}]": compilation failed: ERROR: <input>:1:16: expected type of field 'nope' is '' but provided type is 'int'
     | [JSONPatch{nope: 1}]
     | ...............^
wrong-patch-field:
  patch: "[JSONPatch{op: 1}]"
  answer: |-
    422 Invalid (1): MutatingAdmissionPolicy.admissionregistration.k8s.io "wrong-patch-field" is invalid: spec.mutations[0].jsonPatch.expression: Invalid value: "[JSONPatch{op: 1}]": compilation failed: ERROR: <input>:1:14: expected type of field 'op' is 'string' but provided type is 'int'
     | [JSONPatch{op: 1}]
     | .............^
returns-a-map:
  apply: '{"a": 1}'
  answer: '422 Invalid (1): MutatingAdmissionPolicy.admissionregistration.k8s.io "returns-a-map" is invalid: spec.mutations[0].applyConfiguration.expression: Invalid value: "{\"a\": 1}": must evaluate to Object but got map(string, int)'
returns-a-part:
  apply: Object.spec{}
  answer: '422 Invalid (1): MutatingAdmissionPolicy.admissionregistration.k8s.io "returns-a-part" is invalid: spec.mutations[0].applyConfiguration.expression: Invalid value: "Object.spec{}": must evaluate to Object but got Object.spec'
unknown-type:
  apply: Pod{}
  answer: |-
    422 Invalid (1): MutatingAdmissionPolicy.admissionregistration.k8s.io "unknown-type" is invalid: spec.mutations[0].applyConfiguration.expression: Invalid value: "Pod{}": compilation failed: ERROR: <input>:1:4: undeclared reference to 'Pod' (in container '')
     | Pod{}
     | ...^
object-in-a-variable:
  apply: 'Object{data: {"b": "2"}}'
  policy: {variables: [{name: "1", expression: "Object{}"}]}
  answer: |-
    422 Invalid (2): MutatingAdmissionPolicy.admissionregistration.k8s.io "object-in-a-variable" is invalid: [spec.variables[0].name: Invalid value: "1": must be a valid CEL identifier, spec.variables[0].expression: Invalid value: "Object{}": compilation failed: ERROR: <input>:1:7: undeclared reference to 'Object' (in container '')
     | Object{}
     | ......^]
empty-policy:
  policy: {matchConstraints: null, reinvocationPolicy: ""}
  answer: '422 Invalid (3): MutatingAdmissionPolicy.admissionregistration.k8s.io "empty-policy" is invalid: [spec.matchConstraints: Required value, spec.mutations: Required value: mutations must contain at least one item, spec.reinvocationPolicy: Required value]'
invalid-policy:
  policy: {matchConstraints: {resourceRules: [{apiGroups: [none.example.com], apiVersions: [v1], resources: [x], operations: [DELETE]}], matchPolicy: x}, reinvocationPolicy: x, mutations: [{}, {patchType: x}, {patchType: JSONPatch, applyConfiguration: {}}, {patchType: ApplyConfiguration, applyConfiguration: {}, jsonPatch: {}}]}
  answer: '422 Invalid (9): MutatingAdmissionPolicy.admissionregistration.k8s.io "invalid-policy" is invalid: [spec.matchConstraints.matchPolicy: Unsupported value: "x": supported values: "Equivalent", "Exact", spec.matchConstraints.resourceRules.operations: Unsupported value: "DELETE": supported values: "*", "CONNECT", "CREATE", "UPDATE", spec.mutations[0].patchType: Required value, spec.mutations[1].patchType: Unsupported value: "x": supported values: "ApplyConfiguration", "JSONPatch", spec.mutations[2].jsonPatch: Required value: must be specified when patchType is JSONPatch, spec.mutations[2].applyConfiguration: Invalid value: "{applyConfiguration}": must not be specified when patchType is JSONPatch, spec.mutations[3].applyConfiguration.expression: Required value, spec.mutations[3].jsonPatch: Invalid value: "{jsonPatch}": must not be specified when patchType is ApplyConfiguration, spec.reinvocationPolicy: Unsupported value: "x": supported values: "IfNeeded", "Never"]'
invalid-binding:
  apply: 'Object{data: {"b": "2"}}'
  binding: {policyName: "", paramRef: {}, matchResources: {resourceRules: [{apiGroups: [none.example.com], apiVersions: [v1], resources: [x], operations: [DELETE]}], matchPolicy: x}}
  answer: '422 Invalid (5): MutatingAdmissionPolicyBinding.admissionregistration.k8s.io "invalid-binding" is invalid: [spec.policyName: Required value, spec.paramRef: Required value: one of name or selector must be specified, spec.paramRef.parameterNotFoundAction: Required value, spec.matchResources.matchPolicy: Unsupported value: "x": supported values: "Equivalent", "Exact", spec.matchResources.resourceRules.operations: Unsupported value: "DELETE": supported values: "*", "CONNECT", "CREATE", "UPDATE"]'
list-functions:
  apply: 'Object{data: {"b": "%s".format([[[3, 1, 3].distinct().sort(), lists.range(4).slice(1, 3).reverse(), [[1], [2]].flatten(), [[[1]]].flatten(2), [1, 2].sortBy(x, -x)]])}}'
  answer: '{"a":"1","b":"[[1, 3], [2, 1], [1, 2], [1], [2, 1]]"}'
slice-too-long:
  apply: 'Object{data: {"b": string(size([1].slice(0, 2)))}}'
  answer: "403 Invalid (1): policy 'slice-too-long' with binding 'slice-too-long' denied request: expression 'Object{data: {\"b\": string(size([1].slice(0, 2)))}}' resulted in error: cannot slice(0, 2), list is length 1"
slice-backwards:
  apply: 'Object{data: {"b": string(size([1].slice(1, 0)))}}'
  answer: "403 Invalid (1): policy 'slice-backwards' with binding 'slice-backwards' denied request: expression 'Object{data: {\"b\": string(size([1].slice(1, 0)))}}' resulted in error: cannot slice(1, 0), start index must be less than or equal to end index"
slice-negative:
  apply: 'Object{data: {"b": string(size([1].slice(-1, 0)))}}'
  answer: "403 Invalid (1): policy 'slice-negative' with binding 'slice-negative' denied request: expression 'Object{data: {\"b\": string(size([1].slice(-1, 0)))}}' resulted in error: cannot slice(-1, 0), negative indexes not supported"
flatten-negative:
  apply: 'Object{data: {"b": string(size([1].flatten(-1)))}}'
  answer: "403 Invalid (1): policy 'flatten-negative' with binding 'flatten-negative' denied request: expression 'Object{data: {\"b\": string(size([1].flatten(-1)))}}' resulted in error: level must be non-negative"
sort-mixed:
  apply: 'Object{data: {"b": string(size([dyn(1), dyn("a")].sort()))}}'
  answer: "403 Invalid (1): policy 'sort-mixed' with binding 'sort-mixed' denied request: expression 'Object{data: {\"b\": string(size([dyn(1), dyn(\"a\")].sort()))}}' resulted in error: list elements must have the same type"
distinct-too-costly:
  apply: 'Object{data: {"b": string(size(lists.range(800).distinct()))}}'
  answer: "403 Invalid (1): policy 'distinct-too-costly' with binding 'distinct-too-costly' denied request: expression 'Object{data: {\"b\": string(size(lists.range(800).distinct()))}}' resulted in error: operation cancelled: actual cost limit exceeded"
flatten-flat:
  apply: 'Object{data: {"b": string(size(dyn([1, 2]).flatten()))}}'
  answer: '{"a":"1","b":"2"}'
sort-a-number:
  apply: 'Object{data: {"b": string(size(1.sortBy(x, x)))}}'
  answer: |-
    422 Invalid (1): MutatingAdmissionPolicy.admissionregistration.k8s.io "sort-a-number" is invalid: spec.mutations[0].applyConfiguration.expression: Invalid value: "Object{data: {\"b\": string(size(1.sortBy(x, x)))}}": compilation failed: ERROR: <input>:1:32: sortBy can only be applied to a list, identifier, comprehension, call or select expression
     | Object{data: {"b": string(size(1.sortBy(x, x)))}}
     | ...............................^
