// Types a session into our helm, and compares with the answers of helm 4.2. `npm run tool -- record-helm` records them
// again.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import type { Cluster } from '../../../../cluster/cluster-types.ts';
import { ScriptRunner } from '../../../../features/computer/script-runner.ts';
import { bootedCluster } from '../../../../testing/fixtures/boot.ts';
import { chartFiles } from '../../../../testing/fixtures/helm-charts.ts';

const read = (name: string): string => readFileSync(path.join(import.meta.dirname, '../testdata', name), 'utf8');
const parts = read('session.txt').split(/^== /m).slice(1);

let cluster: Cluster;
beforeAll(() => {
  cluster = bootedCluster({ workers: 1 });
});

function terminalIn(namespace: string): ScriptRunner {
  const runner = new ScriptRunner(cluster, { files: chartFiles() });
  runner.run(`kubectl create namespace ${namespace} && kubectl config set-context --current --namespace ${namespace}`);
  return runner;
}

function withoutTimes(text: string): string {
  return text
    .replace(/\w{3} \w{3} [ \d]\d [\d:]{8} \d{4}|\d{4}-\d\d-\d\d[T ][\d:.]+(Z| \+0000 UTC)/g, 'TIME')
    .replace(/UPDATED +(?=\tSTATUS +\tCHART.*VERSION\n)/g, 'UPDATED')
    .replace(/ \d+s$/gm, ' AGE');
}

test.each(parts.map((part, at) => [part.slice(0, part.indexOf('\n')), at, part] as const))('%s', (_title, at, part) => {
  const runner = terminalIn(`part-${at}`);
  for (const recorded of part.split(/^\$ /m).slice(1)) {
    const command = recorded.slice(0, recorded.indexOf('\n'));
    const { output, exitCode } = runner.run(command);
    expect
      .soft(withoutTimes(`${command}\n${output}${exitCode === 0 ? '' : `[exit ${exitCode}]\n`}`))
      .toBe(withoutTimes(recorded));
  }
});

test('reads and upgrades a release that helm 3.19 has stored', () => {
  const runner = terminalIn('older');
  runner.writeFile('release.yaml', read('release-of-helm-3.yaml'));
  const { output } = runner.run(`kubectl create -f release.yaml >/dev/null
    helm get values memo; helm get metadata memo | tail -2
    kubectl patch configmap memo -p '{"data":{"word":"edited"}}' >/dev/null
    helm upgrade memo ./note --reuse-values --set count=2 | grep REVISION; kubectl get configmap memo -o jsonpath={.data}`);
  expect(withoutTimes(output)).toBe(`USER-SUPPLIED VALUES:
word: grüß dich
DEPLOYED_AT: TIME
APPLY_METHOD: client-side apply (defaulted)
REVISION: 2
{"count":"2","word":"grüß dich"}`);
});

test('leaves a release pending when it is killed, until a rollback', () => {
  const { output } = terminalIn('killed').run(`helm install web ./shop --no-hooks >/dev/null
    timeout -s KILL 2 helm upgrade web ./shop --set 'migration=sleep 60'
    helm list --pending --short; helm upgrade web ./shop; helm rollback web; helm history web | cut -f3`);
  expect(output.split('\n').map((line) => line.trim())).toEqual([
    'web',
    'Error: UPGRADE FAILED: another operation (install/upgrade/rollback) is in progress',
    'Rollback was a success! Happy Helming!',
    ...['STATUS', 'superseded', 'pending-upgrade', 'deployed', ''],
  ]);
});

test.each([
  ['helm install memo ./note --post-renderer sort', '--post-renderer is not simulated: this helm runs no plugins'],
  ['helm install memo ./note --wait=legacy', '--wait=legacy is not simulated: use --wait'],
  [
    'helm plugin install --version 1 diff',
    'helm plugin is not simulated: this helm runs no plugins. "helm --help" lists its commands',
  ],
  ['HELM_DRIVER=sql helm list', 'HELM_DRIVER=sql is not simulated: this helm stores releases only in Secrets'],
])('refuses %s', (command, message) => {
  expect(terminalIn('refusals').run(command)).toMatchObject({ output: `Error: ${message}\n`, exitCode: 1 });
});

test('skips Secrets that only look like releases', () => {
  const { output, exitCode } = terminalIn('damaged').run(`
    for text in '' plain "$(echo '{"name":"memo"}' | base64)" "$(echo {} | gzip | head -c 12 | base64)"; do
      kubectl create secret generic "s$((++n))" --from-literal "release=$text" && kubectl label secret "s$n" owner=helm name=memo
    done >/dev/null
    helm list --short; helm history memo`);
  expect([output, exitCode]).toEqual(['Error: release: not found\n', 1]);
});

test('completes commands, the values of flags and the names of releases', () => {
  const { output } = terminalIn('typing').run(`helm install memo ./note >/dev/null
    for line in 'get va' 'status m' 'list -o j' 'list -n typ' 'install memo ./'; do helm __complete $line | cut -f1; done`);
  expect(output).toBe('values\n:4\nmemo\n:4\njson\n:4\ntyping\n:4\n:0\n');
});
