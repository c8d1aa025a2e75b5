// The sentences and repairs for the causes that network-errors.ts finds.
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
  portTakenInPod({ port, others }: { port: string | undefined; others: string[] }) {
    const what = port === undefined ? 'the port' : `port ${port}`;
    return {
      because: `the containers of a pod share one network, and ${what} is taken by container ${others.join(' or ')}`,
      next: safe('Make one of the programs listen on another port, or run them in separate pods'),
    };
  },
  portTakenOnNode({ port, nodeName }: { port: string | undefined; nodeName: string | undefined }) {
    const what = port === undefined ? 'the port' : `port ${port}`;
    return {
      because: `the pod has hostNetwork, and another program on ${nodeName} has ${what}`,
      next: safe('Use another port, or remove hostNetwork'),
    };
  },
});
