# Configurations that a real kube-scheduler 1.34 refuses, with its words. Recorded with `kube-scheduler --config FILE`.

- it: a file without a kind
  file: |
    apiVersion: kubescheduler.config.k8s.io/v1
  refused: "Object 'Kind' is missing in 'apiVersion: kubescheduler.config.k8s.io/v1\n'"

- it: a list
  file: |
    - a
  refused: "couldn't get version/kind; json parse error: json: cannot unmarshal array into Go value of type struct { APIVersion string \"json:\\\"apiVersion,omitempty\\\"\"; Kind string \"json:\\\"kind,omitempty\\\"\" }"

- it: a file without an apiVersion
  file: |
    kind: KubeSchedulerConfiguration
  refused: "Object 'apiVersion' is missing in 'kind: KubeSchedulerConfiguration\n'"

- it: an old version
  file: |
    apiVersion: kubescheduler.config.k8s.io/v1beta3
    kind: KubeSchedulerConfiguration
    clientConnection: {}
    leaderElection: {leaderElect: false}
  refused: "no kind \"KubeSchedulerConfiguration\" is registered for version \"kubescheduler.config.k8s.io/v1beta3\" in scheme \"pkg/scheduler/apis/config/scheme/scheme.go:29\""

- it: another kind
  file: |
    apiVersion: kubescheduler.config.k8s.io/v1
    kind: Foo
    clientConnection: {}
    leaderElection: {leaderElect: false}
  refused: "no kind \"Foo\" is registered for version \"kubescheduler.config.k8s.io/v1\" in scheme \"pkg/scheduler/apis/config/scheme/scheme.go:29\""

- it: invalid YAML
  file: |
    a: b: c
  refused: "yaml: mapping values are not allowed in this context"

- it: unknown fields
  file: |
    apiVersion: kubescheduler.config.k8s.io/v1
    kind: KubeSchedulerConfiguration
    clientConnection: {}
    leaderElection: {leaderElect: false}
    foo: 1
    profiles: [{schedulerName: a, bar: 2, plugins: {score: {enabled: [{name: NodeAffinity, wait: 1}]}}}]
  refused: "strict decoding error: unknown field \"foo\", unknown field \"profiles[0].bar\", unknown field \"profiles[0].plugins.score.enabled[0].wait\""

- it: a repeated key
  file: |
    apiVersion: kubescheduler.config.k8s.io/v1
    kind: KubeSchedulerConfiguration
    clientConnection: {}
    leaderElection: {leaderElect: false}
    parallelism: 3
    parallelism: 4
  refused: "strict decoding error: yaml: unmarshal errors:\n  line 6: key \"parallelism\" already set in map"

- it: a text instead of a number
  file: |
    apiVersion: kubescheduler.config.k8s.io/v1
    kind: KubeSchedulerConfiguration
    clientConnection: {}
    leaderElection: {leaderElect: false}
    profiles: [{schedulerName: a, percentageOfNodesToScore: x}]
  refused: "json: cannot unmarshal string into Go struct field KubeSchedulerProfile.profiles.percentageOfNodesToScore of type int32"

- it: a text as the weight of a plugin
  file: |
    apiVersion: kubescheduler.config.k8s.io/v1
    kind: KubeSchedulerConfiguration
    clientConnection: {}
    leaderElection: {leaderElect: false}
    profiles: [{schedulerName: a, plugins: {score: {enabled: [{name: NodeAffinity, weight: heavy}]}}}]
  refused: "json: cannot unmarshal string into Go struct field Plugin.profiles.plugins.score.enabled.weight of type int32"

- it: an object instead of a list
  file: |
    apiVersion: kubescheduler.config.k8s.io/v1
    kind: KubeSchedulerConfiguration
    clientConnection: {}
    leaderElection: {leaderElect: false}
    profiles: {a: 1}
  refused: "json: cannot unmarshal object into Go struct field KubeSchedulerConfiguration.profiles of type []v1.KubeSchedulerProfile"

- it: a fraction
  file: |
    apiVersion: kubescheduler.config.k8s.io/v1
    kind: KubeSchedulerConfiguration
    clientConnection: {}
    leaderElection: {leaderElect: false}
    percentageOfNodesToScore: 1.5
  refused: "json: cannot unmarshal number 1.5 into Go struct field KubeSchedulerConfiguration.percentageOfNodesToScore of type int32"

- it: two profiles, one without a name
  file: |
    apiVersion: kubescheduler.config.k8s.io/v1
    kind: KubeSchedulerConfiguration
    clientConnection: {}
    leaderElection: {leaderElect: false}
    profiles: [{schedulerName: a},{}]
  refused: "profiles[1].schedulerName: Required value"

