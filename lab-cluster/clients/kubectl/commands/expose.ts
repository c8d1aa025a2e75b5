// `kubectl expose`: creates a Service for the pods of an object.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { LabelSelector } from '../../../api/shared/selectors/label-selector.ts';
import type { Labels } from '../../../api/shared/selectors/selector.ts';
import { defineCommand } from '../cli/command.ts';
import { fail } from '../cli/errors.ts';
import type { FlagValues } from '../cli/flags.ts';
import { createObject } from '../create/generator.ts';
import { type JsonMap, valueAt } from '../values.ts';
import { integerOf, intOrString, labelsOf } from '../write/flag-values.ts';
import { overridden, overrideFlags } from '../write/overrides.ts';
import { podSpecOf } from '../write/pod-spec.ts';
import { findTargets, forEach } from '../write/targets.ts';
import { fileFlags } from '../cli/builder.ts';
import { createWriter, recordFlag, saveConfigFlag, writeFlags } from '../write/writer.ts';
import { qualified } from '../resources.ts';

const KINDS = ['Pod', 'Service', 'ReplicationController', 'Deployment', 'ReplicaSet'];
const MAX_NAME = 63;

const serviceFlags = {
  name: { type: 'string', help: 'The name of the Service. The default is that of the object.' },
  port: { type: 'string', help: 'The port of the Service. The default is the ports of the containers.' },
  'target-port': { type: 'string', help: 'The number or name of the port in the pods. The default is --port.' },
  protocol: { type: 'string', values: ['TCP', 'UDP', 'SCTP'], help: 'TCP, UDP or SCTP.' },
  type: {
    type: 'string',
    values: ['ClusterIP', 'NodePort', 'LoadBalancer', 'ExternalName'],
    help: 'The type of the Service.',
  },
  selector: { type: 'string', help: "The labels of the pods. The default is the object's selector." },
  labels: { type: 'string', short: 'l', help: "The labels of the Service. The default is the object's labels." },
  'cluster-ip': { type: 'string', help: 'The cluster IP, or None for a headless Service.' },
  'external-ip': { type: 'string', help: 'A further address at which the nodes accept the traffic.' },
  'load-balancer-ip': { type: 'string', help: 'The address to ask the load balancer for.' },
  'session-affinity': {
    type: 'string',
    values: ['None', 'ClientIP'],
    help: 'ClientIP sends each client to the same pod.',
  },
} as const;

type ServiceFlags = FlagValues<typeof serviceFlags>;

interface Port {
  readonly port: number;
  readonly protocol?: string | undefined;
}

export const expose = defineCommand({
  name: 'expose',
  summary: 'Take a replication controller, service, deployment or pod and expose it as a new Kubernetes service',
  usage: '(-f FILENAME | TYPE NAME) [--port=port] [--target-port=number-or-name] [--name=name] [--type=type]',
  example: 'kubectl expose deployment web --port=80 --target-port=8080',
  completes: 'objects',
  flags: { ...writeFlags, ...fileFlags, ...saveConfigFlag, ...recordFlag, ...overrideFlags, ...serviceFlags },
  *run(ctx, line) {
    const { args, flags } = line;
    const writer = yield* createWriter(ctx, line, 'kubectl-expose');
    const { targets, errors } = yield* findTargets(ctx, { ...flags, isTyped: true, selector: '', args });
    yield* forEach(targets, errors, function* ({ object, resource, namespace = ctx.namespace }) {
      if (!KINDS.includes(object.kind)) fail(`cannot expose a ${qualified(object.kind, resource)}`);
      const change = (service: JsonMap): JsonMap => overridden(service, flags);
      yield* writer.reportTyped(
        yield* createObject(writer, 'services', serviceFor(object, flags), { namespace, change }),
        'exposed',
      );
    });
  },
});

function serviceFor(object: KubeObject, flags: ServiceFlags): JsonMap {
  const selector = flags.selector === '' ? selectorFor(object) : labelsOf(flags.selector);
  const ports = portsFor(object, flags);
  const affinity = flags['session-affinity'];
  if (!['', 'None', 'ClientIP'].includes(affinity)) fail(`unknown session affinity: ${affinity}`);
  return {
    metadata: {
      name: flags.name || object.metadata.name.slice(0, MAX_NAME),
      labels: flags.labels === '' ? object.metadata.labels : labelsOf(flags.labels),
    },
    spec: {
      selector,
      ports: ports.map((port) => ({
        ...port,
        targetPort: flags['target-port'] === '' ? port.port : intOrString(flags['target-port']),
      })),
      type: flags.type,
      clusterIP: flags['cluster-ip'],
      externalIPs: flags['external-ip'] === '' ? [] : [flags['external-ip']],
      loadBalancerIP: flags.type === 'LoadBalancer' ? flags['load-balancer-ip'] : '',
      sessionAffinity: affinity,
    },
  };
}

function selectorFor(object: KubeObject): Labels {
  const reject = (why: string): never =>
    fail(`couldn't retrieve selectors via --selector flag or introspection: ${why}`);
  if (object.kind === 'Pod') return object.metadata.labels ?? reject('the pod has no labels and cannot be exposed');
  const selector = valueAt(object, ['spec', 'selector']);
  if (object.apiVersion === 'v1')
    return (selector as Labels | undefined) ?? reject('the service has no pod selector set');
  const { matchLabels, matchExpressions = [] } = selector as LabelSelector;
  if (matchLabels !== undefined && matchExpressions.length === 0) return matchLabels;
  const written = matchExpressions.map(
    ({ key, operator, values = [] }) => `{Key:${key} Operator:${operator} Values:[${values.join(' ')}]}`,
  );
  return reject(`couldn't convert expressions - "[${written.join(' ')}]" to map-based selector format`);
}

/** A number that the object uses with several protocols becomes one port for each. */
function portsFor(object: KubeObject, flags: ServiceFlags): readonly (Port & { readonly name: string })[] {
  const own: readonly Port[] =
    podSpecOf(object)?.containers.flatMap(({ ports = [] }) =>
      ports.map(({ containerPort, protocol }) => ({ port: containerPort, protocol })),
    ) ??
    (valueAt(object, ['spec', 'ports']) as readonly Port[] | undefined) ??
    [];
  const numbers = flags.port === '' ? [...new Set(own.map(({ port }) => port))] : flags.port.split(',').map(integerOf);
  if (numbers.length === 0 && flags['cluster-ip'] !== 'None')
    fail("couldn't find port via --port flag or introspection");
  return numbers.flatMap((port, index) => {
    const used = [...new Set(own.filter((one) => one.port === port).map(({ protocol }) => protocol ?? 'TCP'))];
    const name = `port-${index + 1}`;
    if (flags.protocol === '' && used.length > 1)
      return used.map((protocol) => ({ name: `${name}-${protocol.toLowerCase()}`, port, protocol }));
    return [{ name: numbers.length > 1 ? name : '', port, protocol: flags.protocol || (used[0] ?? 'TCP') }];
  });
}
