// Tests that a session, a link and a bookmark give a working cluster long after they were made, in every host of the
// editor.
import { beforeAll, expect, test } from 'vitest';
import { DAY_MS } from '../components/kubeadm/pki/certify.ts';
import { HostedLab } from '../testing/fixtures/hosted-lab.ts';

let text = '';
let address = '';

async function labAfter(days: number, preset: 'managed' | 'kubeadm' = 'managed'): Promise<HostedLab> {
  const lab = new HostedLab();
  lab.platform.sleptMs = days * DAY_MS;
  await lab.ask('start', { preset, workers: 1, timeOfDay: true });
  return lab;
}

async function expectWorking(lab: HostedLab, daysBehind: number): Promise<void> {
  await lab.ask('resume', null);
  await lab.platform.advance(30_000);
  const body = { metadata: { generateName: 'new-' } };
  expect(await lab.ask('api', { method: 'POST', path: '/api/v1/namespaces/default/configmaps', body })).toMatchObject({
    code: 201,
  });
  expect((lab.platform.dateMs() - lab.state.dateMs) / DAY_MS).toBeCloseTo(daysBehind);
}

beforeAll(async () => {
  const author = await labAfter(0, 'kubeadm');
  await author.ask('addBookmark', { name: 'started' });
  ({ text } = await author.ask('saveSessionFile', null));
  address = (await author.ask('makeLink', { files: {}, commands: [] })).fragment;
});

test.each([
  [300, 0],
  [364, 364],
  [400, 400],
])(
  'a session and its bookmark open after %i days with their history, %i days behind the real date',
  async (days, daysBehind) => {
    const lab = await labAfter(days);
    const opened = await lab.ask('openSessionFile', { text });
    expect([opened.outcome, opened.text.includes('keeps its old date')]).toEqual(['replayed', daysBehind > 0]);
    await expectWorking(lab, daysBehind);
    await lab.ask('goToBookmark', { id: lab.state.past?.bookmarks.find(({ name }) => name === 'started')?.id ?? 0 });
    await expectWorking(lab, daysBehind);
  },
);

test("a session without a history opens after eleven years with new certificates, at today's date", async () => {
  const lab = await labAfter(11 * 365);
  const opened = await lab.ask('openSessionFile', {
    text: JSON.stringify({ ...JSON.parse(text), recording: 'its log was full' }),
  });
  expect(opened.text).toContain('restarted with new ones');
  await expectWorking(lab, 0);
});

test("last year's link opens at its instant, and continues at its own date", async () => {
  const lab = await labAfter(400);
  expect(await lab.ask('openLink', { address })).toEqual({ type: 'replayed' });
  await expectWorking(lab, 400);
});
