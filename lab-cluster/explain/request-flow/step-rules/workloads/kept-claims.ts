// The claims of a deleted StatefulSet stay, although learners expect them to go with its pods.
import type { StatefulSet } from '../../../../api/apps/stateful-set/types.ts';
import { counted, listed } from '../../../../base/text/phrases.ts';
import type { SpanRow } from '../../../view-model/picture-types.ts';
import { actorOf, subjectOf } from '../../actors.ts';
import { defineStepRule } from '../../step-rule.ts';
import { messageOf, watchBefore } from '../../messages.ts';
import type { SpanTree } from '../../span-tree.ts';
import { cell, code, say } from '../../wording.ts';

export const keptClaims = defineStepRule({
  find: () => undefined,
  expected: (tree) =>
    tree.userWrites().flatMap(({ object, verb }) => {
      if (verb !== 'delete' || !object.startsWith('statefulsets/')) return [];
      const span = tree.workOn(object).find(({ component }) => component === 'statefulset-controller');
      return span === undefined || span.endUs < 0 || claimsOf(tree, span).length === 0
        ? []
        : [{ span, topic: '', writes: [] }];
    }),
  describe(acts, tree) {
    const [{ span }] = acts;
    const claims = acts.flatMap((act) => claimsOf(tree, act.span));
    return {
      sentence: say`${subjectOf(actorOf(tree, span))} left ${counted(claims.length, 'claim')} in place, because the retention policy is Retain.`,
      evidence: { cells: [cell('whenDeleted', 'Retain'), cell('Claims', code(listed(claims, 3)))] },
      note: 'The data stays until you delete the claims. A new StatefulSet of this name uses them again.',
      messages: [...watchBefore(tree, span), messageOf(tree, span, 'keep the claims', 'keep')],
    };
  },
});

function claimsOf(tree: SpanTree, { object, startUs }: SpanRow): readonly string[] {
  const set = tree.source.objectAt<StatefulSet>(object, tree.spans[0]?.startUs ?? 0);
  if (set === undefined || set.spec.persistentVolumeClaimRetentionPolicy?.whenDeleted === 'Delete') return [];
  const { namespace, name } = set.metadata;
  const written = new Set(tree.userWrites().map((write) => write.object));
  if (written.has(`namespaces/${namespace}`)) return [];
  const stems = (set.spec.volumeClaimTemplates ?? []).map(({ metadata }) => `${metadata?.name}-${name}-`);
  return tree.source
    .listAt('persistentvolumeclaims', startUs)
    .filter(({ metadata }) => metadata.namespace === namespace && metadata.deletionTimestamp === undefined)
    .map(({ metadata }) => metadata.name)
    .filter(
      (claim) =>
        stems.includes(claim.replace(/\d+$/, '')) && !written.has(`persistentvolumeclaims/${namespace}/${claim}`),
    );
}
