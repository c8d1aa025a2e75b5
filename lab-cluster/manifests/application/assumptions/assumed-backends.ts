// A Service, a route, a webhook or an APIService gives the results of the pods behind it, so it shares what is expected
// of their images.
import type { Service } from '../../../api/core/service/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { type Path, valueAt } from '../../../api/shared/schema/field-path.ts';
import type { Assumption } from '../model-types.ts';
import { defineRule } from '../rule.ts';
import type { Surroundings } from '../surroundings.ts';
import { expectedImages } from './expected-images.ts';
import { clusterAssumptions, SERVED_KINDS } from './wording/cluster.ts';
import { distinctAssumptions } from './wording/define.ts';

/** Stands for all items of a list. */
const EACH = '*';
const WEBHOOKS = [['webhooks', EACH, 'clientConfig', 'service']];

/** Kind → the maps with the name, and perhaps the namespace, of a Service. */
const BACKENDS: Readonly<Record<string, readonly Path[]>> = {
  Ingress: [
    ['spec', 'rules', EACH, 'http', 'paths', EACH, 'backend', 'service'],
    ['spec', 'defaultBackend', 'service'],
  ],
  HTTPRoute: [['spec', 'rules', EACH, 'backendRefs', EACH]],
  ValidatingWebhookConfiguration: WEBHOOKS,
  MutatingWebhookConfiguration: WEBHOOKS,
  APIService: [['spec', 'service']],
};

export const assumedBackends = defineRule<Assumption>({
  kinds: ['Service', ...Object.keys(BACKENDS)],
  find(object, around) {
    const workloads = servicesBehind(object, around).flatMap((service) => workloadsBehind(service, around));
    const found = workloads.flatMap((workload) => [...expectedImages.find(workload, around)]);
    const distinct = distinctAssumptions(found);
    if (SERVED_KINDS[object.kind] === undefined) return distinct;
    return distinct.map(({ object: server, path, next }) => {
      const words = clusterAssumptions.unknownServer({ kind: object.kind, image: String(valueAt(server, path)) });
      return { name: 'unsimulated-controller', about: 'operator', object, path: ['kind'], ...words, next } as const;
    });
  },
});

/** The Services that get the requests for an object. A Service is its own. */
export function servicesBehind(object: KubeObject, around: Surroundings): readonly Service[] {
  if (object.kind === 'Service') return [object as Service];
  const references = (BACKENDS[object.kind] ?? []).flatMap((path) => valuesAt(object, path));
  const services = references.flatMap((reference) => {
    const [name, namespace] = [
      valueAt(reference, ['name']),
      valueAt(reference, ['namespace']) ?? object.metadata.namespace,
    ];
    if (typeof name !== 'string') return [];
    return around.named<Service>({
      kind: 'Service',
      name,
      namespace: typeof namespace === 'string' ? namespace : undefined,
    });
  });
  return [...new Set(services)];
}

export function workloadsBehind({ metadata, spec }: Service, around: Surroundings): readonly KubeObject[] {
  const { selector: matchLabels = {} } = spec;
  if (Object.keys(matchLabels).length === 0) return [];
  const owners = new Set(
    around.selected(metadata.namespace, { matchLabels }).map(({ object }) => around.topOwner(object)),
  );
  return [...owners];
}

function valuesAt(value: unknown, path: Path): readonly unknown[] {
  const at = path.indexOf(EACH);
  if (at < 0) return [valueAt(value, path)];
  const list = valueAt(value, path.slice(0, at));
  return Array.isArray(list) ? list.flatMap((item) => valuesAt(item, path.slice(at + 1))) : [];
}
