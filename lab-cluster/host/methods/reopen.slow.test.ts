// Tests the three ways in which a saved history opens: by an exact replay, by a repetition, and from its stored state.
import { beforeAll, describe, expect, test } from 'vitest';
import { REPEATED_PAST } from '../../cluster/time/reopen/reopened-text.ts';
import { fragmentOf, readLink } from '../../features/links/link-text.ts';
import { TypedLab } from '../../testing/sessions/typed-lab.ts';

const VOLUME = `{"spec":{"volumes":[{"name":"d","emptyDir":{}}],"containers":[{"name":"cache","image":"redis:7","volumeMounts":[{"name":"d","mountPath":"/d"}]}]}}`;
const BROKEN_NGINX = `kubectl create configmap site --from-literal='default.conf=server { listen 80; root /srv index home.html; }'
kubectl run broken --image=nginx:1.27 --override-type=strategic --overrides='{"spec":{
  "containers":[{"name":"broken","volumeMounts":[{"name":"site","mountPath":"/etc/nginx/conf.d"}]}],
  "volumes":[{"name":"site","configMap":{"name":"site"}}]}}' > /dev/null
sleep 30; kubectl get pod broken`;
const OTHER_HASH = '0'.repeat(16);

interface SessionJson {
  release: string;
  options: Record<string, unknown>;
  recording: { hash: string };
}

let session = '';
let link = '';
let pods = '';
let earlyUs = 0;

beforeAll(async () => {
  const lab = await TypedLab.start({ workers: 1 });
  lab.type(
    `kubectl create deployment web --image=nginx:1.27; kubectl run cache --image=redis:7 --overrides='${VOLUME}'; sleep 10`,
  );
  await lab.call('addBookmark', { name: 'early' });
  earlyUs = lab.cluster.nowUs;
  lab.type(`sleep 5; kubectl exec cache -- sh -c 'redis-cli set drink mocha; echo on-disk-$((6 * 7)) > /d/note'
    kubectl create configmap late --from-literal=colour=blue; sleep 5`);
  pods = lab.type('kubectl get pods -o name');
  session = (await lab.call('saveSessionFile', null)).text;
  link = (await lab.call('makeLink', { files: {}, commands: [] })).fragment;
});

async function open(change: (file: SessionJson) => void, text = session) {
  const file = { ...(JSON.parse(text) as SessionJson), release: '0.9.0' };
  change(file);
  const lab = await TypedLab.start({ workers: 1 });
  return { lab, opened: await lab.call('openSessionFile', { text: JSON.stringify(file) }) };
}

const asItIs = (): void => {};
const withOtherHash = (file: SessionJson): void => void (file.recording.hash = OTHER_HASH);
const withOtherNames = (file: SessionJson): void => void (file.options['seed'] = 99);
const idOf = (lab: TypedLab, name: string): number => lab.bookmarks.find((each) => each.name === name)?.id ?? 0;
const hasLateMap = (lab: TypedLab): boolean => lab.type('kubectl get configmaps -o name').includes('late');

test('a history that replays exactly is not labelled', async () => {
  const { lab, opened } = await open(asItIs);
  expect([opened.outcome, lab.state?.past?.repeatedUntilUs]).toEqual(['replayed', undefined]);
});

describe('a repetition that ends in the stored state', () => {
  test('continues with logs and memory', async () => {
    const { lab, opened } = await open(withOtherHash);
    expect([opened.outcome, opened.missing]).toEqual(['repeated', []]);
    expect(lab.state?.past?.repeatedUntilUs).toBeGreaterThan(earlyUs);
    expect(lab.type('kubectl exec cache -- redis-cli get drink; kubectl get pods -o name')).toBe(`mocha\n${pods}`);
    expect(lab.type('kubectl logs cache')).toContain('Ready to accept connections');
  });

  test('has the bookmarks in its past, and replays exactly after another save', async () => {
    const { lab } = await open(withOtherHash);
    const { text } = await lab.call('saveSessionFile', null);
    expect(lab.bookmarks.find(({ name }) => name === 'early')).toMatchObject({ isHere: true, isExact: true });
    const { note } = await lab.call('goToBookmark', { id: idOf(lab, 'early') });
    expect([note, hasLateMap(lab)]).toEqual([undefined, false]);
    expect((await open(asItIs, text)).opened.outcome).toBe('replayed');
  });
});

