// Gives the taints of devices their time, from which tolerations count. It is the only default that needs a clock.
// Models SetDefaults_DeviceTaint of pkg/apis/resource/v1, and PrepareForUpdate of
// pkg/registry/resource/devicetaintrule.
import { deviceTaintRules } from '../../../api/resource/device-taint-rule/kind.ts';
import { resourceSlices } from '../../../api/resource/resource-slice/kind.ts';
import type { DeviceTaintRule, ResourceSlice } from '../../../api/resource/types.ts';
import { writable } from '../../../api/shared/object/writable.ts';
import type { Write } from './write.ts';

export function dateDeviceTaints({ kind, object, oldObject, server }: Write): undefined {
  if (kind === resourceSlices) {
    for (const { taints = [] } of writable(object as ResourceSlice).spec.devices ?? [])
      for (const taint of taints) taint.timeAdded ??= server.sim.clock.timestamp;
  } else if (kind === deviceTaintRules) {
    const { taint } = writable(object as DeviceTaintRule).spec;
    const old = (oldObject as DeviceTaintRule | undefined)?.spec.taint;
    if (taint.timeAdded === undefined || (taint.effect !== old?.effect && taint.timeAdded === old?.timeAdded))
      taint.timeAdded = server.sim.clock.timestamp;
  }
}
