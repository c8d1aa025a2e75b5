// Tests that the links of random sessions open in the page to the state that was shared. `npm run tool -- links` tries
// 100.
import { expect } from '@playwright/test';
import { createRng } from '../../../lab-cluster/base/sim/rng.ts';
import { readSession } from '../../../lab-cluster/cluster/time/session-format.ts';
import { readLink } from '../../../lab-cluster/features/links/link-text.ts';
import { recordSession } from '../../../lab-cluster/testing/sessions/random-session.ts';
import { shareCluster } from '../../test/web-app/file-steps.ts';
import { test } from '../../test/web-app/page-tests.ts';
import { sampleSeeds } from '../../../lab-cluster/testing/slice.ts';

const count = process.env['KUBELAB_LINKS'];
const seeds =
  count === undefined ? sampleSeeds('links', 1) : Array.from({ length: Number(count) }, (_, index) => index + 1);

/** It runs in the page, and lets the test read the cluster of the worker that has opened the link. */
const OBSERVER = `const post = Worker.prototype.postMessage;
Worker.prototype.postMessage = function (request) {
  if (request.method === 'openLink') globalThis.readCluster = () => new Promise((resolve) => {
    this.addEventListener('message', ({ data }) => data.id === 1e9 && resolve(data.result.text));
    post.call(this, { id: 1e9, method: 'saveSessionFile', params: null });
  });
  post.call(this, request);
};`;

function stateOf(session: string): unknown {
  const { state, dateMs } = readSession(session);
  return { dateMs, timeUs: state.timeUs, etcd: state.etcd };
}

for (const seed of seeds) {
  test(`the link of session ${seed} opens with its hash, instant, objects, files and commands`, async ({
    openPage,
    profile,
  }) => {
    const { lab } = await recordSession(seed);
    const rng = createRng(seed, 'link');
    const names = Array.from({ length: rng.below(5) }, () => `${'ä b/'.repeat(rng.below(3))}${rng.suffix(6)}.yaml`);
    const files = Object.fromEntries(names.map((name) => [name, `# ${rng.suffix(rng.below(200))} 😀\n`]));
    const work = { files, commands: names.map((name) => `cat '${name}'`) };
    const { fragment } = await lab.call('makeLink', work);
    if (count !== undefined)
      console.log(`${fragment.length} characters, ${lab.options.resume ? 'with' : 'without'} a stored state`);
    await (await profile()).addInitScript(OBSERVER);
    const tab = await openPage(`#${fragment}`);
    const opened = tab.page.locator('.message', { hasText: /cluster is paused|cannot/ });
    expect(await opened.textContent()).toContain('exactly as it was shared');
    expect(stateOf(await tab.page.evaluate('readCluster()'))).toEqual(
      stateOf((await lab.call('saveSessionFile', null)).text),
    );
    await shareCluster(tab);
    // Some sessions create a Secret that is in no file.
    for (const consent of await tab.page.getByRole('checkbox', { name: /^Share the Secret/ }).all())
      await consent.check();
    const again = readLink(await tab.page.getByRole('textbox', { name: 'The link' }).inputValue());
    expect([again.files, again.commands, tab.errors]).toEqual([files, work.commands, []]);
  });
}
