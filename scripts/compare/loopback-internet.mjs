// Runs a command whose HTTPS downloads all come from a folder, as FOLDER/HOST/PATH. Its Node programs reach no other
// server and no DNS.
// Usage: node scripts/compare/loopback-internet.mjs FOLDER COMMAND…
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { bundleForNode } from '../lib/bundle.mjs';

const [folder, command, ...words] = process.argv.slice(2);
if (command === undefined) {
  console.error('Usage: node scripts/compare/loopback-internet.mjs FOLDER COMMAND…');
  process.exit(1);
}
const built = async (name) => pathToFileURL(await bundleForNode(`lab-cluster/testing/downloads/${name}.node.ts`)).href;
const { startLoopbackInternet, answerFromFolder } = await import(await built('loopback-internet'));
const internet = await startLoopbackInternet(
  answerFromFolder(folder, (url) => console.error(`not in the folder: ${url}`)),
);
const scratch = mkdtempSync(path.join(tmpdir(), 'kubelab-internet-'));
try {
  const [ca, guard] = ['ca.pem', 'guard.mjs'].map((name) => path.join(scratch, name));
  writeFileSync(ca, internet.ca);
  writeFileSync(
    guard,
    `(await import(${JSON.stringify(await built('network-guard'))})).guardNetwork(${new URL(internet.proxy).port});`,
  );
  const proxy = { https_proxy: internet.proxy, HTTPS_PROXY: internet.proxy, no_proxy: '', NO_PROXY: '' };
  const env = {
    ...process.env,
    ...proxy,
    NODE_EXTRA_CA_CERTS: ca,
    NODE_OPTIONS: `--import=${pathToFileURL(guard).href}`,
  };
  const [code] = await once(spawn(command, words, { env, stdio: 'inherit' }), 'exit');
  process.exitCode = code ?? 1;
} finally {
  internet.close();
  rmSync(scratch, { recursive: true });
}
