// Tests without a browser that the web app's storage code reads what earlier releases have stored.
import { expect, test } from 'vitest';
import { isSitting } from '../../../lab-cluster/features/exam/sitting.ts';
import { holdFolder } from '../../../lab-cluster/host/browser/held-folder.ts';
import { storedClusters } from '../../../lab-cluster/host/stored/stored-cluster.ts';
import { useBrowserStorage } from '../../../lab-cluster/testing/browser-storage.ts';
import { DirectLab, stoppedPlatform } from '../../../lab-cluster/testing/sessions/direct-lab.ts';
import { browserStorage, fillStorage } from '../../../lab-cluster/testing/sessions/earlier-release.node.ts';
import { savedLearner } from '../../home/saved-learner.ts';
import { Memento } from './memento.ts';
import { Store } from './store.ts';

test.each([
  { release: '0.1.0', isLessonFinished: false, attempts: 0 },
  { release: '0.9.0', isLessonFinished: true, attempts: 3 },
  { release: '0.39.0', isLessonFinished: true, attempts: 3 },
])(
  'reads all rows of $release, with its progress, attempts and running exam',
  async ({ release, isLessonFinished, attempts }) => {
    useBrowserStorage();
    const sample = browserStorage(release);
    await fillStorage(sample);
    const store = new Store();
    await store.connect();
    expect([store.problem, store.keys('')]).toEqual([undefined, sample.page.map(({ key }) => key)]);

    const learner = savedLearner(new Memento(store, 'global'), new Memento(store, 'tab 1'));
    expect(learner.records['lessons/what-a-cluster-is']?.isFinished).toBe(isLessonFinished);
    expect(learner.attempts).toHaveLength(attempts);
    const { bytes } = store.get('/storage/1/workspace/exam/sitting.json') as { readonly bytes: Uint8Array };
    expect(isSitting(JSON.parse(new TextDecoder().decode(bytes)))).toBe(true);
  },
);

test.each([
  { release: '0.1.0', before: 'before', after: 'after' },
  { release: '0.9.0', before: 'note-100', after: 'note-101' },
  { release: '0.39.0', before: 'note-100', after: 'note-101' },
])(
  'the playground of $release continues, and its bookmark opens with its history',
  async ({ release, before, after }) => {
    useBrowserStorage();
    await fillStorage(browserStorage(release));
    const lab = new DirectLab({ openSaved: storedClusters(holdFolder, stoppedPlatform) });
    const configMaps = () =>
      [before, after].filter((name) => lab.cluster.objectAt(`configmaps/default/${name}`) !== undefined);
    await lab.call('keep', { dir: '/storage/1/workspace/cluster', holder: 'tab' });
    const { past } = await lab.call('start', { paused: true });
    expect(configMaps()).toEqual([before, after]);

    const { note } = await lab.call('goToBookmark', {
      id: past?.bookmarks.find(({ name }) => name === 'between')?.id ?? 0,
    });
    expect(configMaps()).toEqual([before]);
    expect(note ?? 'It replayed exactly.').toMatch(/replayed exactly|got the same objects and files/);
    await lab.call('unkeep', null);
  },
);
