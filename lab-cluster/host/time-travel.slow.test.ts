// Tests look, rewind, restore, fork, bookmarks and the history of objects through the lab's methods.
import { describe, expect, test } from 'vitest';
import { fingerprintOf } from '../testing/sessions/random-session.ts';
import { TypedLab } from '../testing/sessions/typed-lab.ts';

const WEB = 'kubectl create deployment web --image=nginx:1.27 --replicas=2; kubectl rollout status deployment/web';
const NAMES = 'kubectl get configmaps -o name | grep -v root-ca | xargs echo';

describe('a fork', () => {
  test('keeps the old timeline as a bookmark, and both can be continued exactly', async () => {
    const lab = await TypedLab.start();
    lab.type('kubectl create configmap shared');
    await lab.call('addBookmark', { name: 'shared' });
    const { nowUs } = lab.cluster;
    lab.wait(1);
    lab.type('kubectl create configmap first');
    const first = fingerprintOf(lab.cluster);
    const { isExact, left } = await lab.call('fork', { timeUs: nowUs + 1000 });
    expect([isExact, left?.isHere, left?.leftUs]).toEqual([true, false, nowUs + 1000]);
    lab.type('kubectl create configmap second');
    const second = fingerprintOf(lab.cluster);
    const back = await lab.call('goToBookmark', { id: left?.id ?? 0 });
    expect(fingerprintOf(lab.cluster)).toBe(first);
    await lab.call('goToBookmark', { id: back.left?.id ?? 0 });
    expect(fingerprintOf(lab.cluster)).toBe(second);
    expect(lab.bookmarks.map(({ name, isHere }) => `${name} ${isHere}`).sort()).toEqual([
      'Before fork 1 false',
      'Before return 2 true',
      'shared true',
    ]);
    expect(lab.type(NAMES)).toBe('configmap/second configmap/shared');
  });

  test('restores if the log of inputs ends before its point, and its bookmark has the stored state', async () => {
    const lab = await TypedLab.start({}, { historyLimits: { inputLimit: { count: 1, bytes: 1e6 } } });
    lab.type('kubectl create configmap a; kubectl create configmap b; sleep 1');
    const { revision } = lab.cluster;
    lab.type('kubectl create configmap c');
    const { isExact, left } = await lab.call('fork', { revision });
    expect([isExact, left?.isExact]).toEqual([false, false]);
    expect(lab.type(NAMES)).toBe('configmap/a configmap/b');
    await lab.call('goToBookmark', { id: left?.id ?? 0 });
    expect(lab.type(NAMES)).toBe('configmap/a configmap/b configmap/c');
  });
});

describe.each([{}, { preset: 'external' }, { preset: 'stacked' }])('a cluster with %j', (options) => {
  test('rewinds to a revision, restores one, and tells a connected client to list again', async () => {
    const lab = await TypedLab.start(options);
    lab.type(WEB);
    lab.type('kubectl create configmap kept');
    const revision = Number(lab.cluster.objectAt('configmaps/default/kept')?.metadata.resourceVersion);
    lab.type('kubectl create configmap later; kubectl delete deployment web; sleep 5');
    const frames: string[] = [];
    const user = { name: 'admin', groups: ['system:masters'] };
    lab.host.gateway.open(
      { method: 'GET', path: '/api/v1/pods', query: { watch: 'true' }, user },
      { opened: () => {}, frame: (frame) => frames.push(JSON.stringify(frame)), end: () => frames.push('end') },
    );
    lab.wait(1);
    const { dateMs, nowUs } = lab.cluster;
    const { left } = await lab.call('restore', { revision });
    expect(frames.slice(-2)).toEqual([expect.stringContaining('"code":410'), 'end']);
    expect(lab.cluster.dateMs - dateMs).toBeCloseTo((lab.cluster.nowUs - nowUs) / 1000, 1);
    expect(lab.type(NAMES)).toBe('configmap/kept');
    expect(
      lab.type('sleep 20; kubectl scale deployment web --replicas=3; kubectl rollout status deployment/web'),
    ).toContain('successfully');
    await lab.call('goToBookmark', { id: left?.id ?? 0 });
    expect(lab.cluster.inputs.at(-1)?.input.type, 'the watch of the client that is gone is closed').toBe('close');
    expect((await lab.call('rewind', { revision })).revision).toBe(revision);
    expect(lab.type(NAMES)).toBe('configmap/kept');
  });
});

