// Lets a cluster with objects from a session file, lesson or import call webhooks and aggregated servers on one port of
// this computer.
import { ComputerCaller } from '../computer-caller.ts';
import { wholeFrom } from './checks.ts';
import { defineMethod } from './method.ts';

export const allowPort = defineMethod({
  name: 'allowPort',
  params: { port: wholeFrom(1, 65_535, 'a port from 1 to 65535') },
  run(lab, { port }) {
    lab.feature(ComputerCaller).allow(port);
    lab.changeCount++;
    return null;
  },
});