describe('after a repetition that leads elsewhere', () => {
  test('the stored state is the present', async () => {
    const { lab, opened } = await open(withOtherNames);
    expect([opened.outcome, opened.missing, lab.state?.past?.repeatedUntilUs]).toEqual(['stored', [], undefined]);
    expect(opened.text).toContain('repeated by this version');
    expect(lab.type('sleep 10; kubectl exec cache -- cat /d/note; kubectl get pods -o name')).toBe(
      `on-disk-42\n${pods}`,
    );
  });

  test('a fork reaches the repeated past, which is labelled, and a bookmark leads back', async () => {
    const { lab } = await open(withOtherNames);
    expect(await lab.call('reach', { timeUs: earlyUs })).toMatchObject({
      isBeforeRestart: true,
      text: [expect.any(String), 'You can rewind to any moment, also before the cluster last started.'],
    });
    const { left, state } = await lab.call('fork', { timeUs: earlyUs });
    expect([state.timeUs, state.past?.repeatedUntilUs, hasLateMap(lab)]).toEqual([earlyUs, earlyUs, false]);
    expect(lab.type('kubectl get deployments -o name')).toBe('deployment.apps/web');

    const back = await lab.call('goToBookmark', { id: left?.id ?? 0 });
    expect([back.state.past?.repeatedUntilUs, lab.type('kubectl get pods -o name')]).toEqual([undefined, pods]);
  });

  test('the end of the repeated past still has the memory of its programs', async () => {
    const { lab } = await open(withOtherNames);
    await lab.call('goToBookmark', { id: idOf(lab, REPEATED_PAST) });
    expect(lab.type('kubectl exec cache -- redis-cli get drink')).toBe('mocha');
  });

  test('a bookmark opens with its own stored objects', async () => {
    const { lab } = await open(withOtherNames);
    await lab.call('goToBookmark', { id: idOf(lab, 'early') });
    expect([hasLateMap(lab), lab.type('kubectl get pods -o name')]).toEqual([false, pods]);
  });
});

test.each([
  [
    'an object',
    '"data":{"colour":"blue"}',
    '"data":{"colour":"pink"}',
    'kubectl get configmap late -o jsonpath={.data.colour}',
    'pink',
  ],
  ['a file', 'on-disk-42', 'on-disk-43', 'sleep 10; kubectl exec cache -- cat /d/note', 'on-disk-43'],
])('the stored value of %s counts more than a matching hash', async (_, written, stored, command, expected) => {
  const { lab, opened } = await open(asItIs, session.replace(written, stored));
  expect([opened.outcome, lab.type(command)]).toEqual(['stored', expected]);
});

test.each([
  ['replayed', asItIs],
  ['repeated', withOtherHash],
  ['stored', withOtherNames],
])("in a session of the first generation that is %s, a new pod meets today's simulator", async (outcome, change) => {
  const { lab, opened } = await open((file) => {
    file.options['generation'] = 1;
    change(file);
  });
  expect([opened.outcome, lab.type(BROKEN_NGINX)]).toEqual([
    outcome,
    expect.stringMatching(/0\/1 +(?:Error|CrashLoopBackOff)/),
  ]);
  expect(lab.cluster.why('pods/default/broken')?.because).toContain('line 1 of the key default.conf in ConfigMap site');
});

test.each([
  [{}, { type: 'repeated', release: '0.9.0' }],
  [{ seed: 99 }, { type: 'stored', release: '0.9.0', hasPast: true, missing: [] }],
])('a link with another hash and the options %j opens as %j', async (options, expected) => {
  const shared = readLink(link);
  const history = { inputs: [], ...shared.history, end: { eventCount: 0, ...shared.history?.end, hash: OTHER_HASH } };
  const lab = await TypedLab.start({ workers: 1 });
  const address = fragmentOf({ ...shared, release: '0.9.0', history, options: { ...shared.options, ...options } });
  expect([await lab.call('openLink', { address }), lab.type('kubectl get pods -o name')]).toEqual([expected, pods]);
  await lab.call('rewind', { timeUs: earlyUs });
  expect(hasLateMap(lab)).toBe(false);
});
