// Makes Services available to programs on this computer, or ends that. Events called `services` say on which ports. It
// also applies to clusters that are started later.
import { LocalPorts } from '../local-ports.ts';
import { flag, optional } from './checks.ts';
import { defineMethod } from './method.ts';

export const reachServices = defineMethod({
  name: 'reachServices',
  params: { on: flag, onDemand: optional(flag) },
  run(lab, { on, onDemand = false }) {
    lab.feature(LocalPorts).reachServices(on, { onDemand });
    return null;
  },
});
