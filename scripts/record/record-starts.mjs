// npm run tool -- record-starts: runs the solutions of the path `build`, and stores the states from which its later
// lessons start. Run it when one of those solutions changes, or when `latest` becomes another version of Kubernetes.
import { readdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { gzipSync } from 'node:zlib';
import { bundleForNode } from '../lib/bundle.mjs';
import { readFlags } from '../lib/flags.mjs';
import { root } from '../lib/paths.mjs';

readFlags([]);
await import('../generate/generate.mjs');
const program = await bundleForNode('lab-cluster/testing/course/stored-starts.ts');
const { STORED_STARTS, recordStart } = await import(pathToFileURL(program).href);
const folder = path.join(root, 'lab-cluster/features/course/stored-starts');
const recorded = STORED_STARTS.map((name) => ({ name, ...recordStart(path.join(root, 'walkthroughs', name)) }));
for (const file of readdirSync(folder)) if (file.endsWith('.json.gz')) rmSync(path.join(folder, file));
for (const { name, key, state } of recorded) {
  const file = path.join(folder, `${path.basename(name)}.${key}.json.gz`);
  writeFileSync(file, gzipSync(JSON.stringify(state), { level: 9 }));
  console.log(`wrote ${path.relative(root, file)}`);
}
