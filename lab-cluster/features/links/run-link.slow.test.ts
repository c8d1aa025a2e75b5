// Tests that a link opens the cluster that was shared, in this release and in later ones.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { linksThatDoNotRun, linkWith } from '../../testing/sessions/bad-links.node.ts';
import { samplePath } from '../../testing/sessions/earlier-release.node.ts';
import { fingerprintOf } from '../../testing/sessions/random-session.ts';
import { TypedLab } from '../../testing/sessions/typed-lab.ts';
import { fragmentOf, readLink } from './link-text.ts';

/** Release 0.1.0 made these, and 0.10.0 the packed one. Never write them again: links of this form exist. */
const golden = (name: string): string =>
  readFileSync(path.join(import.meta.dirname, 'testdata', `${name}.kubelab-link`), 'utf8');
const nothing = { files: {}, commands: [] };

async function open(address: string) {
  const lab = await TypedLab.start({ workers: 1 });
  return { lab, outcome: await lab.call('openLink', { address }) };
}

test('opens paused at the present or at an earlier instant, with the same hash and objects, whichever release it names', async () => {
  const author = await TypedLab.start({ seed: 5 });
  author.type('kubectl create deployment web --image=nginx:1.27');
  author.wait(1);
  const [timeUs, earlier] = [author.cluster.nowUs, fingerprintOf(author.cluster)];
  author.wait(1);
  author.type('kubelab machine node-1 off');
  for (const [instant, fingerprint] of [
    [{}, fingerprintOf(author.cluster)],
    [{ timeUs }, earlier],
  ] as const) {
    const written = await author.call('makeLink', { ...nothing, ...instant });
    const { lab, outcome } = await open(fragmentOf({ ...readLink(written.fragment), release: '0.0.9' }));
    expect([outcome, written.secrets, fingerprintOf(lab.cluster)]).toEqual([{ type: 'replayed' }, [], fingerprint]);
    expect(lab.state).toMatchObject({ paused: true, isIsolated: true, keyRisk: 'shared' });
  }
});

test.each([
  ['as it is', {}, {}],
  [
    'where it leads to another history',
    { options: { seed: 99, workers: 3 } },
    { type: 'unchecked', release: '0.1.0', rejected: 0 },
  ],
])('opens the files and runs the commands of a link of format 1, %s', async (_, change, expected) => {
  const link = readLink(golden('history'));
  expect(link.files['web.yaml']).toContain('kind: Deployment');
  const { lab, outcome } = await open(fragmentOf({ ...link, ...change }));
  expect(outcome).toMatchObject(expected);
  const facts =
    lab.type(`kubectl get deploy web -o jsonpath='{.spec.replicas} '; kubectl get cm paint -o jsonpath='{.data.colour}\n'
    kubectl exec box -- cat /tmp/note; ssh node-1 cat /tmp/note; helm list -q`);
  expect(facts.split('\n')).toEqual(['3 blue', 'in the pod', 'on the node', 'shop']);
  expect(lab.type('kubelab traffic list')).toContain('web');
  expect(['kube-scheduler', 'kubelet/node-2'].map((name) => lab.cluster.parts.kernel.isRunning(name))).toEqual([
    false,
    false,
  ]);
});

test('opens a link of format 1 that begins with a stored state', async () => {
  const { lab } = await open(
    fragmentOf({ ...readLink(golden('restarted')), options: { ...readLink(golden('restarted')).options, seed: 99 } }),
  );
  expect(lab.type('kubectl get cm before after -o name')).toBe('configmap/before\nconfigmap/after');
});

test('opens a link from the web app of release 0.1.0 at its instant', async () => {
  const { lab } = await open(readFileSync(samplePath('playground.kubelab-link'), 'utf8'));
  expect(lab.type('kubectl get cm before after -o name')).toBe('configmap/before\nconfigmap/after');
});

