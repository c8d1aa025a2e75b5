// What rests on a stand-in is only assumed to work. This follows the links of an object, so the model calls it beside the rules.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { NODE_STAND_INS, standInTexts } from '../../../api/shared/object/stand-in.ts';
import type { Assumption, Link } from '../model-types.ts';
import type { Surroundings } from '../surroundings.ts';
import { workloadOf } from '../workload.ts';

type LinksOf = (object: KubeObject) => readonly Link[];

/** Simplified: a stand-in behind more objects than this is not found. */
const MAX_OBJECTS = 200;

export function standInAssumptions(object: KubeObject, linksOf: LinksOf, around: Surroundings): readonly Assumption[] {
  const basis = basisOf(object, linksOf, around);
  const { namespace: name } = object.metadata;
  const spaces = name === undefined || basis.length === 0 ? [] : around.named({ kind: 'Namespace', name });
  const texts = [...basis, ...spaces].flatMap((each) => [...standInTexts(each), ...nodeTexts(each, around)]);
  return [...new Set(texts)].map((text) => ({ about: 'setting', isOfStandIn: true, object, path: ['kind'], text, next: '' }));
}

/** The object, and all that it needs, routes to or calls, nearest first. Empty if there are no stand-ins at all. */
export function basisOf(object: KubeObject, linksOf: LinksOf, around: Surroundings): readonly KubeObject[] {
  if (!around.index(hasStandIns)) return [];
  const found = new Set([object, around.topOwner(object)]);
  const called = new Set<KubeObject>();
  for (const each of found) {
    if (found.size > MAX_OBJECTS) break;
    for (const { role, targets } of linksOf(each))
      for (const target of role === 'governs' ? [] : targets) (role === 'calls' ? called : found).add(target);
  }
  return [...found, ...called];
}

function hasStandIns(around: Surroundings): boolean {
  return around.index(nodeKeys).length > 0 || around.objects.some((object) => standInTexts(object).length > 0);
}

function nodeKeys(around: Surroundings): readonly string[] {
  return [...new Set(around.ofKind('Node').flatMap(({ metadata }) => metadata.annotations?.[NODE_STAND_INS]?.split(',') ?? []))];
}

function nodeTexts(object: KubeObject, around: Surroundings): readonly string[] {
  const keys = around.index(nodeKeys);
  const spec = keys.length === 0 ? undefined : workloadOf(object)?.spec;
  if (spec === undefined) return [];
  const asked = JSON.stringify([spec.nodeSelector, spec.affinity?.nodeAffinity, spec.containers.map(({ resources }) => resources)]);
  return keys.filter((key) => asked.includes(`"${key}"`)).map((key) => `kubelab assumes that the cluster has nodes with ${key}`);
}
