// Draws custom objects, with a line to each card that they own.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { grouped } from '../surroundings.ts';
import { isCustom, type Sketch } from './sketch.ts';

/** More objects of one kind in a namespace share one card, if they have no lines. */
const MAX_LONE = 3;

export function addCustomObjects(sketch: Sketch): void {
  const all = [...sketch.objects].filter(([, object]) => isCustom(object));
  if (all.length === 0) return;
  const byUid = new Map(all.map(([, object]) => [object.metadata.uid, object]));
  const ownersOf = ({ metadata }: KubeObject): readonly KubeObject[] =>
    (metadata.ownerReferences ?? []).flatMap(({ uid }) => byUid.get(uid) ?? []);
  // A Map also visits the entries that are added meanwhile, so this reaches the owners of owners.
  for (const key of sketch.cards.keys()) {
    const object = sketch.objects.get(key);
    for (const owner of object === undefined ? [] : ownersOf(object))
      sketch.connect(sketch.add(owner, 'custom'), key, 'owns');
  }
  const lone = all.filter(([key]) => sketch.cardOf(key) === undefined && key.split('/').length === 3);
  for (const group of grouped(lone, ([key]) => [key.slice(0, key.lastIndexOf('/'))]).values()) {
    const [first, ...others] = [...group].sort(([a], [b]) => (a < b ? -1 : 1));
    if (first === undefined) continue;
    const isShared = group.length > MAX_LONE;
    for (const [key, object] of isShared ? [first] : group) {
      sketch.add(object, 'custom');
      for (const owner of isShared ? [] : ownersOf(object)) sketch.connect(sketch.add(owner, 'custom'), key, 'owns');
    }
    if (isShared)
      sketch.gather(
        others.map(([key]) => key),
        first[0],
      );
  }
}
