// The sentences and repairs for the causes that network-errors.ts and probe-errors.ts find.
import type { Probe } from '../../../api/core/pod/spec/container.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { listed } from '../../../base/text/phrases.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import { defineCauses } from '../diagnosis.ts';

export const networkCauses = defineCauses({
  noHost: () => ({
    because: 'the URL has no host',
    next: safe('If a variable holds the host, check that the container has that variable'),
  }),
  shortLookUp: ({ name, namespace }: { name: string; namespace: string | undefined }) => ({
    because: `Service ${name} exists, but nslookup in BusyBox after 1.28 fails if one of the search domains does not know the name`,
    next: safe(`Look up the full name, ${name}.${namespace}.svc.cluster.local`),
  }),
  localhost: () => ({
    because: 'localhost is the pod itself, and no server listens there',
    next: safe('Use the name of a Service as the host'),
  }),
  privilegedPort: ({ port }: { port: string | undefined }) => ({
    because: `only root may listen on port ${port} here`,
    next: safe('Use a port above 1023, or add the capability NET_BIND_SERVICE'),
  }),
  portTakenInPod: ({ port, others }: { port: string | undefined; others: string[] }) => ({
    because: `the containers of a pod share one network, and ${portText(port)} is taken by container ${others.join(' or ')}`,
    next: safe('Make one of the programs listen on another port, or run them in separate pods'),
  }),
  portTakenOnNode: ({ port, pod }: { port: string | undefined; pod: Pod }) => ({
    because: `the pod has hostNetwork, and another program on ${pod.spec.nodeName} has ${portText(port)}`,
    next: safe('Use another port, or remove hostNetwork'),
  }),
});

function portText(port: string | undefined): string {
  return port === undefined ? 'the port' : `port ${port}`;
}

export const probeCauses = defineCauses({
  noTls: ({ field }: { field: string }) => ({
    because: 'the port does not speak TLS',
    next: safe(`Remove scheme from ${field}`),
  }),
  timeoutTooShort: ({ probe, field }: { probe: Probe; field: string }) => ({
    because: `the command takes longer than timeoutSeconds, which is ${probe.timeoutSeconds ?? 1}`,
    next: safe(`Raise timeoutSeconds of ${field}`),
  }),
  loopbackOnly: ({ port }: { port: number }) => ({
    because: `the program listens on 127.0.0.1:${port}, and the kubelet probes the pod's address`,
    next: safe('Make the program listen on 0.0.0.0'),
  }),
  wrongPort: ({
    open,
    port,
    field,
    isAlone,
  }: {
    open: readonly number[];
    port: number;
    field: string;
    isAlone: boolean;
  }) => ({
    because: `the pod listens on port ${listed(open.map(String))}, and not on ${port}`,
    next: safe(
      `Set the port of ${field} to ${isAlone && open.length === 1 ? open[0] : 'the one on which this container serves'}`,
    ),
  }),
  slowStart({
    probe: { initialDelaySeconds = 0, periodSeconds = 10, failureThreshold = 3 },
    field,
  }: {
    probe: Probe;
    field: string;
  }) {
    const seconds = initialDelaySeconds + periodSeconds * failureThreshold;
    return {
      because: `the program needs more time to start than the ${seconds} s that ${field} gives it`,
      next: safe(
        field === 'startupProbe'
          ? 'Raise failureThreshold of startupProbe'
          : 'Add a startupProbe with a high failureThreshold',
      ),
    };
  },
  noPage: ({ path, field }: { path: string; field: string }) => ({
    because: `the server has no page ${path}`,
    next: safe(`Set the path of ${field} to a page that exists`),
  }),
  pageDenied: ({ path, field }: { path: string; field: string }) => ({
    because: `the server denies ${path} to the kubelet`,
    next: safe(`Set the path of ${field} to a page that is open to all, or use tcpSocket`),
  }),
});
