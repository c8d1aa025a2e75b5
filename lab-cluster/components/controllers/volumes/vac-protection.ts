// The attribute class protection controller: keeps a deleted VolumeAttributesClass while a volume or a claim uses it.
// Models pkg/controller/volume/vacprotection.
import { persistentVolumeClaims } from '../../../api/core/persistent-volume-claim/kind.ts';
import type { PersistentVolumeClaim } from '../../../api/core/persistent-volume-claim/types.ts';
import { persistentVolumes } from '../../../api/core/persistent-volume/kind.ts';
import type { PersistentVolume } from '../../../api/core/persistent-volume/types.ts';
import {
  type VolumeAttributesClass,
  volumeAttributesClasses,
} from '../../../api/storage/volume-attributes-class/kind.ts';
import { done } from '../../client/reconcile-loop.ts';
import { defineController, type Tools, watchFor } from '../define-controller.ts';
import { lacksFinalizer, waitsForFinalizer, withFinalizer, withoutFinalizer } from '../shared/finalizer.ts';
import { afterWrite } from '../../client/after-write.ts';
import { nothingToDo, objectGone } from '../../client/routine-decisions.ts';
import { protectionAdded, protectionKept, protectionRemoved } from './decisions.ts';

const FINALIZER = 'kubernetes.io/vac-protection';
const BY_CLASS = 'by-attributes-class';

export const vacProtectionController = defineController({
  name: 'volumeattributesclass-protection-controller',
  role: {
    plain: 'It keeps a deleted VolumeAttributesClass while a volume or a claim uses it.',
    port: 'Keeps a price list while a customer pays by it.',
    office: 'Keeps a service level while a customer has it.',
  },
  watches: [
    watchFor(volumeAttributesClasses, (one) => (needsChange(one) ? [one.metadata.name] : [])),
    watchFor(persistentVolumeClaims, (claim) => classesOfClaim(claim)),
    watchFor(persistentVolumes, (volume) => classesOfVolume(volume)),
  ],
  workers: 1,
  memory: (tools) => {
    tools.informer(persistentVolumeClaims).addIndex(BY_CLASS, classesOfClaim);
    tools.informer(persistentVolumes).addIndex(BY_CLASS, classesOfVolume);
    return undefined;
  },
  *reconcile(tools, ctx, name) {
    const found = tools.informer(volumeAttributesClasses).get(name);
    if (found === undefined) return done(objectGone({ kind: 'class', key: name }));
    const facts = { kind: 'class', name, finalizer: FINALIZER } as const;
    const isDeleted = waitsForFinalizer(found, FINALIZER);
    if (isDeleted && isUsed(tools, name)) return done(protectionKept(facts));
    if (!isDeleted && !lacksFinalizer(found, FINALIZER)) return done(nothingToDo);
    const report = isDeleted ? protectionRemoved(facts) : protectionAdded(facts);
    const next = isDeleted ? withoutFinalizer(found, FINALIZER) : withFinalizer(found, FINALIZER);
    const written = yield* tools.client.update(ctx, volumeAttributesClasses, next);
    return afterWrite(written, report);
  },
});

function needsChange(found: VolumeAttributesClass): boolean {
  return waitsForFinalizer(found, FINALIZER) || lacksFinalizer(found, FINALIZER);
}

function classesOfClaim({ spec, status }: PersistentVolumeClaim): readonly string[] {
  const names = [
    spec.volumeAttributesClassName,
    status.currentVolumeAttributesClassName,
    status.modifyVolumeStatus?.targetVolumeAttributesClassName,
  ];
  return names.filter((name) => name !== undefined && name !== '') as readonly string[];
}

function classesOfVolume({ spec }: PersistentVolume): readonly string[] {
  return spec.volumeAttributesClassName === undefined || spec.volumeAttributesClassName === ''
    ? []
    : [spec.volumeAttributesClassName];
}

function isUsed(tools: Tools<unknown>, name: string): boolean {
  const inUse =
    tools.informer(persistentVolumeClaims).byIndex(BY_CLASS, name).length +
    tools.informer(persistentVolumes).byIndex(BY_CLASS, name).length;
  return inUse > 0;
}
