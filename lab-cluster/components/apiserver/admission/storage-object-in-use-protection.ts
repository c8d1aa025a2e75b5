// StorageObjectInUseProtection: adds a finalizer to claims, volumes and attribute classes, so that none is removed
// while in use.
// Models plugin/pkg/admission/storage/storageobjectinuseprotection.
import type { ObjectMeta } from '../../../api/shared/object/object.ts';
import { writable } from '../../../api/shared/object/writable.ts';
import type { AdmissionPlugin } from './plugin.ts';

/** The controller of each kind removes its finalizer. */
const FINALIZERS: ReadonlyMap<string, string> = new Map([
  ['persistentvolumeclaims', 'kubernetes.io/pvc-protection'],
  ['persistentvolumes', 'kubernetes.io/pv-protection'],
  ['volumeattributesclasses', 'kubernetes.io/vac-protection'],
]);

export const storageObjectInUseProtection: AdmissionPlugin = {
  name: 'StorageObjectInUseProtection',
  plurals: [...FINALIZERS.keys()],
  handles: ({ operation, subresource }) => operation === 'CREATE' && subresource === undefined,
  mutate: ({ kind, object }) => {
    const finalizer = FINALIZERS.get(kind.plural) as string;
    const metadata: ObjectMeta = object.metadata;
    const present = metadata.finalizers ?? [];
    if (!present.includes(finalizer)) writable(metadata).finalizers = [...present, finalizer];
    return undefined;
  },
};
