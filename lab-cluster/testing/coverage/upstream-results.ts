// The measured results of Kubernetes' own end-to-end specs, for the coverage page. The suite is no part of this repository.

export const UPSTREAM_RESULTS = `## Kubernetes' own tests

**423 of the 424 conformance specs of Kubernetes 1.34 pass. kubelab is a simulation, not a certified Kubernetes.**
The suite's [test images](../use/images.md#the-images-of-kubernetes-own-tests) are simulated, too. The simulation was corrected against these specs; at first, 269 passed.

| failing spec | reason |
|---|---|
| Aggregator: Should be able to support the 1.17 Sample API Server using the current Aggregator | the image \`sample-apiserver\`, a whole second API server, is not simulated |

Of 100 other specs, drawn at random, **65 passed at their first run**, 31 failed, and 4 skipped themselves. After corrections against them, 87 pass. These nine do not:

| failing specs | reason |
|---|---|
| five on dynamic resource allocation | \`resource.k8s.io\` is absent. Three of them wait for it without end, and were stopped |
| Mount propagation | programs cannot mount file systems |
| the kubelet's \`/healthz\` with the right \`nodes/proxy\` | the kubelet's port accepts no tokens of pods |
| a pull from an invalid registry | an unknown image can be pulled from any host whose name is not reserved |
| a list by the metadata client | the server answers in JSON where the client prefers protobuf, so the items also name their kind |

The specs are the unchanged \`test/e2e\` of the copy of Kubernetes in openshift/microshift, branch release-4.21. They ran with \`--provider skeleton\` against
\`kubelab serve\` with its defaults, at commit \`5ad74c8b\`. They were divided among about a dozen servers, each in a network namespace with only loopback.
The 100 were drawn with seed 1 from the 290 other specs of sig-apps, sig-node and sig-api-machinery without the tags Feature, Alpha, Disruptive and Flaky.
No command of this repository repeats the measurement.
`;