test('opens the result of a link of format 3 whose history differs, and shares it again', async () => {
  const link = readLink(golden('packed'));
  const { lab, outcome } = await open(fragmentOf({ ...link, options: { ...link.options, seed: 99 } }));
  expect([outcome, lab.state?.keyRisk]).toEqual([
    { type: 'stored', release: '0.10.0', hasPast: true, missing: [] },
    'shared',
  ]);
  const facts = lab.type(`kubectl get pv; kubectl get pods -l app=quarantine -o name; kubelab fault list
    kubectl get clusterrole cluster-admin -o jsonpath='uid {.metadata.uid}'`);
  expect(facts).toMatch(/Retain.*pod\/web-.*node-1.*uid [\da-f-]{36}$/s);
  const { fragment } = await lab.call('makeLink', nothing);
  expect(await lab.call('openLink', { address: fragment })).toEqual({ type: 'replayed' });
});

test('keeps a link short, and shares only the history if the result exceeds the limit', async () => {
  const author = await TypedLab.start({ calendarMs: 1_800_000_000_000 });
  author.type('kubectl create deployment web --image=nginx:1.27; sleep 5');
  expect((await author.call('makeLink', nothing)).fragment.length).toBeLessThan(10_000);
  author.type("ssh node-1 'yes | head -c 20000000 > /tmp/large'");
  expect(await author.call('makeLink', nothing)).toMatchObject({ isExact: true, hasResult: false });
});

test('names a Secret in a backup, and a password in a volume or on a node', async () => {
  const author = await TypedLab.start({ historyMegabytes: 0 });
  const container = {
    name: 'a',
    image: 'busybox',
    command: ['sleep', '99'],
    volumeMounts: [{ name: 'a', mountPath: '/a' }],
  };
  author.type(`kubectl create secret generic db; kubelab fault backup b; kubectl delete secret db
    kubectl run a --image=busybox --overrides='${JSON.stringify({ spec: { containers: [container], volumes: [{ name: 'a', emptyDir: {} }] } })}'
    sleep 5; ssh node-1 true; kubectl exec a -- sh -c 'echo password=1 > /a/b'`);
  expect((await author.call('makeLink', nothing)).secrets).toEqual(['Secret default/db', 'a file in a volume']);
  author.type("ssh node-1 'echo password=1 > /tmp/b'");
  expect((await author.call('makeLink', nothing)).secrets).toContain('a file on a node');
});

test('shares machines that have no cluster yet', async () => {
  const author = await TypedLab.start({ preset: 'bare' });
  author.type('ssh node-1 touch /tmp/note');
  const { lab, outcome } = await open((await author.call('makeLink', nothing)).fragment);
  expect([outcome, lab.type('ssh node-1 ls /tmp/note')]).toEqual([{ type: 'replayed' }, '/tmp/note']);
});

test('counts the writes that another release rejects', async () => {
  const inputs = [[1, 1, { type: 'api', request: { method: 'DELETE', path: '/api/v1/namespaces/default/pods/gone' } }]];
  const { outcome } = await open(
    linkWith({ release: '9', instantUs: 1e6, history: { inputs, end: { eventCount: 1, hash: '' } } }),
  );
  expect(outcome).toEqual({ type: 'unchecked', release: '9', rejected: 1 });
});

test('runs the commands in one shell if a link has no history', async () => {
  const commands = ['cd a', 'kubectl create configmap c --from-file=b', 'false'];
  const { lab, outcome } = await open(linkWith({ files: { 'a/b': 'text' }, commands, instantUs: 12e6 }));
  expect([outcome, lab.cluster.nowUs]).toEqual([
    { type: 'script', exitCode: 1, output: 'configmap/c created\n' },
    12e6,
  ]);
  expect(lab.options.podLimit).toBe(2000);
});

test('shares the stored state if the log of inputs is full', async () => {
  const author = await TypedLab.start({ historyMegabytes: 0 });
  author.type('kubectl create secret generic db');
  const { fragment, ...facts } = await author.call('makeLink', nothing);
  expect(facts).toMatchObject({ isExact: false, secrets: ['Secret default/db'] });
  const { lab, outcome } = await open(fragment);
  expect([outcome, lab.type('kubectl get secrets -o name')]).toEqual([
    { type: 'stored', hasPast: false, missing: [] },
    'secret/db',
  ]);
});