- it: two profiles with the same name
  file: |
    apiVersion: kubescheduler.config.k8s.io/v1
    kind: KubeSchedulerConfiguration
    clientConnection: {}
    leaderElection: {leaderElect: false}
    profiles: [{schedulerName: a},{schedulerName: a}]
  refused: "profiles[1].schedulerName: Duplicate value: {}"

- it: numbers out of range
  file: |
    apiVersion: kubescheduler.config.k8s.io/v1
    kind: KubeSchedulerConfiguration
    clientConnection: {}
    leaderElection: {leaderElect: false}
    percentageOfNodesToScore: 101
    parallelism: 0
    podInitialBackoffSeconds: 0
    podMaxBackoffSeconds: -1
    profiles: [{percentageOfNodesToScore: -1}]
  refused: "[parallelism: Invalid value: 0: should be an integer value greater than zero, profiles[0].percentageOfNodesToScore: Invalid value: -1: not in valid range [0-100], percentageOfNodesToScore: Invalid value: 101: not in valid range [0-100], podInitialBackoffSeconds: Invalid value: 0: must be greater than 0, podMaxBackoffSeconds: Invalid value: -1: must be greater than or equal to PodInitialBackoffSeconds]"

- it: a plugin that does not exist
  file: |
    apiVersion: kubescheduler.config.k8s.io/v1
    kind: KubeSchedulerConfiguration
    clientConnection: {}
    leaderElection: {leaderElect: false}
    profiles: [{plugins: {score: {enabled: [{name: Foo}]}}}]
  refused: "initializing profiles: creating profile for scheduler name default-scheduler: ScorePlugin \"Foo\" does not exist"

- it: a plugin that does not exist, at all points
  file: |
    apiVersion: kubescheduler.config.k8s.io/v1
    kind: KubeSchedulerConfiguration
    clientConnection: {}
    leaderElection: {leaderElect: false}
    profiles: [{plugins: {multiPoint: {enabled: [{name: Foo}]}}}]
  refused: "initializing profiles: creating profile for scheduler name default-scheduler: PreFilterPlugin \"Foo\" does not exist"

- it: a plugin that does not score
  file: |
    apiVersion: kubescheduler.config.k8s.io/v1
    kind: KubeSchedulerConfiguration
    clientConnection: {}
    leaderElection: {leaderElect: false}
    profiles: [{plugins: {score: {enabled: [{name: NodePorts}]}}}]
  refused: "initializing profiles: creating profile for scheduler name default-scheduler: plugin \"NodePorts\" does not extend ScorePlugin plugin"

- it: a plugin that is enabled twice
  file: |
    apiVersion: kubescheduler.config.k8s.io/v1
    kind: KubeSchedulerConfiguration
    clientConnection: {}
    leaderElection: {leaderElect: false}
    profiles: [{plugins: {score: {enabled: [{name: NodeAffinity},{name: NodeAffinity}]}}}]
  refused: "initializing profiles: creating profile for scheduler name default-scheduler: plugin \"NodeAffinity\" already registered as \"ScorePlugin\""

- it: a plugin that is enabled twice at all points
  file: |
    apiVersion: kubescheduler.config.k8s.io/v1
    kind: KubeSchedulerConfiguration
    clientConnection: {}
    leaderElection: {leaderElect: false}
    profiles: [{plugins: {multiPoint: {enabled: [{name: NodeAffinity},{name: NodeAffinity}]}}}]
  refused: "initializing profiles: creating profile for scheduler name default-scheduler: plugin \"NodeAffinity\" already registered as \"PreFilterPlugin\""

- it: no plugin that sorts the queue
  file: |
    apiVersion: kubescheduler.config.k8s.io/v1
    kind: KubeSchedulerConfiguration
    clientConnection: {}
    leaderElection: {leaderElect: false}
    profiles: [{plugins: {queueSort: {disabled: [{name: "*"}]}}}]
  refused: "initializing profiles: creating profile for scheduler name default-scheduler: only one queue sort plugin required for profile with scheduler name \"default-scheduler\", but got 0"

- it: no plugin that binds
  file: |
    apiVersion: kubescheduler.config.k8s.io/v1
    kind: KubeSchedulerConfiguration
    clientConnection: {}
    leaderElection: {leaderElect: false}
    profiles: [{plugins: {bind: {disabled: [{name: "*"}]}}}]
  refused: "initializing profiles: creating profile for scheduler name default-scheduler: at least one bind plugin is needed for profile with scheduler name \"default-scheduler\""

