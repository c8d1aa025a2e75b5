// Tests that the links and session files of earlier releases open whole. Each test notes the way in which they opened,
// which changes with the simulator. Never write the samples again: users have files of this form.
import { readFileSync } from 'node:fs';
import { brotliDecompressSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { readSession, snapshotIn } from '../../cluster/time/session-format.ts';
import { readLink } from '../../features/links/link-text.ts';
import {
  longHistories,
  samplePath,
  sampleText,
  type ShownMoment,
} from '../../testing/sessions/earlier-release.node.ts';
import { lostFromSnapshot } from '../../testing/sessions/lost-from-snapshot.ts';
import { type RecordedWork, USER_FILES } from '../../testing/sessions/recorded-work.ts';
import { TypedLab } from '../../testing/sessions/typed-lab.ts';

function samplesOf(release: string): Record<string, RecordedWork<string>> {
  const packed = readFileSync(samplePath('links-and-sessions.json.br', release));
  return JSON.parse(brotliDecompressSync(packed).toString()) as Record<string, RecordedWork<string>>;
}

const works = ['0.9.0', '0.18.0', '0.27.0', '0.36.0', '0.39.0'].flatMap((release) =>
  Object.entries(samplesOf(release)).map(([name, work]) => ({ name, release, ...work })),
);
const samples = samplesOf('0.9.0');
const faultsOf = ({ cluster }: TypedLab): string[] => cluster.faults.active.map(({ kind }) => kind.name);
const goTo = (lab: TypedLab, name: string) =>
  lab.call('goToBookmark', { id: lab.bookmarks.find((each) => each.name === name)?.id ?? 0 });

/** Another seed changes all generated names, as a careless change of the simulator would. */
function withOtherSeed(session: string): string {
  const file = JSON.parse(session) as { readonly options: object };
  return JSON.stringify({ ...file, options: { ...file.options, seed: 99 } });
}

test.for(works)(
  '$name of $release opens with its objects, files, fault and bookmark',
  async ({ release, link, session }, { annotate }) => {
    const lab = await TypedLab.start({ workers: 1 });
    const opened = await lab.call('openSessionFile', { text: session });
    const stored = readSession(session);
    expect([opened.release, lostFromSnapshot(stored, lab.cluster), faultsOf(lab)]).toEqual([release, [], ['cut-link']]);
    await goTo(lab, 'step 1');
    const lostAtBookmark = stored.bookmarks.flatMap(({ snapshot }) =>
      snapshot ? lostFromSnapshot(snapshot, lab.cluster) : [],
    );
    expect([lostAtBookmark, faultsOf(lab)]).toEqual([[], ['stop-dns']]);

    const outcome = await lab.call('openLink', { address: link });
    const { result, files } = readLink(link);
    const lost = result === undefined ? [] : lostFromSnapshot(snapshotIn(result, ''), lab.cluster);
    expect([lost, faultsOf(lab), files]).toEqual([[], ['cut-link'], USER_FILES]);
    lab.type('kubelab fault repair all; until kubectl exec db -- true 2>/dev/null; do sleep 2; done');
    expect(lab.type('kubectl exec db -- cat /data/note; ssh node-2 cat /tmp/note')).toMatch(/^(?:pod\/web-\S+\n?){3}$/);
    await annotate(`session ${opened.outcome}, link ${outcome.type}`);
  },
);

describe.each(Object.entries(longHistories()))('the long history %s of 0.39.0', (_name, history) => {
  const STORED = ['rows', 'volumeFile', 'emptyDirFile', 'nodeFile', 'traffic'];
  const IN_CONTAINERS = ['containerFile', 'redisKey', 'crashLog'];

  /** `isRunning`: its containers have not restarted. */
  function expectMoment(
    lab: TypedLab,
    { objects, faults, printed }: ShownMoment,
    { isRunning }: { readonly isRunning: boolean },
  ): void {
    const uids = new Map(
      lab.cluster.save()?.etcd.keys.map(({ key, value }) => [key, (value as Partial<KubeObject>).metadata?.uid]),
    );
    const own = Object.entries(objects).filter(([key]) => key.includes('/default/'));
    expect([own.filter(([key, uid]) => uids.get(key) !== uid), faultsOf(lab).sort()]).toEqual([[], faults.toSorted()]);
    if (!isRunning) lab.wait(15);
    for (const name of isRunning ? [...STORED, ...IN_CONTAINERS] : STORED) {
      const shown = printed[name];
      if (shown !== undefined) expect(lab.type(shown.command), name).toBe(shown.output);
    }
  }

  test.for([
    ['as it is', history.session],
    ['in a simulator that gives other names', withOtherSeed(history.session)],
  ] as const)('opens with its rows, files, faults and bookmarks %s', async ([, text], { annotate }) => {
    const lab = await TypedLab.start({ workers: 1 });
    const opened = await lab.call('openSessionFile', { text });
    expect(opened.missing).toEqual([]);
    expectMoment(lab, history.end, { isRunning: opened.outcome !== 'stored' });
    const ways = [`session ${opened.outcome}`];
    for (const [name, moment] of Object.entries(history.bookmarks)) {
      const { note } = await goTo(lab, name);
      expectMoment(lab, moment, { isRunning: note === undefined });
      ways.push(`“${name}” ${note === undefined ? 'with' : 'without'} its history`);
    }
    await annotate(ways.join(', '));
  });

  test.for(['link', 'linkWithoutHistory'] as const)('opens from its %s', async (form, { annotate }) => {
    const lab = await TypedLab.start({ workers: 1 });
    const { type } = await lab.call('openLink', { address: history[form] });
    expectMoment(lab, history.end, { isRunning: type !== 'stored' });
    await annotate(`link ${type}`);
  });

  test('opens from a link that has only the inputs', async ({ annotate }) => {
    const lab = await TypedLab.start({ workers: 1 });
    const { type } = await lab.call('openLink', { address: history.linkWithoutResult });
    const { rows } = history.end.printed;
    expect([lab.type(rows?.command ?? 'false'), faultsOf(lab).sort()]).toEqual([
      rows?.output,
      history.end.faults.toSorted(),
    ]);
    await annotate(`link ${type}`);
  });
});

test('a session of 0.39 with a Helm release and a gzip file keeps its running containers', async () => {
  const lab = await TypedLab.start({ workers: 1 });
  const opened = await lab.call('openSessionFile', { text: sampleText('compressed-data.kubelab.br', '0.39.0') });
  expect(opened.outcome).not.toBe('stored');
  expect(lab.type('kubectl exec deploy/shop -- cat /tmp/note')).toContain('remembered');
  expect(lab.type("ssh node-1 'zcat /tmp/numbers.gz | tail -1'; helm status shop")).toMatch(
    /^500\b.*STATUS: deployed/s,
  );
});

test('a session of 0.9 that leads elsewhere gets its fault and its bookmark from the repetition', async () => {
  const lab = await TypedLab.start({ workers: 1 });
  const opened = await lab.call('openSessionFile', { text: withOtherSeed(samples['managed-1.34']?.session ?? '') });
  expect([opened.outcome, opened.missing, faultsOf(lab)]).toEqual(['stored', [{ type: 'unknownFiles' }], ['cut-link']]);
  await goTo(lab, 'step 1');
  expect(faultsOf(lab)).toEqual(['stop-dns']);
});

test('a bookmark beyond the end of its history is named, and does not keep a save busy', async () => {
  const lab = await TypedLab.start({ workers: 1 });
  const file = JSON.parse(samples['managed-1.34']?.session ?? '');
  file.recording.bookmarks = [{ name: 'far', timeUs: 1e15, revision: 1, inputs: 0 }];
  const opened = await lab.call('openSessionFile', { text: JSON.stringify(file) });
  expect(opened).toMatchObject({ missing: expect.arrayContaining([{ type: 'bookmark', name: 'far' }]) });
  expect(readSession((await lab.call('saveSessionFile', null)).text).bookmarks).toEqual([]);
});

test('a session that is saved again has the state of its bookmark, but no bookmark of the cluster before', async () => {
  const lab = await TypedLab.start({ workers: 1, calendarMs: 1_800_000_000_000 });
  lab.type('kubectl create secret generic of-another-cluster');
  await lab.call('addBookmark', { name: 'private' });
  await lab.call('openSessionFile', { text: samples['managed-1.34']?.session ?? '' });
  const { text, leftOut } = await lab.call('saveSessionFile', null);
  expect([leftOut, text.includes('of-another-cluster')]).toEqual([['private'], false]);
  const file = JSON.parse(text) as { bookmarks: unknown };
  expect(JSON.stringify(file.bookmarks).length).toBeLessThan(text.length / 10);
  expect((await lab.call('openSessionFile', { text: JSON.stringify({ ...file, recording: 'none' }) })).missing).toEqual(
    [],
  );
  await lab.call('goToBookmark', { id: lab.bookmarks.find(({ isExact }) => !isExact)?.id ?? 0 });
  expect([faultsOf(lab), lab.cluster.keyRisk]).toEqual([['stop-dns'], 'shared']);
  expect(lab.type('kubectl exec db -- cat /data/note; kubectl get pods -l app=quarantine -o name')).toMatch(
    /^pod\/web-\S+$/,
  );
});
