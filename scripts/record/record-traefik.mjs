// npm run tool -- record-traefik: records again what the traefik in PATH answers in the routing situations with which a
// test compares ours. It needs no cluster. Traefik, its backends and a stand-in for the API server listen only on
// 127.0.0.1.
import { bundleForNode } from '../lib/bundle.mjs';
import { run } from '../lib/exec.mjs';

const program = await bundleForNode('lab-cluster/testing/traefik-comparison/record.node.ts');
const result = await run(process.execPath, [program], { show: true });
process.exit(result.code);
