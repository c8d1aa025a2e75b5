// Says which of the simulated controllers serves an Ingress, and which workloads run it.
import type { IngressClass } from '../../api/networking/ingress-class/kind.ts';
import {
  classNameOf,
  controllerIn,
  controllerOfClass,
  DEFAULT_CLASS_ANNOTATION,
  hintedController,
  type IngressController,
} from '../../api/networking/ingress/controllers.ts';
import type { HTTPIngressPath, Ingress } from '../../api/networking/ingress/types.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import type { Path } from '../../api/shared/schema/field-path.ts';
import { grouped, type Surroundings } from './surroundings.ts';
import { type Workload, workloadOf } from './workload.ts';

export interface PlacedPath {
  readonly host: string;
  readonly place: HTTPIngressPath;
  readonly path: Path;
}

/**
 * Its IngressClass decides, or else the only installed controller, or else its hints. Undefined for another product, or
 * without a sign.
 */
export function servingController(ingress: Ingress, around: Surroundings): IngressController | undefined {
  const name = classNameOf(ingress);
  const all = around.ofKind<IngressClass>('IngressClass');
  const own = classOf(ingress, around);
  if (own !== undefined) return controllerOfClass(own.spec.controller);
  if (name !== undefined) return hintedController(ingress);
  const installed = new Set([
    ...all.map(({ spec }) => controllerOfClass(spec.controller)),
    ...[...around.index(installedControllers).values()].map(([first]) => controllerIn(first?.spec.containers)),
  ]);
  return installed.size === 1 ? [...installed][0] : hintedController(ingress);
}

/** The IngressClass that it names, or else the default one. */
export function classOf(ingress: Ingress, around: Surroundings): IngressClass | undefined {
  const name = classNameOf(ingress);
  if (name !== undefined) return around.named<IngressClass>({ kind: 'IngressClass', name })[0];
  return around
    .ofKind<IngressClass>('IngressClass')
    .find(({ metadata }) => metadata.annotations?.[DEFAULT_CLASS_ANNOTATION] === 'true');
}

/** The Deployments and DaemonSets that serve the object, if it is an Ingress. */
export function controllerWorkloads(object: KubeObject, around: Surroundings): readonly KubeObject[] {
  const serving = object.kind === 'Ingress' ? servingController(object as Ingress, around) : undefined;
  return (serving ? workloadsOfController(serving, around) : []).map((workload) => workload.object);
}

export function workloadsOfController({ name }: IngressController, around: Surroundings): readonly Workload[] {
  return around.index(installedControllers).get(name) ?? [];
}

function installedControllers(around: Surroundings): ReadonlyMap<string, readonly Workload[]> {
  const workloads = [...around.ofKind('Deployment'), ...around.ofKind('DaemonSet')].flatMap(
    (object) => workloadOf(object) ?? [],
  );
  return grouped(workloads, ({ spec }) => [controllerIn(spec.containers)?.name ?? []].flat());
}

export function hasAddress({ status }: Partial<Ingress>): boolean {
  return (status?.loadBalancer?.ingress ?? []).length > 0;
}

export function pathsOf({ spec }: Ingress): readonly PlacedPath[] {
  return (spec.rules ?? []).flatMap(({ host = '', http }, rule) =>
    (http?.paths ?? []).map((place, at) => ({ host, place, path: ['spec', 'rules', rule, 'http', 'paths', at] })),
  );
}

export function looksLikePattern(path: string): boolean {
  return /\(.*\)|\*|\.\+/.test(path);
}
