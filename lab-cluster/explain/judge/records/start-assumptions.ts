// Collects what the start of an object has rested on. Records come first: what the model expects counts only for a
// container that hasn't run, or an Ingress that no controller has read.
import type { Container } from '../../../api/core/pod/spec/container.ts';
import type { Ingress } from '../../../api/networking/ingress/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Path } from '../../../api/shared/schema/field-path.ts';
import { servicesBehind, workloadsBehind } from '../../../manifests/application/assumptions/assumed-backends.ts';
import { SERVED_KINDS } from '../../../manifests/application/assumptions/wording/cluster.ts';
import type { Assumption } from '../../../manifests/application/model-types.ts';
import { workloadOf } from '../../../manifests/application/workload.ts';
import { withDistinctKind } from '../../view-model/namesake.ts';
import type { WhySource } from '../question.ts';
import { type ContainerRun, imageAssumptionOf, settingAssumptionsOf } from './containers.ts';
import { ingressAssumptions } from './ingresses.ts';
import { latestRunsOf } from './latest-runs.ts';
import { standInAssumptions } from './stand-ins.ts';

/** A Service or a route has those of the workloads behind it. */
export function startAssumptionsOf(object: KubeObject, source: WhySource): readonly Assumption[] {
  const application = source.application();
  const expected = application.assumptionsOf(object).filter(({ about }) => about !== 'image');
  const others = object.kind === 'Ingress' ? ingressAssumptions(object as Ingress, expected, source) : expected;
  const ofWorkloads = workloadsOf(withDistinctKind(object), source).flatMap((workload) => [
    ...ofWorkload(workload, source),
  ]);
  return [...ofWorkloads, ...others, ...standInAssumptions(object, application)];
}

/** The assumptions about the images whose real program doesn't run. */
export function imageAssumptionsOf(object: KubeObject, source: WhySource): readonly Assumption[] {
  return startAssumptionsOf(object, source).filter(({ about }) => about === 'image');
}

function workloadsOf(object: KubeObject, source: WhySource): readonly KubeObject[] {
  if (workloadOf(object) !== undefined) return [object];
  const { around } = source.application();
  // The model says what a webhook or an APIService does without its real server.
  if (SERVED_KINDS[object.kind] !== undefined) return [];
  return [...new Set(servicesBehind(object, around).flatMap((service) => workloadsBehind(service, around)))];
}

function* ofWorkload(object: KubeObject, source: WhySource): Iterable<Assumption> {
  const { containers = [] } = workloadOf(object) ?? {};
  const runs = latestRunsOf(object, source);
  const runOf = ({ name, image }: Container): ContainerRun | undefined =>
    runs.find(({ container }) => container.name === name && container.image === image);
  for (const { container, path } of containers) {
    const run = runOf(container);
    const field = [...path, 'image'];
    const recorded = run && imageAssumptionOf(run, source);
    if (recorded !== undefined) yield { ...recorded, about: 'image', object, path: field };
    else if (run === undefined) yield* expectedAt(field, object, source);
  }
  for (const { container, path } of containers) {
    const run = runOf(container);
    for (const assumed of run ? settingAssumptionsOf(run, source) : [])
      yield { ...assumed, about: 'setting', object, path };
  }
}

function expectedAt(field: Path, object: KubeObject, source: WhySource): readonly Assumption[] {
  const all = source.application().assumptionsOf(object);
  return all.filter(({ about, path }) => about === 'image' && path.join() === field.join());
}