- it: profiles that sort the queue differently
  file: |
    apiVersion: kubescheduler.config.k8s.io/v1
    kind: KubeSchedulerConfiguration
    clientConnection: {}
    leaderElection: {leaderElect: false}
    profiles: [{schedulerName: a},{schedulerName: b, plugins: {queueSort: {disabled: [{name: PrioritySort}]}}}]
  refused: "profiles[1].plugins.queueSort: Invalid value: {\"Enabled\":null,\"Disabled\":[{\"Name\":\"PrioritySort\",\"Weight\":0}]}: must be the same for all profiles"

- it: an unknown scoring strategy
  file: |
    apiVersion: kubescheduler.config.k8s.io/v1
    kind: KubeSchedulerConfiguration
    clientConnection: {}
    leaderElection: {leaderElect: false}
    profiles: [{pluginConfig: [{name: NodeResourcesFit, args: {scoringStrategy: {type: Most}}}]}]
  refused: "initializing profiles: creating profile for scheduler name default-scheduler: initializing plugin \"NodeResourcesFit\": scoringStrategy.type: Unsupported value: \"Most\": supported values: \"LeastAllocated\", \"MostAllocated\", \"RequestedToCapacityRatio\""

- it: a ratio without a curve
  file: |
    apiVersion: kubescheduler.config.k8s.io/v1
    kind: KubeSchedulerConfiguration
    clientConnection: {}
    leaderElection: {leaderElect: false}
    profiles: [{pluginConfig: [{name: NodeResourcesFit, args: {scoringStrategy: {type: RequestedToCapacityRatio}}}]}]
  refused: "panic: runtime error: invalid memory address or nil pointer dereference"

- it: a curve that is not increasing
  file: |
    apiVersion: kubescheduler.config.k8s.io/v1
    kind: KubeSchedulerConfiguration
    clientConnection: {}
    leaderElection: {leaderElect: false}
    profiles: [{pluginConfig: [{name: NodeResourcesFit, args: {scoringStrategy: {type: RequestedToCapacityRatio, resources: [{name: cpu, weight: 101}], requestedToCapacityRatio: {shape: [{utilization: 50, score: 11},{utilization: 50, score: 1}]}}}}]}]
  refused: "initializing profiles: creating profile for scheduler name default-scheduler: initializing plugin \"NodeResourcesFit\": [scoringStrategy.resources[0].weight: Invalid value: 101: resource weight of cpu not in valid range (0, 100], scoringStrategy.shape[1].utilization: Invalid value: 50: values must be sorted in increasing order, scoringStrategy.shape[0].score: Invalid value: 11: not in valid range [0, 10]]"

- it: an unknown setting of a plugin
  file: |
    apiVersion: kubescheduler.config.k8s.io/v1
    kind: KubeSchedulerConfiguration
    clientConnection: {}
    leaderElection: {leaderElect: false}
    profiles: [{pluginConfig: [{name: NodeResourcesFit, args: {foo: 1}}]}]
  refused: "strict decoding error: decoding .profiles[0].pluginConfig[0]: strict decoding error: decoding args for plugin NodeResourcesFit: strict decoding error: unknown field \"foo\""

- it: a setting of the wrong type
  file: |
    apiVersion: kubescheduler.config.k8s.io/v1
    kind: KubeSchedulerConfiguration
    clientConnection: {}
    leaderElection: {leaderElect: false}
    profiles: [{pluginConfig: [{name: NodeResourcesFit, args: {ignoredResources: 3}}]}]
  refused: "decoding .profiles[0].pluginConfig[0]: decoding args for plugin NodeResourcesFit: json: cannot unmarshal number into Go struct field NodeResourcesFitArgs.ignoredResources of type []string"

- it: invalid names of resources
  file: |
    apiVersion: kubescheduler.config.k8s.io/v1
    kind: KubeSchedulerConfiguration
    clientConnection: {}
    leaderElection: {leaderElect: false}
    profiles: [{pluginConfig: [{name: NodeResourcesFit, args: {ignoredResources: [a/b/c], ignoredResourceGroups: [a/b]}}]}]
  refused: "initializing profiles: creating profile for scheduler name default-scheduler: initializing plugin \"NodeResourcesFit\": [ignoredResources[0]: Invalid value: \"a/b/c\": a qualified name must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]') with an optional DNS subdomain prefix and '/' (e.g. 'example.com/MyName'), ignoredResourceGroups[0]: Invalid value: \"a/b\": resource group name can't contain '/']"

