// Hangs the ConfigMaps, Secrets and claims that an object uses below its card. Those that nothing uses get no card.
import type { StatefulSet } from '../../../api/apps/stateful-set/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { CardKey } from '../../../pictures/diagram-types.ts';
import { secretMakers } from '../look-up.ts';
import type { Link } from '../model-types.ts';
import { dataReferencesOf } from '../references.ts';
import { isInNamespace } from '../surroundings.ts';
import { workloadOf } from '../workload.ts';
import { sizeOf } from './card-facts.ts';
import type { Sketch } from './sketch.ts';

const CLAIM = 'PersistentVolumeClaim';
/** Of more objects of one kind below one card, the last card stands for the rest. */
const MAX_OF_KIND = 4;
/** Simplified: of the claims that a StatefulSet has yet to create, only so many are counted. */
const MAX_PLANNED = 100;

export function addData(sketch: Sketch, from: CardKey, object: KubeObject, links: readonly Link[]): void {
  const added = new Map<string, CardKey[]>();
  const hang = (link: Link, group: string, add: () => CardKey, key: string): void => {
    const earlier = added.get(group) ?? [];
    const last = earlier[MAX_OF_KIND - 1];
    const isNew = sketch.cardOf(key) === undefined;
    if (isNew && last !== undefined && link.state !== 'broken' && !isUsedElsewhere(sketch, key)) {
      sketch.gather([key], last);
      return;
    }
    const to = add();
    if (isNew && link.state !== 'broken' && !isUsedElsewhere(sketch, key)) added.set(group, [...earlier, to]);
    if (sketch.cards.get(to)?.role !== 'workload') sketch.connect(from, to, 'needs', link);
  };
  for (const link of links) {
    const { role, wants, path } = link;
    if (role !== 'needs' || !isData(wants.kind)) continue;
    const [target] = sketch.targetsOf(link);
    const maker = makerOf(sketch, link);
    if (path[1] === 'volumeClaimTemplates') {
      for (const [key, add] of claimsOf(sketch, object as StatefulSet, link)) hang(link, wants.name, add, key);
    } else if (maker !== undefined) {
      const to = sketch.add(maker, 'custom');
      sketch.absorb([sketch.keyOfName(wants)], to);
      sketch.connect(from, to, 'needs', link);
    } else if (target !== undefined) hang(link, wants.kind, () => sketch.add(target, 'data'), sketch.keyOf(target));
    else if (link.state === 'broken' || isRequired(object, link))
      hang(link, `absent ${wants.kind}`, () => sketch.addWanted(link, 'data'), sketch.keyOfName(wants));
  }
}

export function isData(kind: string): boolean {
  return kind === 'ConfigMap' || kind === 'Secret' || kind === CLAIM;
}

/**
 * The custom object from which an operator makes the Secret. Its card stands for the Secret, also before that exists.
 */
function makerOf({ application: { around } }: Sketch, { wants }: Link): KubeObject | undefined {
  const makers = wants.kind === 'Secret' ? around.index(secretMakers).get(wants.name) : undefined;
  return makers?.find((maker) => isInNamespace(maker, wants.namespace));
}

function isRequired(object: KubeObject, { wants, path }: Link): boolean {
  const workload = workloadOf(object);
  if (workload === undefined || wants.kind === CLAIM) return true;
  if (path.includes('imagePullSecrets')) return false;
  return dataReferencesOf(workload).some(
    ({ kind, name, isOptional }) => kind === wants.kind && name === wants.name && !isOptional,
  );
}

/** One claim for each replica, also before it exists, and those that a scale-down has left. */
function claimsOf(sketch: Sketch, { spec }: StatefulSet, link: Link): ReadonlyMap<string, () => CardKey> {
  const facts = sizeOf(spec.volumeClaimTemplates?.[Number(link.path[2])]);
  const claims = new Map<string, () => CardKey>();
  for (let index = 0; index < Math.min(spec.replicas ?? 1, MAX_PLANNED); index++) {
    const wants = { ...link.wants, name: `${link.wants.name}-${(spec.ordinals?.start ?? 0) + index}` };
    const stored = sketch.objects.get(sketch.keyOfName(wants));
    const add = (): CardKey =>
      stored ? sketch.add(stored, 'data') : sketch.addAbsent(wants, 'data', { presence: 'planned', facts });
    claims.set(sketch.keyOfName(wants), add);
  }
  for (const claim of link.targets) claims.set(sketch.keyOf(claim), () => sketch.add(claim, 'data'));
  return claims;
}

const users = new WeakMap<Sketch, ReadonlyMap<string, number>>();

/** A card that stands for several objects must not get a line from a second user of one of them. */
function isUsedElsewhere(sketch: Sketch, key: string): boolean {
  let counts = users.get(sketch);
  if (counts === undefined) {
    const found = new Map<string, number>();
    for (const [, object] of [...sketch.shown('route'), ...sketch.shown('workload')]) {
      const needs = sketch.application
        .linksOf(object)
        .filter(({ role, wants }) => role === 'needs' && isData(wants.kind));
      for (const each of new Set(needs.map(({ wants }) => sketch.keyOfName(wants))))
        found.set(each, (found.get(each) ?? 0) + 1);
    }
    users.set(sketch, (counts = found));
  }
  return (counts.get(key) ?? 0) > 1;
}
