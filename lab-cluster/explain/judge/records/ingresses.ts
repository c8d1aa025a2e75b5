// Reads what the simulated Ingress controllers have recorded about an Ingress.
import { INGRESS_NGINX, TRAEFIK } from '../../../api/networking/ingress/controllers.ts';
import type { Ingress } from '../../../api/networking/ingress/types.ts';
import type { IngressRecord, ReadVersion } from '../../../components/node/runtime/gap-types.ts';
import { assumptionsAbout } from '../../../manifests/application/assumptions/expected-ingresses.ts';
import { workloadsOfController } from '../../../manifests/application/ingress-controller.ts';
import type { Assumption } from '../../../manifests/application/model-types.ts';
import type { WhySource } from '../question.ts';
import { latestRunsOf } from './latest-runs.ts';

/**
 * `expected`: the model's assumptions. A record replaces those about settings if it is about the same versions of the
 * objects. So neither an unread edit nor a past instant gets the record of another version.
 */
export function ingressAssumptions(
  ingress: Ingress,
  expected: readonly Assumption[],
  source: WhySource,
): readonly Assumption[] {
  const records = recordsOf(ingress, source)
    .filter(({ version }) => version === ingress.metadata.resourceVersion)
    .filter(({ others }) => others.every((read) => isCurrent(read, source)));
  if (records.length === 0) return expected;
  return [
    ...expected.filter(({ about }) => about !== 'setting'),
    ...records.flatMap(({ ignored }) => [...assumptionsAbout(ingress, ignored)]),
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

function isCurrent({ kind, key, version }: ReadVersion, source: WhySource): boolean {
  const [namespace, name = ''] = key.split('/');
  const [object] = source.application().around.named({ kind, namespace, name });
  return object?.metadata.resourceVersion === version;
}
