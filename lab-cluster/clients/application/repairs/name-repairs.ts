// Offers the repairs for a name that leads to no object: another name, or another namespace for either side.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import { plainKind } from '../links/known-kinds/name-fields.ts';
import type { Missing } from '../look-up.ts';
import type { LinkEnds, Repair } from '../model-types.ts';
import type { NearName } from '../near-miss.ts';
import { namesInUse } from '../references.ts';
import type { Surroundings } from '../surroundings.ts';
import { workloadOf } from '../workload.ts';
import { bestRepair, type Change, moving, writing } from './best-repair.ts';
import { objectsMentioning } from './neighbours.ts';

type Need = Pick<LinkEnds, 'from' | 'path' | 'wants'>;

interface Candidate {
  readonly repair: Repair;
  readonly change: Change;
  readonly near?: NearName | undefined;
}

/** `valueOf` turns a name into the text of the field. Undefined if nothing shows what was meant. */
export function nameRepair(
  need: Need,
  { near, further = [], elsewhere }: Missing,
  valueOf: (name: string) => string,
  around: Surroundings,
): Omit<Candidate, 'change'> | undefined {
  if (near?.likeness === 'hash') {
    const text = `Generate the ${need.wants.kind} in the same kustomization and namespace as this object, so that kustomize adds the suffix here too`;
    return { near, repair: safe(text) };
  }
  const corrections = [...(near === undefined ? [] : [near]), ...further].map((each): Candidate => {
    const change = writing(need, valueOf(each.name));
    return { near: each, change, repair: { ...safe(`Correct the name to ${each.name}`), edits: change.edits } };
  });
  // Beside a namesake elsewhere, a similar name is only a guess, which no quick fix may write.
  const candidates =
    elsewhere !== undefined && near?.likeness !== 'typo'
      ? [...corrections.slice(0, 1).map((each) => ({ ...each, repair: safe(each.repair.text) })), ...moves(need, elsewhere, around)]
      : corrections;
  const best = bestRepair(candidates, ({ change }) => [change], around);
  return best && { near, ...best };
}

/** A workload that moves to another namespace leaves its volumes behind. */
export function canMove(object: KubeObject): boolean {
  const hasClaim = workloadOf(object)?.spec.volumes?.some(({ persistentVolumeClaim }) => persistentVolumeClaim !== undefined);
  return object.kind !== 'StatefulSet' && hasClaim !== true;
}

/** The objects of its namespace that name it. */
export function usersOf({ kind, namespace, name }: Need['wants'], around: Surroundings): readonly KubeObject[] {
  return objectsMentioning(name, around).filter((user) => namesInUse({ objects: [user] }).has(`${kind}/${name}/${namespace}`));
}

function moves({ from, path, wants }: Need, elsewhere: string, around: Surroundings): readonly Candidate[] {
  const copies = around
    .named({ ...wants, namespace: elsewhere })
    .slice(0, 1)
    .map(
      (target): Candidate => ({
        repair: safe(`Create the ${plainKind(wants.kind)} in the namespace ${wants.namespace}`),
        change: { ...moving(target, wants.namespace), isCopy: true },
      }),
    );
  if (wants.namespace !== from.metadata.namespace)
    return [
      { repair: safe(`Name the namespace ${elsewhere}`), change: writing({ from, path: path.with(-1, 'namespace') }, elsewhere) },
      ...copies,
    ];
  const { kind, metadata } = around.topOwner(from);
  const move = { repair: safe(`Create ${kind} ${metadata.name} in the namespace ${elsewhere}`), change: moving(from, elsewhere) };
  return canMove(from) ? [...copies, move] : copies;
}
