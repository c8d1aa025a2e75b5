// Allows or forbids real calls of the API server to webhooks and aggregated servers on this computer. At first they are
// allowed.
import { ComputerCaller } from '../computer-caller.ts';
import { flag } from './checks.ts';
import { defineMethod } from './method.ts';

export const callComputer = defineMethod({
  name: 'callComputer',
  params: { on: flag },
  run(lab, { on }) {
    lab.feature(ComputerCaller).isOn = on;
    return null;
  },
});
