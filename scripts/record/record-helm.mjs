// npm run tool -- record-helm: types the commands of the recorded session into a real helm 4, and writes its answers
// into that file. It needs bash, and helm and kubectl in PATH. They reach only a `kubelab serve` that this script
// starts.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { dist, root } from '../lib/paths.mjs';

const testdata = path.join(root, 'lab-cluster/clients/helm/commands/testdata');
const file = path.join(testdata, 'session.txt');
const scratch = mkdtempSync(path.join(tmpdir(), 'kubelab-helm-'));
const env = { PATH: process.env.PATH, HOME: scratch, KUBECONFIG: path.join(scratch, 'kubeconfig'), TZ: 'UTC' };
cpSync(path.join(testdata, 'charts'), scratch, { recursive: true });

function answerTo(command) {
  const { stdout, status } = spawnSync('bash', ['-c', `{ ${command}; } 2>&1`], { cwd: scratch, env, encoding: 'utf8' });
  return `$ ${command}\n${stdout}${status === 0 ? '' : `[exit ${status}]\n`}`;
}

const serve = [
  path.join(dist, 'serve/kubelab.cjs'),
  'serve',
  '--kubeconfig',
  env.KUBECONFIG,
  '--nodes',
  '1',
  '--speed',
  '5',
];
const server = spawn(process.execPath, serve, { stdio: ['ignore', 'pipe', 'inherit'] });
const ended = once(server, 'exit');
try {
  const [line] = await Promise.race([once(createInterface({ input: server.stdout }), 'line'), ended]);
  if (!String(line).includes('"ready":true')) throw new Error('kubelab serve did not start. Run npm run build first.');
  const parts = readFileSync(file, 'utf8').split(/^(?=={2} )/m);
  const recorded = parts.map((part, at) => {
    answerTo(`kubectl create namespace part-${at} && kubectl config set-context --current --namespace part-${at}`);
    const commands = [...part.matchAll(/^\$ (.*)/gm)].map(([, command]) => command);
    return `${part.split('\n', 1)[0]}\n${commands.map(answerTo).join('')}`;
  });
  writeFileSync(file, recorded.join(''));
} finally {
  server.kill();
  await ended;
  rmSync(scratch, { recursive: true, force: true });
}
