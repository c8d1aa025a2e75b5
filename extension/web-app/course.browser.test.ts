// Solves the lessons and drills in the web app with their own solutions. With --slice, it solves first-pod and a
// sample. KUBELAB_COURSE=file opens kubelab.html from the disk, and KUBELAB_COURSE=firefox uses Firefox.
import path from 'node:path';
import { expect } from '@playwright/test';
import { sampleRng } from '../../lab-cluster/testing/slice.ts';
import { courseIndex } from '../../scripts/lib/course-index.mjs';
import { launchFirefox } from '../../scripts/lib/firefox.mjs';
import { root } from '../../scripts/lib/paths.mjs';
import { newProfile, PageTab } from '../test/web-app/driver.ts';
import { onTestFinished, test } from '../test/web-app/page-tests.ts';
import { solveLesson } from '../test/web-app/solve-lesson.ts';

interface Entry {
  readonly id: string;
  readonly folder: string;
  readonly kind: string;
}

/** This lesson uses the buttons, the editor and the terminal, so every sample has it. */
const FIRST_POD = 'lessons/first-pod';

const variant = process.env['KUBELAB_COURSE'];
if (variant !== undefined && variant !== 'file' && variant !== 'firefox')
  throw new Error(`KUBELAB_COURSE must be file or firefox, not "${variant}".`);

const course: readonly Entry[] = courseIndex();

test.describe.configure({ mode: 'parallel' });

for (const { id, folder } of process.env['KUBELAB_SLICE'] === undefined ? course : sample()) {
  test(`${folder} passes with its own solutions`, async ({ openPage, site }) => {
    const page = variant === 'file' ? site.singleFileUrl : site.url;
    const url = `${page}#/${id.replace(/^(lesson|drill)s/, '$1')}`;
    const tab = await (variant === 'firefox' ? openInFirefox(url) : openPage(url));
    await solveLesson(tab, path.join(root, folder));
    expect(tab.errors, 'errors on the console').toEqual([]);
  });
}

function sample(): readonly Entry[] {
  const rng = sampleRng('course in the web app');
  const drawn = ['lesson', 'drill'].map((wanted) => {
    const entries = course.filter(({ id, kind }) => kind === wanted && id !== FIRST_POD);
    return entries[rng.below(entries.length)];
  });
  return course.filter((entry) => entry.id === FIRST_POD || drawn.includes(entry));
}

/** Another version of Playwright drives Firefox, so a failure there leaves no trace. */
async function openInFirefox(url: string): Promise<PageTab> {
  const browser = await launchFirefox();
  onTestFinished(() => browser.close());
  return PageTab.open(await newProfile(browser, { reducedMotion: null }), url);
}
