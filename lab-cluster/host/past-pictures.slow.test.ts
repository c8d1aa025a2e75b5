// Tests that a picture of the past has nothing of another moment.
import { expect, test, vi } from 'vitest';
import { ApplicationObserver } from '../cluster/observe/observe-application.ts';
import { HostedLab } from '../testing/fixtures/hosted-lab.ts';
import { deploymentManifest } from '../testing/fixtures/manifests.ts';

async function pictureAt(lab: HostedLab, timeUs: number) {
  await lab.ask('follow', { on: true, cursor: { at: 'past', timeUs } });
  return lab.events('picture').at(-1)?.delta;
}

async function skip(lab: HostedLab, ms: number): Promise<number> {
  return (await lab.ask('skip', { ms })).timeUs;
}

test("a node's kube-proxy runs before the node is switched off and after its repair, but not in between", async () => {
  const lab = new HostedLab();
  await lab.ask('start', { workers: 2 });
  const beforeUs = await skip(lab, 5000);
  await skip(lab, 1000);
  await lab.ask('fault', { action: 'apply', fault: 'switch-off', target: 'node-1' });
  const offUs = await skip(lab, 60_000);
  const runsAt = async (timeUs: number) =>
    (await pictureAt(lab, timeUs))?.components?.some(({ name, up }) => name === 'kube-proxy/node-1' && up);
  expect(await runsAt(beforeUs), 'while the node is still off').toBe(true);

  await skip(lab, 1000);
  await lab.ask('fault', { action: 'repair', fault: 'all' });
  const afterUs = await skip(lab, 60_000);
  await skip(lab, 1000);
  expect({ before: await runsAt(beforeUs), off: await runsAt(offUs), after: await runsAt(afterUs) }).toEqual({
    before: true,
    off: false,
    after: true,
  });
});

test('each picture of a fast drag has the problems of its own moment, however long they take to compute', async () => {
  const lab = new HostedLab();
  await lab.ask('start', { workers: 1 });
  const healthyUs = await skip(lab, 5000);
  await skip(lab, 1000);
  const body = deploymentManifest('web', 1, 'nginx:1.277');
  await lab.ask('api', { method: 'POST', path: '/apis/apps/v1/namespaces/default/deployments', body });
  const brokenUs = await skip(lab, 60_000);
  await skip(lab, 1000);

  let costMs = 0;
  const { at } = ApplicationObserver.prototype;
  const nowMs = lab.platform.nowMs.bind(lab.platform);
  vi.spyOn(lab.platform, 'nowMs').mockImplementation(() => nowMs() + costMs);
  vi.spyOn(ApplicationObserver.prototype, 'at').mockImplementation(function (this: ApplicationObserver, ...given) {
    costMs += 100;
    return at.apply(this, given);
  });
  const counts = [];
  for (const timeUs of [brokenUs, healthyUs, brokenUs])
    counts.push((await pictureAt(lab, timeUs))?.problems?.length ?? 0);
  vi.restoreAllMocks();
  expect(counts).toEqual([1, 0, 1]);
});
