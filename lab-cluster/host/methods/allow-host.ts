// Lets browsers reach the ports of Services under one more host name: that of the editor's own proxy.
import { LocalPorts } from '../local-ports.ts';
import { text } from './checks.ts';
import { defineMethod } from './method.ts';

export const allowHost = defineMethod({
  name: 'allowHost',
  params: { host: text },
  run(lab, { host }) {
    lab.feature(LocalPorts).browserHosts.add(host);
    return null;
  },
});