describe('the past', () => {
  test('can be looked at and restored after etcd has compacted it', async () => {
    const lab = await TypedLab.start({}, { historyLimits: { compactionIntervalMs: 5000, archiveBytes: 1e8 } });
    lab.type(WEB);
    const { revision, nowUs } = lab.cluster;
    const then = await lab.call('picture', { cursor: { at: 'live' } });
    lab.type('kubectl delete deployment web; sleep 20');
    expect(() =>
      lab.type(`kubectl get --raw '/api/v1/pods?resourceVersion=${revision}&resourceVersionMatch=Exact'`),
    ).toThrow(/too old/);
    expect((await lab.call('picture', { cursor: { at: 'past', timeUs: nowUs } })).pods).toEqual(then.pods);
    expect((await lab.call('deletedObjects', null)).map(({ object }) => object)).toContain('deployments/default/web');
    await lab.call('restore', { revision, fork: false });
    expect([lab.cluster.objectAt('deployments/default/web')?.kind, lab.bookmarks]).toEqual(['Deployment', []]);
    expect((await lab.call('rewind', { timeUs: 0 })).revision, 'a restored timeline begins with its restore').toBe(
      revision,
    );
  });

  test('beyond the budget has keyframes, and a rewind still reaches the revisions between them', async () => {
    const lab = await TypedLab.start({}, { historyLimits: { compactionIntervalMs: 5000, archiveBytes: 300_000 } });
    lab.wait(900);
    const { text, complete, keyframes } = await lab.call('reach', {});
    expect(keyframes).toBeGreaterThan(0);
    expect(text[0]).toMatch(/^You can view or restore any revision since \d+ \(00:\d\d:\d\d\), and some earlier ones/);
    const kept = new Set((await lab.call('timeline', {})).revisions.map(({ revision }) => revision));
    const revision = [2, 3, 4].map((before) => complete.revision - before).find((each) => !kept.has(each)) ?? 0;
    await expect(lab.call('restore', { revision })).rejects.toThrow(/is no longer kept: the nearest kept one is \d+/);
    expect((await lab.call('rewind', { revision })).revision).toBe(revision);
  });

  test('is named with one of instant and revision, which must exist', async () => {
    const lab = await TypedLab.start();
    await expect(lab.call('restore', {})).rejects.toThrow('name either timeUs or revision');
    await expect(lab.call('restore', { revision: 1e6 })).rejects.toThrow('revision 1000000 is in the future');
    await expect(lab.call('fork', { revision: 1e6 })).rejects.toThrow(
      /this timeline has the revisions 1 to \d+, not 1000000/,
    );
    await expect(lab.call('goToBookmark', { id: 9 })).rejects.toThrow('there is no bookmark with the number 9');
    await expect(lab.call('addBookmark', { name: ' ' })).rejects.toThrow('name must be one line of 1 to 80 characters');
    expect(lab.bookmarks).toEqual([]);
  });
});

describe('the history of an object', () => {
  test('names the writer, the cause and the change of each version, and an undo writes an earlier one', async () => {
    const lab = await TypedLab.start();
    const object = 'deployments/default/web';
    lab.type(`${WEB}; kubectl set image deployment/web nginx=nginx:1.26; kubectl rollout status deployment/web`);
    const { versions } = await lab.call('objectHistory', { object });
    const [changed, created] = versions.filter(({ who }) => who === 'You');
    expect([changed?.change, created?.change]).toEqual(['changed', 'created']);
    expect(changed?.diff.filter(({ mark }) => mark !== ' ').map(({ mark, text }) => mark + text.trim())).toEqual([
      expect.stringMatching(/^-.*nginx:1.27/),
      expect.stringMatching(/^\+.*nginx:1.26/),
    ]);
    expect(versions[0]).toMatchObject({ who: expect.stringMatching(/Deployment/i), isStatusOnly: true });
    expect(versions[0]?.why.at(-1)).toMatch(/^You /);
    const image =
      "kubectl rollout status deployment/web >/dev/null; kubectl get deployment web -o jsonpath='{..image}'";
    const undo = async (revision = 0): Promise<number> => {
      const answer = lab.call('undoObject', { object, revision });
      lab.wait(1);
      return (await answer).code;
    };
    expect([await undo(created?.revision), lab.type(image)]).toEqual([200, 'nginx:1.27']);
    lab.type('kubectl delete deployment web');
    expect([await undo(changed?.revision), lab.type(image)]).toEqual([201, 'nginx:1.26']);
    await expect(undo(1)).rejects.toThrow('no version of deployments/default/web is kept for revision 1');
  });
});
