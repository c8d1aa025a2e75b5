// Stops or starts a component. It is for callers outside the editor, which reach the cluster through the port of its
// API server.
import { withFault } from '../../cluster/faults/short-form.ts';
import * as components from '../../cluster/faults/components.ts';
import { portOwner } from '../../cluster/wiring/control-plane-programs.ts';
import { check, text } from './checks.ts';
import { defineMethod } from './method.ts';

export const setComponent = defineMethod({
  name: 'setComponent',
  params: { process: text, isRunning: check<boolean>('true or false', (value) => typeof value === 'boolean') },
  run(lab, params) {
    if (params.process === portOwner(lab.cluster.parts.machines) && !params.isRunning)
      throw new Error(`${params.process} keeps running: without its port, this command could not start it again`);
    return withFault(lab.cluster.faults, () =>
      components.setComponent(lab.cluster.parts, params, (fault) => lab.applyFault(fault)),
    );
  },
});
