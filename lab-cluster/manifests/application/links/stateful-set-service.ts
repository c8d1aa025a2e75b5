// Links a StatefulSet to the Service that gives its pods their DNS names. The pods also start without it.
import type { StatefulSet } from '../../../api/apps/stateful-set/types.ts';
import type { Service } from '../../../api/core/service/types.ts';
import { matchesLabels } from '../../../api/shared/selectors/selector.ts';
import { harmful, safe } from '../../../base/text/repair-harm.ts';
import { settingsOf } from '../container-settings.ts';
import { defineWording } from '../finding.ts';
import { isUnreadable } from '../look-up.ts';
import type { Link } from '../model-types.ts';
import { brokenLink, namedLink, type Need, replacement, whileActive } from '../named-link.ts';
import { defineRule } from '../rule.ts';
import { selectionOf } from '../selection.ts';
import type { Surroundings } from '../surroundings.ts';
import { type Workload, workloadOf } from '../workload.ts';

const causes = defineWording({
  hasPodsWithoutDNSNames: () => ({ state: 'has pods without DNS names' }),
  serviceMissing: () => ({ advice: safe('Create a Service with this name and clusterIP: None') }),
  otherService: (evidence: { name: string; meant: string; need: Need }) => {
    const { name, meant, need } = evidence;
    return {
      because: `Service ${name} does not exist; the headless Service of its pods is ${meant}`,
      repair: replacement(need, meant, harmful('downtime', `Set serviceName to ${meant}`)),
    };
  },
  otherPods: ({ name }: { name: string }) => ({
    because: `Service ${name} selects other pods, but not those of this StatefulSet`,
    repair: harmful('downtime', 'Name a headless Service that selects these pods'),
  }),
});

const EFFECT = { name: 'stateful-set-service', outcome: 'may-fail', ...causes.hasPodsWithoutDNSNames() } as const;

export const statefulSetService = defineRule<Link, StatefulSet>({
  kinds: ['StatefulSet'],
  find(from, around) {
    const workload = workloadOf(from);
    const { serviceName: name, replicas = 1 } = from.spec;
    if (!name || workload === undefined) return [];
    const need = {
      from,
      path: ['spec', 'serviceName'],
      role: 'needs',
      wants: { kind: 'Service', namespace: from.metadata.namespace, name },
    } as const;
    const link = namedLink(need, { ...EFFECT, ...causes.serviceMissing() }, around);
    const services = link.targets as readonly Service[];
    if (isUnreadable(need.wants, around)) return [link];
    if (services.length === 0) {
      const isNamed = usesPodNames(workload, name, replicas, around);
      const headless = around.index(headlessServices).get(from);
      const meant = headless?.metadata.name;
      // A port shows that clients connect to the pods.
      const hasClients = replicas > 1 && Boolean(headless?.spec.ports?.length);
      if (meant !== undefined && (isNamed || hasClients || around.scope === 'cluster')) {
        return [whileActive(brokenLink(need, { ...EFFECT, ...causes.otherService({ name, meant, need }) }))];
      }
      // A single pod has no peers that call it by its name.
      if (replicas < 2 && !isNamed) return [namedLink(need, 'optional', around)];
      // A similar name shows no mistake if that Service is for clients, and the pods do not call each other.
      if (around.scope === 'files' && !isNamed) return [namedLink(need, 'optional', around)];
      return [whileActive(link)];
    }
    const own = services.filter(({ spec }) => matchesLabels(spec.selector, workload.labels));
    const selectsOthers = ({ metadata, spec: { selector: matchLabels } }: Service): boolean =>
      matchLabels !== undefined && selectionOf(metadata.namespace, { matchLabels }, around).owners.length > 0;
    // CoreDNS also names the pods behind a Service with a cluster IP. A Service that selects nothing has that as its
    // own mistake.
    if (own.length > 0 || !services.every(selectsOthers)) return [link];
    return [whileActive(brokenLink(need, { ...EFFECT, ...causes.otherPods({ name }) }, services))];
  },
});

/**
 * Whether a setting has a name such as `db-0.db`. A single pod has no use for an address that it announces to its
 * peers.
 */
function usesPodNames(workload: Workload, service: string, replicas: number, around: Surroundings): boolean {
  const name = new RegExp(`[\\d)}]\\.${service.replace(/\W/g, '\\$&')}(?![\\w-])`);
  return workload.containers.some((placed) => {
    const { variables, words, files } = settingsOf(workload, placed, around);
    const used = [...variables].flatMap(([key, setting]) =>
      replicas < 2 && /(?:CLUSTER|PEER|GOSSIP)_ADVERTISE/.test(key) ? [] : [setting],
    );
    return [...used, ...words, ...files.values()].some(({ text }) => name.test(text));
  });
}

function headlessServices(around: Surroundings): ReadonlyMap<object, Service> {
  const bySelection = new Map<readonly object[], Service>();
  for (const service of around.ofKind<Service>('Service')) {
    const { clusterIP, selector: matchLabels = {} } = service.spec;
    if (clusterIP === 'None' && Object.keys(matchLabels).length > 0)
      bySelection.set(selectionOf(service.metadata.namespace, { matchLabels }, around).owners, service);
  }
  return new Map([...bySelection].flatMap(([owners, service]) => owners.map((owner) => [owner, service] as const)));
}
