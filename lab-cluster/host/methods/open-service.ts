// Gives one Service its ports on this computer, if the lab may open ports. The event `services` names them before the
// answer.
import { LocalPorts } from '../local-ports.ts';
import { text } from './checks.ts';
import { defineMethod } from './method.ts';

export const openService = defineMethod({
  name: 'openService',
  params: { service: text },
  async run(lab, { service }) {
    const { open, openedServices } = lab.feature(LocalPorts);
    if (open === undefined) return null;
    openedServices.add(service);
    await open.services.openWanted(lab.cluster);
    return null;
  },
});