test('names a deleted Secret, and those in files and commands', async () => {
  const author = await TypedLab.start();
  author.type('kubectl create secret generic db; kubectl delete secret db');
  const { secrets } = await author.call('makeLink', {
    files: { a: 'kind: Secret', b: 'kind: Pod' },
    commands: ['export MY_TOKEN=1'],
  });
  expect(secrets).toEqual(['the file a', 'a command', 'an earlier request']);
});

const secretWith = (password: string): string =>
  `apiVersion: v1\nkind: Secret\nmetadata: { name: db }\nstringData: { password: ${password} }\n`;
const applied = `echo '${secretWith('first')}' | kubectl apply -f -`;

test.each([
  ['is in a shared file', applied, secretWith('first'), []],
  ['is in a shared file, and was deleted', `${applied}; kubectl delete secret db`, secretWith('first'), []],
  ['was applied by the server', `${applied} --server-side`, secretWith('first'), []],
  ['is in no file', applied, '', ['default/db']],
  ['is in no file, and was deleted', `${applied}; kubectl delete secret db`, '', ['default/db']],
  ['has a placeholder in its file', applied, secretWith('change-me'), ['default/db']],
  ['had another value before', `${applied}; ${applied.replace('first', 'next')}`, secretWith('next'), ['default/db']],
])('finds out whether a link reveals more than its files if a Secret %s', async (_, script, text, expected) => {
  const author = await TypedLab.start({ workers: 1 });
  expect(author.type(script)).toContain('secret/db');
  const { secretsOutsideFiles } = await author.call('makeLink', { files: { 'db.yaml': text }, commands: [] });
  expect(secretsOutsideFiles).toEqual(expected);
});

test('keeps the running cluster if a link does not run', async () => {
  const lab = await TypedLab.start();
  const before = fingerprintOf(lab.cluster);
  for (const [name, address, reason] of linksThatDoNotRun)
    await expect(lab.call('openLink', { address }), name).rejects.toThrow(reason);
  expect(fingerprintOf(lab.cluster)).toBe(before);
});

test('calls no port of the computer after a link, and refuses to serve its cluster', async () => {
  let calls = 0;
  const count = (): Promise<never> => new Promise(() => calls++);
  const lab = await TypedLab.start({}, { callLoopback: count, serve: count });
  const rules = [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['secrets'] }];
  const hook = {
    name: 'a.example.com',
    clientConfig: { url: 'https://127.0.0.1:9443' },
    rules,
    sideEffects: 'None',
    admissionReviewVersions: ['v1'],
    timeoutSeconds: 1,
  };
  const manifest = {
    apiVersion: 'admissionregistration.k8s.io/v1',
    kind: 'ValidatingWebhookConfiguration',
    metadata: { name: 'a' },
    webhooks: [hook],
  };
  const script = `echo '${JSON.stringify(manifest)}' | kubectl apply -f -; sleep 1; timeout 3 kubectl create secret generic s || true`;
  lab.type(script);
  expect(calls).toBe(1);
  await lab.call('openLink', { address: linkWith({ commands: [script], instantUs: 0 }) });
  await lab.call('callComputer', { on: true });
  expect(lab.type(script)).toContain('failed calling webhook');
  await expect(lab.call('serve', { port: 0, dir: 'unused', holder: 'test' })).rejects.toThrow('cannot open ports');
  expect(calls).toBe(1);
});

test('opens a link of format 2 that has only a stored state, at its date, and says what it may lack', async () => {
  const calendarMs = 1_800_000_000_000;
  const author = await TypedLab.start({ workers: 1, calendarMs });
  author.type('kubectl create configmap kept');
  const { volumes: _, ...start } = author.cluster.save() ?? expect.fail('nothing is stored');
  const link = linkWith({
    options: { workers: 1, calendarMs },
    instantUs: start.timeUs,
    history: { start, inputs: [] },
  });
  const { lab, outcome } = await open(link.replace('1.', '2.'));
  expect(outcome).toMatchObject({ type: 'stored', missing: [{ type: 'unknownFaults' }, { type: 'unknownFiles' }] });
  expect(lab.type('kubectl get configmap kept -o name')).toBe('configmap/kept');
  expect(lab.cluster.dateMs - lab.cluster.nowUs / 1000).toBeCloseTo(calendarMs, 0);
});
