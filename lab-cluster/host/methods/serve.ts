// Serves the cluster to kubectl and other clients, over HTTPS on 127.0.0.1. It writes the certificates and the
// kubeconfig into `dir`, and first closes a server that is already running. The server also serves clusters that are
// started later.
import { HttpsServing } from '../https-serving.ts';
import type { ServeRequest } from '../gateway.ts';
import { type ChecksOf, optional, text, wholeFrom } from './checks.ts';
import { defineMethod } from './method.ts';

export const serve = defineMethod({
  name: 'serve',
  params: {
    port: optional(wholeFrom(0, 65_535, 'a port from 0 to 65535')),
    dir: text,
    holder: optional(text),
  } satisfies ChecksOf<ServeRequest>,
  async run(lab, options) {
    const { server, kubeconfig } = await lab.feature(HttpsServing).start(options);
    return { server, kubeconfig };
  },
});
