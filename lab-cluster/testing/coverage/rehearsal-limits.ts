// The part of the coverage page on what rehearsals simplify.

export const REHEARSAL_LIMITS = `## Rehearsals

[\`kubelab test\`](../use/rehearsals.md#what-is-assumed) simplifies these things:

- **Times**: The times in which programs start and stop, and in which rules and load balancers follow, are not calibrated against a real cluster.
- **SIGTERM**: A server that obeys it closes all its ports at once, also outside rehearsals. A real program may keep accepting connections.
- **Requests**: Each is short, uses TCP, and is not retried. Open connections and load are not rehearsed.
- **Ports**: One port stands for all ports of its container. Of a headless Service, only the first port is tried.
- **The client**: It sends no DNS queries. Inside the cluster, it passes all NetworkPolicies.
- **Routes**: The supplied controllers for Ingresses and Gateways follow pods at once.
- **Dead machines**: They return after a minute, before Kubernetes replaces their pods.
- **Data**: One file stands for the data of a folder. No run checks that replicas share their state.
- **Repairs**: Each runs alone only in the scenarios of its finding. In a large application they run only together.
`;
