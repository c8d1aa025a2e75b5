// Applies the previous version a second time. What that does is not the work of the change.
// It renders no chart again, because that would renew random passwords, and so use up a harm that the change should
// show.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Step } from '../../../manifests/project/delivery/step-types.ts';
import type { Installer } from '../../../manifests/project/installer.ts';

/** A tool can delete these to create them again. The control must not destroy data whose loss the report would name. */
const HOLDS_DATA = ['PersistentVolumeClaim', 'PersistentVolume', 'Namespace', 'CustomResourceDefinition'];

/** Returns the steps that wrote something. */
export function applyControl(installer: Installer, isLeftOut: (manifest: KubeObject) => boolean): readonly Step[] {
  const steps = installer.reapply((manifest) => !HOLDS_DATA.includes(manifest.kind) && !isLeftOut(manifest));
  return steps.filter((step) => 'after' in step && step.type !== 'unchanged');
}
