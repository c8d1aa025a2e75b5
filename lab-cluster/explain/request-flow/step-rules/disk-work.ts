// The disk driver creates the disk of a claim, or attaches it to a node.
import type { PersistentVolume } from '../../../api/core/persistent-volume/types.ts';
import { diskAttached, diskCreated } from '../../../components/cloud/csi/decisions.ts';
import type { EvidenceCell } from '../../../pictures/flow-types.ts';
import type { SpanRow } from '../../view-model/picture-types.ts';
import { defineStepRule } from '../step-rule.ts';
import type { SpanTree } from '../span-tree.ts';
import { claimStateAt } from '../subjects/claim-state.ts';
import { cell, nameOf } from '../wording.ts';
import { describeDecision, observed } from './observed.ts';

export const diskWork = defineStepRule({
  find: (span, tree) =>
    (tree.facts(span, diskCreated) ?? tree.facts(span, diskAttached)) ? observed.find(span, tree) : undefined,
  describe(acts, tree) {
    const [{ span }] = acts;
    const words = tree.words(span);
    const created = tree.facts(span, diskCreated);
    const attached = tree.facts(span, diskAttached);
    if (created) {
      const cells = [
        cell('Why', `The claim names StorageClass ${created.storageClass.name}.`),
        cell('Next', 'The volume binder binds the claim to the new volume.'),
        cell('Volume', nameOf(created.volume)),
      ];
      return { ...describeDecision(acts, tree), evidence: { cells } };
    }
    const cells = attached ? attachmentCells(tree, span, attached) : [];
    if (attached === undefined || cells.length === 0) return describeDecision(acts, tree);
    return {
      ...describeDecision(acts, tree, { ...words, did: `attached the claim’s disk to ${attached.node}` }),
      evidence: { cells },
    };
  },
});

/** Empty if no pod on that node uses the volume's claim. */
function attachmentCells(
  { source }: SpanTree,
  { endUs }: SpanRow,
  { volume, node }: { volume: string; node: string },
): readonly EvidenceCell[] {
  const reference = source.objectAt<PersistentVolume>(`persistentvolumes/${volume}`, endUs)?.spec.claimRef;
  const claim = `persistentvolumeclaims/${reference?.namespace}/${reference?.name}`;
  const user = claimStateAt(source, claim, endUs, [])?.user;
  if (user?.node !== node) return [];
  return [
    cell(`Why ${node}`, `Pod ${nameOf(user.pod)} is on that node.`),
    cell('Next', `The kubelet mounts the disk${user.path && ` at ${user.path}`}.`),
    cell('Claim', nameOf(claim)),
    cell('Volume', nameOf(volume)),
  ];
}
