// Says where the Services lead after an action, and how clients reach them.
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Service } from '../../../api/core/service/types.ts';
import type { EndpointSlice } from '../../../api/discovery/endpoint-slice/types.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import { counted, listed } from '../../../base/text/phrases.ts';
import { listsBy } from '../../../pictures/layout/lists.ts';
import { takesTraffic } from '../endpoint-change.ts';
import { topOwner } from '../owners.ts';
import { distinct, nameOf, say } from '../wording.ts';
import type { Change } from './change.ts';
import type { Comparison, ObjectEdit } from './comparison.ts';

/** The API servers list themselves here. */
const API_SERVICE = 'services/default/kubernetes';

export function serviceChanges(comparison: Comparison): readonly Change[] {
  const edits = comparison.edits<Service>('services');
  const removed = edits.filter(({ after }) => after === undefined);
  return [
    ...removal(comparison, removed),
    ...edits.flatMap((edit) => entrance(comparison, edit)),
    ...together(comparison, endpoints(comparison)),
  ];
}

/** Several Services that have got their first endpoints share a sentence. */
function together(comparison: Comparison, changes: readonly Change[]): readonly Change[] {
  const filled = changes.filter(({ before }) => before === 0);
  if (filled.length < 2) return changes;
  const objects = filled.flatMap((change) => change.objects);
  const sentence = say`${comparison.subject(objects)} now have endpoints.`;
  return [
    { about: 'reach', type: 'endpoints', weight: 'effect', objects, sentence },
    ...changes.filter(({ before }) => before !== 0),
  ];
}

function removal(comparison: Comparison, removed: readonly ObjectEdit<Service>[]): readonly Change[] {
  if (removed.length === 0) return [];
  const objects = removed.map(({ object }) => object);
  const hasAddress = removed.every(({ last }) => (last.spec.clusterIP ?? 'None') !== 'None');
  const own =
    removed.length === 1
      ? `is gone, with its DNS name${hasAddress ? ' and address' : ''}`
      : 'are gone, with their DNS names';
  const stopsNoPod = comparison.edits('pods').length === 0;
  const sentence = say`${comparison.subject(objects)} ${own}.${stopsNoPod ? ' That stops no pod.' : ''}`;
  const note = stopsNoPod ? 'A Service selects pods, but does not own them.' : undefined;
  return [{ about: 'reach', type: 'removed', weight: 'effect', objects, sentence, note }];
}

function entrance(comparison: Comparison, { object, before, after }: ObjectEdit<Service>): readonly Change[] {
  const [was, is] = [before, after].map((each) => (each ? entranceText(each) : ''));
  if (after === undefined || was === is) return [];
  const sentence = say`${comparison.subject([object])} ${is ? `now has ${is}` : 'is no longer open to clients outside the cluster'}.`;
  return [{ about: 'reach', type: is ? 'gained' : 'lost', weight: 'effect', objects: [object], sentence }];
}

function entranceText({ spec, status }: Service): string {
  const ports = listed(
    (spec.ports ?? []).flatMap(({ nodePort }) => (nodePort ? [String(nodePort)] : [])),
    3,
  );
  const hasSeveral = (spec.ports ?? []).filter(({ nodePort }) => nodePort).length > 1;
  const [outer] = spec.type === 'LoadBalancer' ? (status.loadBalancer.ingress ?? []) : [];
  if (outer === undefined) return ports && `${hasSeveral ? 'ports' : 'port'} ${ports} on every node`;
  return `the external address ${outer.ip ?? outer.hostname} from a load balancer${ports && `, and ${hasSeveral ? 'node ports' : 'node port'} ${ports}`}`;
}

function endpoints(comparison: Comparison): readonly Change[] {
  const { source, tree, untilUs } = comparison;
  const serviceOf = ({ metadata }: EndpointSlice): string =>
    `services/${metadata.namespace}/${metadata.labels?.['kubernetes.io/service-name']}`;
  const touched = distinct(comparison.edits<EndpointSlice>('endpointslices').map(({ last }) => serviceOf(last))).sort();
  if (touched.length === 0) return [];
  const before = listsBy(comparison.before<EndpointSlice>('endpointslices'), serviceOf);
  const after = listsBy(source.listAt<EndpointSlice>('endpointslices', untilUs), serviceOf);
  return touched.flatMap((object): readonly Change[] => {
    const [old, service] = [tree.startUs, untilUs].map((timeUs) => source.objectAt<Service>(object, timeUs));
    const [had, has] = [targetsOf(before.get(object)), targetsOf(after.get(object))];
    const isRedirected = !deepEqual(old?.spec.selector, service?.spec.selector);
    const hasNewPorts = had.pods.length > 0 && had.ports !== has.ports;
    const isSame = had.pods.length === has.pods.length && (has.pods.length === 0 || !(isRedirected || hasNewPorts));
    if (service === undefined || isSame || object === API_SERVICE) return [];
    const change = {
      about: 'reach',
      type: 'endpoints',
      weight: 'effect',
      objects: [object],
      before: had.pods.length,
      after: has.pods.length,
    } as const;
    const subject = comparison.subject([object]);
    if (has.pods.length === 0) return [{ ...change, sentence: say`${subject} has no ready endpoints left.` }];
    const targets = service.spec.selector
      ? podsText(comparison, has.pods, { isRedirected })
      : counted(has.pods.length, 'endpoint');
    const match = had.pods.length === 0 && !isRedirected && service.spec.selector ? ' that its selector matches' : '';
    return [
      {
        ...change,
        sentence: say`${subject} now leads to ${targets}${match}${hasNewPorts && has.ports ? `, on port ${has.ports}` : ''}.`,
      },
    ];
  });
}

function targetsOf(slices: readonly EndpointSlice[] = []): {
  readonly pods: readonly string[];
  readonly ports: string;
} {
  const ready = slices.flatMap((slice) => slice.endpoints ?? []).filter(takesTraffic);
  return {
    pods: distinct(
      ready.map(({ targetRef, addresses }) =>
        targetRef ? `pods/${targetRef.namespace}/${targetRef.name}` : addresses.join(),
      ),
    ),
    ports: listed(distinct(slices.flatMap((slice) => slice.ports?.map(({ port }) => String(port)) ?? [])).sort()),
  };
}

/** Pods of several workloads share the traffic by their numbers. */
function podsText(
  comparison: Comparison,
  pods: readonly string[],
  { isRedirected }: { readonly isRedirected: boolean },
): string {
  const { source, untilUs } = comparison;
  const owners = [...listsBy(pods, (pod) => topOwner(source, pod, source.objectAt<Pod>(pod, untilUs), untilUs))];
  const shares = owners
    .map(([owner, own]) => (owner.startsWith('pods/') ? nameOf(owner) : `${own.length} of ${nameOf(owner)}`))
    .sort();
  const count = counted(pods.length, 'pod');
  if (owners.length > 1) return `${count} (${listed(shares, 3)})`;
  const owner = owners[0]?.[0] ?? '';
  if (!isRedirected || comparison.edits('pods').length > 0) return count;
  return `${owner.startsWith('pods/') ? '' : `${count} of `}${comparison.title([owner])}`;
}
