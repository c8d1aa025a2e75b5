// Reads what the simulated Ingress controllers have recorded about an Ingress.
import { INGRESS_NGINX, TRAEFIK } from '../../../api/networking/ingress/controllers.ts';
import type { Ingress } from '../../../api/networking/ingress/types.ts';
import type { IngressRecord } from '../../../components/node/runtime/gap-types.ts';
import { unfollowedOrders } from '../../../manifests/application/assumptions/expected-annotations.ts';
import { clusterAssumptions } from '../../../manifests/application/assumptions/wording/cluster.ts';
import { workloadsOfController } from '../../../manifests/application/ingress-controller.ts';
import { annotationPath } from '../../../manifests/application/ingress-nginx.ts';
import type { Assumption } from '../../../manifests/application/model-types.ts';
import type { WhySource } from '../question.ts';
import { latestRunsOf } from './latest-runs.ts';

/** `expected`: the model's assumptions. Its annotations count only until a controller has read this version. */
export function ingressAssumptions(
  ingress: Ingress,
  expected: readonly Assumption[],
  source: WhySource,
): readonly Assumption[] {
  const records = recordsOf(ingress, source);
  const current = records.filter(({ version }) => version === ingress.metadata.resourceVersion);
  return [
    ...expected.filter(({ about }) => about !== 'setting' || current.length === 0),
    ...current.flatMap(({ annotations }) => unfollowedOrders(ingress, annotations)),
    ...records.flatMap((record) => [...ofOtherObjects(ingress, record)]),
  ];
}

function recordsOf({ metadata }: Ingress, source: WhySource): readonly IngressRecord[] {
  const { around } = source.application();
  const key = `${metadata.namespace}/${metadata.name}`;
  return [INGRESS_NGINX, TRAEFIK]
    .flatMap((controller) => workloadsOfController(controller, around))
    .flatMap(({ object }) => latestRunsOf(object, source))
    .flatMap(({ evidence }) => evidence.gaps)
    .flatMap((gap) => (gap.type === 'ingresses' ? (gap.read[key] ?? []) : []));
}

function* ofOtherObjects(object: Ingress, { uncheckedSecret, settings }: IngressRecord): Iterable<Assumption> {
  const ignored = { name: 'ignored-setting', about: 'setting', object } as const;
  if (uncheckedSecret !== undefined) {
    const words = clusterAssumptions.unverifiedHash({ secret: uncheckedSecret });
    yield { ...ignored, path: annotationPath('auth-secret'), ...words };
  }
  if (settings !== undefined) yield { ...ignored, path: ['kind'], ...clusterAssumptions.proxySettings(settings) };
}
