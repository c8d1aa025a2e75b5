// Tests what a learner sees after Chromium has lost the files in which it keeps large values.
import { readdirSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import { expect } from '@playwright/test';
import { openChromiumProfile } from '../../../scripts/lib/chromium.mjs';
import { readProgress } from '../../lessons/saved-progress.ts';
import { emptyModel, Learner } from '../../test/life/learner.ts';
import { testProfile } from '../../test/life/test-profile.ts';
import { PageTab, TIMEOUT_MS } from '../../test/web-app/driver.ts';
import { button } from '../../test/web-app/file-steps.ts';
import { onTestFinished, test } from '../../test/web-app/page-tests.ts';
import { audit, goTo } from '../../test/web-app/window.ts';

test('a lost file and a lost cluster are named, and the other work opens and can be exported', async () => {
  const { profile, folder, url } = await testProfile();
  const learner = new Learner(await profile.openWindow(), emptyModel('workspace'));
  await learner.openPlayground();
  await learner.run('echo kept > note; seq 1 50000 > large.txt');
  await profile.quit();
  const blobs = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) =>
    name.endsWith('.indexeddb.blob'),
  );
  expect(blobs).toHaveLength(1);
  for (const name of blobs) rmSync(path.join(folder, name), { recursive: true });

  const context = await openChromiumProfile(folder);
  onTestFinished(() => context.close());
  context.setDefaultTimeout(TIMEOUT_MS);
  const tab = await PageTab.open(context, url);
  const banner = tab.page.locator('.top-problem');
  await banner.getByText('the file large.txt').waitFor();
  await tab.home.getByText('Some saved work could not be read').waitFor();
  await tab.page.getByRole('dialog', { name: 'Your saved cluster could not be read' }).waitFor();
  for (const name of ['Try Again', 'Discard']) await button(tab, name).click();
  await audit(tab, 'unreadable work');
  const [zip] = await Promise.all([tab.page.waitForEvent('download'), button(tab, 'Export My Work').click()]);
  const files = unzipSync(readFileSync(await zip.path()));
  const [note, progress = ''] = ['workspace/note', 'kubelab-progress.json'].map(
    (name) => files[name] && strFromU8(files[name]),
  );
  expect(note).toBe('kept\n');
  expect(readProgress(JSON.parse(progress))).toEqual(new Map());
  for (const name of ['Discard…', 'Discard']) await button(tab, name).click();
  await banner.waitFor({ state: 'detached' });
  await goTo(tab, 'Playground');
  await tab.type('cat note');
  await tab.untilTerminalShows('kept');
});
