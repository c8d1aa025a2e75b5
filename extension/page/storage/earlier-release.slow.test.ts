// Tests in Chromium that the web app continues with everything that release 0.1.0 left in the browser's storage.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { browserStorage, samplePath } from '../../../lab-cluster/testing/sessions/earlier-release.node.ts';
import { downloaded, message, ready, runCommand, upload } from '../../test/page/file-steps.ts';
import { needsPage, usePage } from '../../test/page/page-tests.ts';
import { goTo } from '../../test/page/window.ts';

const { openPage, profile, site } = usePage();

/** It runs in the browser, and creates the databases as that release did. */
async function fillStorage({ clusters, page }: ReturnType<typeof browserStorage>): Promise<void> {
  const create = (name: string, fill: (database: IDBDatabase) => void): Promise<void> =>
    new Promise((resolve, reject) => {
      const request = indexedDB.open(name, 1);
      request.onupgradeneeded = () => fill(request.result);
      request.onsuccess = () => resolve(request.result.close());
      request.onerror = () => reject(request.error);
    });
  await create('kubelab-clusters', (database) => {
    const store = database.createObjectStore('records');
    for (const { key, value } of clusters) store.put(value, key);
  });
  await create('kubelab-page', (database) => {
    const store = database.createObjectStore('entries', { keyPath: 'key' });
    for (const { value, ...row } of page)
      store.put({ ...row, value: value.bytes === undefined ? value : { ...value, bytes: new TextEncoder().encode(value.bytes) } });
  });
}

test('a running exam, the playground with its bookmark, and a lesson continue after an update', needsPage, async () => {
  const blank = await (await profile({ reducedMotion: 'reduce' })).newPage();
  await blank.route('**/*', (route) => route.fulfill({ contentType: 'text/html', body: '' }));
  await blank.goto((await site()).url);
  await blank.evaluate(fillStorage, browserStorage());
  await blank.close();

  const tab = await openPage();
  const exam = tab.page.frameLocator('iframe[data-view="kubelab.exam"]');
  await tab.untilTerminalShows('task-1 ');
  await tab.type('cat note; kubectl get configmaps -o name');
  await tab.untilTerminalShows(/my answer.*configmap\/of-exam/);
  await exam.getByRole('button', { name: 'End the exam' }).first().click();
  await tab.page.getByRole('button', { name: 'End Exam' }).click();
  await exam.getByText('You solved 0 of').waitFor();

  await goTo(tab, 'Playground');
  await tab.untilTerminalShows('workspace $');
  await tab.type('cat first-app.yaml; kubectl get configmaps -o name');
  await tab.untilTerminalShows(/grüß dich.*configmap\/after.*configmap\/before/);
  await runCommand(tab, 'Continue from a Bookmark', 'between');
  expect((await message(tab, 'continues from “between”').innerText()).includes('without its history')).toBe(false);
  await tab.type('kubectl get configmap after');
  await tab.untilTerminalShows('"after" not found');

  await goTo(tab, 'Home');
  await tab.home.getByRole('link', { name: 'Continue' }).click();
  await tab.untilTerminalShows('what-a-cluster-is $');
  await tab.lesson.getByText('Task 2 of 3').waitFor();
  expect(tab.errors).toEqual([]);
});

test('a session from over a year ago opens as a working cluster, and can be saved again', needsPage, async () => {
  const tab = await ready(openPage('#playground', { reducedMotion: 'reduce' }));
  await upload(tab, { 'old.kubelab': readFileSync(samplePath('old-certificates.kubelab')) }, () => runCommand(tab, 'Open a Session File'));
  await message(tab, 'certificates').waitFor();
  await tab.type('ssh control-plane kubectl create configmap new');
  await tab.untilTerminalShows('configmap/new created');
  expect((await downloaded(tab, () => runCommand(tab, 'Save Session'))).name).toBe('session.kubelab');
});
