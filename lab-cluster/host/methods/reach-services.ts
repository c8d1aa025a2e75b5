// Makes Services available to programs on this computer, or ends that. Events called `services` say on which ports. It also applies to
// clusters that are started later.
import { LocalPorts } from '../local-ports.ts';
import { flag } from './checks.ts';
import { defineMethod } from './method.ts';

export const reachServices = defineMethod({
  name: 'reachServices',
  params: { on: flag },
  run(lab, { on }) {
    lab.feature(LocalPorts).reachServices(on);
    return null;
  },
});
