// DefaultStorageClass: gives a claim without a class the default class. If several are marked as default, the newest
// counts.
// Models plugin/pkg/admission/storage/storageclass/setdefault and pkg/volume/util GetDefaultClass.
import { persistentVolumeClaims } from '../../../api/core/persistent-volume-claim/kind.ts';
import type { PersistentVolumeClaim } from '../../../api/core/persistent-volume-claim/types.ts';
import { isDefaultClass, storageClasses } from '../../../api/storage/storage-class/kind.ts';
import { BETA_CLASS } from '../../../api/storage/storage-class-name.ts';
import { writable } from '../../../api/shared/object/writable.ts';
import { newestOf } from '../../../api/shared/object/newest.ts';
import { type AdmissionPlugin, creates } from './plugin.ts';
import { ruleSource } from './decisions.ts';

export const defaultStorageClass: AdmissionPlugin<PersistentVolumeClaim> = {
  name: 'DefaultStorageClass',
  plurals: ['persistentvolumeclaims'],
  handles: (request) => creates(request, persistentVolumeClaims),
  mutate: ({ object: claim, detail }, { cache }) => {
    // An empty name counts as a class: such a claim asks for a volume without a class.
    if (claim.metadata.annotations?.[BETA_CLASS] !== undefined || claim.spec.storageClassName !== undefined)
      return undefined;
    const found = newestOf(cache.of(storageClasses).list(undefined, isDefaultClass));
    if (found === undefined) return undefined;
    writable(claim.spec).storageClassName = found.metadata.name;
    detail.noteAct({ type: 'class', by: ruleSource(found), kind: found.kind });
    return undefined;
  },
};
