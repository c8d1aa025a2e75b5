// Offers the repairs for a name that leads to no object: another name, or another namespace for either side.
import type { KubeObject, ObjectMeta } from '../../../api/shared/object/object.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import { defineWording } from '../finding.ts';
import { plainKind } from '../links/known-kinds/name-fields.ts';
import type { Missing } from '../look-up.ts';
import type { Finding, LinkEnds, ObjectName } from '../model-types.ts';
import type { NearName } from '../near-miss.ts';
import { namesInUse } from '../references.ts';
import type { Surroundings } from '../surroundings.ts';
import { workloadOf } from '../workload.ts';
import { bestRepair, type Change, moving, writing } from './best-repair.ts';
import { objectsMentioning } from './neighbours.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';

type Need = Pick<LinkEnds, 'from' | 'path' | 'wants'>;

interface Candidate {
  readonly repair: Finding['repair'];
  readonly change: Change;
  readonly near?: NearName | undefined;
}

const causes = defineWording({
  hashSuffix: ({ need }: { need: Need }) => {
    const text = `Generate the ${need.wants.kind} in the same kustomization and namespace as this object, so that kustomize adds the suffix here too`;
    return { repair: safe(text) };
  },
  otherName: ({ meant, isGuess, change }: { meant: NearName; isGuess: boolean; change: Change }) => ({
    repair: { ...safe(`Correct the name to ${meant.name}`), ...(!isGuess && { edits: change.edits }) },
  }),
  copyTarget: ({ wants }: { wants: ObjectName }) => ({
    repair: safe(`Create the ${plainKind(wants.kind)} in the namespace ${wants.namespace}`),
  }),
  roleElsewhere: ({ wants, elsewhere }: { wants: ObjectName; elsewhere: string }) => ({
    repair: safe(
      `For access in ${elsewhere}, create the RoleBinding there. For access in ${wants.namespace}, create the Role there too`,
    ),
  }),
  otherNamespace: ({ elsewhere }: { elsewhere: string }) => ({ repair: safe(`Name the namespace ${elsewhere}`) }),
  strayCopy: ({
    user: { kind, metadata },
    wants,
    elsewhere,
  }: {
    user: KubeObject;
    wants: ObjectName;
    elsewhere: string;
  }) => ({
    repair: safe(
      `The namespace ${elsewhere} already has ${kind} ${metadata.name}. If this copy is a mistake, delete it. Otherwise create the ${plainKind(wants.kind)} here too`,
    ),
  }),
  moveUser: ({ kind, metadata, elsewhere }: { kind: string; metadata: ObjectMeta; elsewhere: string }) => ({
    repair: safe(`Create ${kind} ${metadata.name} in the namespace ${elsewhere}`),
  }),
});

/** `valueOf` turns a name into the text of the field. Undefined if nothing shows what was meant. */
export function nameRepair(
  need: Need,
  { near, further = [], elsewhere }: Missing,
  valueOf: (name: string) => string,
  around: Surroundings,
): Omit<Candidate, 'change'> | undefined {
  if (near?.likeness === 'hash') {
    return { near, ...causes.hashSuffix({ need }) };
  }
  // Beside a namesake elsewhere, a similar name is only a guess, which no quick fix may write.
  const isGuess = elsewhere !== undefined && near?.likeness !== 'typo';
  const corrections = [...(near === undefined ? [] : [near]), ...further].map((meant): Candidate => {
    const change = writing(need, valueOf(meant.name));
    return { near: meant, change, ...causes.otherName({ meant, isGuess, change }) };
  });
  const candidates = isGuess ? [...corrections.slice(0, 1), ...moves(need, elsewhere, around)] : corrections;
  const best = bestRepair(candidates, ({ change }) => [change], around);
  return best && { near, ...best };
}

/** A workload that moves to another namespace leaves its volumes behind. */
export function canMove(object: KubeObject): boolean {
  const hasClaim = workloadOf(object)?.spec.volumes?.some(
    ({ persistentVolumeClaim }) => persistentVolumeClaim !== undefined,
  );
  return object.kind !== 'StatefulSet' && hasClaim !== true;
}

/** The objects of its namespace that name it. */
export function usersOf({ kind, namespace, name }: Need['wants'], around: Surroundings): readonly KubeObject[] {
  return objectsMentioning(name, around).filter((user) =>
    namesInUse({ objects: [user] }).has(`${kind}/${name}/${namespace}`),
  );
}

function moves({ from, path, wants }: Need, elsewhere: string, around: Surroundings): readonly Candidate[] {
  const copies = around
    .named({ ...wants, namespace: elsewhere })
    .slice(0, 1)
    .map(
      (target): Candidate => ({
        ...causes.copyTarget({ wants }),
        change: { ...moving(target, wants.namespace), isCopy: true },
      }),
    );
  if (wants.namespace !== from.metadata.namespace)
    return [
      {
        ...causes.otherNamespace({ elsewhere }),
        change: writing({ from, path: path.with(-1, 'namespace') }, elsewhere),
      },
      ...copies,
    ];
  // The two repairs grant different access, so only the user can choose.
  if (from.kind === 'RoleBinding' && wants.kind === 'Role')
    return copies.map((copy) => ({ ...copy, ...causes.roleElsewhere({ wants, elsewhere }) }));
  const user = around.topOwner(from);
  const { kind, metadata } = user;
  if (around.named({ kind, name: metadata.name, namespace: elsewhere }).length > 0) {
    // Deleting a copy that serves or has data would do harm.
    const isDisposable =
      around.scope === 'cluster' && canMove(user) && workloadOf(user) !== undefined && !hasRunningPod(user, around);
    return isDisposable ? copies.map((copy) => ({ ...copy, ...causes.strayCopy({ user, wants, elsewhere }) })) : copies;
  }
  const move = { ...causes.moveUser({ kind, metadata, elsewhere }), change: moving(from, elsewhere) };
  return canMove(from) ? [...copies, move] : copies;
}

function hasRunningPod(owner: KubeObject, around: Surroundings): boolean {
  return around
    .ofKind('Pod')
    .some((pod) => valueAt(pod, ['status', 'phase']) === 'Running' && around.topOwner(pod) === owner);
}