- it: default constraints without the type List
  file: |
    apiVersion: kubescheduler.config.k8s.io/v1
    kind: KubeSchedulerConfiguration
    clientConnection: {}
    leaderElection: {leaderElect: false}
    profiles: [{pluginConfig: [{name: PodTopologySpread, args: {defaultConstraints: [{maxSkew: 1, topologyKey: zone, whenUnsatisfiable: ScheduleAnyway}]}}]}]
  refused: "profiles[0].pluginConfig[0].args.defaultingType: Invalid value: \"System\": when .defaultConstraints are not empty"

- it: invalid default constraints
  file: |
    apiVersion: kubescheduler.config.k8s.io/v1
    kind: KubeSchedulerConfiguration
    clientConnection: {}
    leaderElection: {leaderElect: false}
    profiles: [{pluginConfig: [{name: PodTopologySpread, args: {defaultingType: List, defaultConstraints: [{maxSkew: 0, topologyKey: "", whenUnsatisfiable: X, labelSelector: {}},{maxSkew: 1, topologyKey: a, whenUnsatisfiable: ScheduleAnyway},{maxSkew: 1, topologyKey: a, whenUnsatisfiable: ScheduleAnyway}]}}]}]
  refused: "[profiles[0].pluginConfig[0].args.defaultConstraints[0].maxSkew: Invalid value: 0: not in valid range (0, inf), profiles[0].pluginConfig[0].args.defaultConstraints[0].topologyKey: Required value: can not be empty, profiles[0].pluginConfig[0].args.defaultConstraints[0].whenUnsatisfiable: Unsupported value: \"X\": supported values: \"DoNotSchedule\", \"ScheduleAnyway\", profiles[0].pluginConfig[0].args.defaultConstraints[0].labelSelector: Forbidden: constraint must not define a selector, as they deduced for each pod, profiles[0].pluginConfig[0].args.defaultConstraints[2]: Duplicate value: \"{a, ScheduleAnyway}\"]"

- it: a weight of pod affinity above 100
  file: |
    apiVersion: kubescheduler.config.k8s.io/v1
    kind: KubeSchedulerConfiguration
    clientConnection: {}
    leaderElection: {leaderElect: false}
    profiles: [{pluginConfig: [{name: InterPodAffinity, args: {hardPodAffinityWeight: 101}}]}]
  refused: "profiles[0].pluginConfig[0].args.hardPodAffinityWeight: Invalid value: 101: not in valid range [0, 100]"

- it: the settings of another plugin
  file: |
    apiVersion: kubescheduler.config.k8s.io/v1
    kind: KubeSchedulerConfiguration
    clientConnection: {}
    leaderElection: {leaderElect: false}
    profiles: [{pluginConfig: [{name: InterPodAffinity, args: {kind: NodeAffinityArgs}}]}]
  refused: "decoding .profiles[0].pluginConfig[0]: args for plugin InterPodAffinity were not of type InterPodAffinityArgs.kubescheduler.config.k8s.io, got NodeAffinityArgs.kubescheduler.config.k8s.io"

- it: settings that are repeated
  file: |
    apiVersion: kubescheduler.config.k8s.io/v1
    kind: KubeSchedulerConfiguration
    clientConnection: {}
    leaderElection: {leaderElect: false}
    profiles: [{pluginConfig: [{name: InterPodAffinity},{name: InterPodAffinity}]}]
  refused: "profiles[0].pluginConfig[1]: Duplicate value: \"InterPodAffinity\""

- it: an unknown operator in the added affinity
  file: |
    apiVersion: kubescheduler.config.k8s.io/v1
    kind: KubeSchedulerConfiguration
    clientConnection: {}
    leaderElection: {leaderElect: false}
    profiles: [{pluginConfig: [{name: NodeAffinity, args: {addedAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: a, operator: Bad, values: [x]}]}]}}}}]}]
  refused: "profiles[0].pluginConfig[0].args.addedAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchExpressions[0].operator: Unsupported value: \"Bad\": supported values: \"In\", \"NotIn\", \"Exists\", \"DoesNotExist\", \"Gt\", \"Lt\""

- it: several plugins that do not exist
  file: |
    apiVersion: kubescheduler.config.k8s.io/v1
    kind: KubeSchedulerConfiguration
    clientConnection: {}
    leaderElection: {leaderElect: false}
    profiles: [{plugins: {filter: {enabled: [{name: Foo}]}, score: {enabled: [{name: Bar}]}, multiPoint: {enabled: [{name: Baz}]}}}]
  refused: "initializing profiles: creating profile for scheduler name default-scheduler: FilterPlugin \"Foo\" does not exist"
