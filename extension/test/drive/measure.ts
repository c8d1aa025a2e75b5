// Measures for the benchmarks, in the browser: the activation time that VS Code reports, and first paint and frame rate
// of the cluster view. It also knows the selectors of earlier versions.
import type { Frame, Page } from 'playwright-core';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { deploymentText, together } from '../manifests.ts';
import { clusterPage, pastBar, returnToLive } from './cluster-page.ts';
import { codeLens, editorTab, openFile, runCommand, until } from './workbench-actions.ts';

/** Opens a manifest, and returns the activation times of the extensions with these display names, in milliseconds. */
export async function activationTimes(page: Page, names: readonly string[]): Promise<readonly number[]> {
  await openFile(page, 'deployment.yaml');
  // VS Code renders only the visible rows of the list.
  await page.setViewportSize({ width: 1400, height: 4000 });
  await codeLens(page, 'Apply').first().waitFor();
  await runCommand(page, 'Developer: Show Running Extensions');
  const rows = page.locator('.runtime-extensions-editor .monaco-list-row');
  const read = async (): Promise<readonly number[]> => {
    const texts = await rows.evaluateAll((all) =>
      all.map((row) => `${row.querySelector('.name')?.textContent}|${row.textContent}`),
    );
    return names.map((name) =>
      Number(/Activation: (\d+)ms/.exec(texts.find((text) => text.startsWith(`${name}|`)) ?? '')?.[1] ?? Number.NaN),
    );
  };
  return until('both extensions are active', read, (times) => times.every((time) => !Number.isNaN(time)));
}

/** Opens the cluster view while the cluster starts, and measures the time until its first paint. */
export async function measureFirstPaint(
  page: Page,
  folder: string,
): Promise<Record<'fromPageMs' | 'fromCommandMs', number>> {
  writeFileSync(path.join(folder, 'first.yaml'), 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: first\n');
  writeFileSync(
    path.join(folder, 'many.yaml'),
    together(...Array.from({ length: 10 }, (_, index) => deploymentText(`many-${index}`, 100))),
  );
  await openFile(page, 'many.yaml');
  await until(
    'the CodeLenses',
    () => codeLens(page, 'Apply').count(),
    (count) => count > 0,
  );
  await runCommand(page, 'Kubelab: Start Cluster');
  await runCommand(page, 'Kubelab: Open Cluster View');
  const askedMs = Date.now();
  const frame = await clusterPage(page);
  await frame.locator('kl-architecture [data-object], kl-stage, kl-tiles').first().waitFor();
  const { originMs, fromPageMs } = await frame.evaluate(() => ({
    originMs: performance.timeOrigin,
    fromPageMs: performance.getEntriesByName('first-contentful-paint')[0]?.startTime ?? Number.NaN,
  }));
  return { fromPageMs, fromCommandMs: originMs + fromPageMs - askedMs };
}

type FrameRate = Record<'fps' | 'longestMs' | 'seconds', number>;

/** Measures the frame rate of the Architecture tab until 1,000 pods are ready. Call it after `measureFirstPaint`. */
export async function measureRollout(page: Page): Promise<FrameRate> {
  const frame = await clusterPage(page);
  await editorTab(page, 'many.yaml').click();
  const hasTimeline = (await frame.locator('kl-transport').count()) === 0;
  if (hasTimeline) await useUpReplay(page, frame);
  await openFile(page, 'many.yaml');
  await runCommand(page, 'Apply File');
  // The measurement needs the live rollout. The view without a timeline replays every Apply at once.
  if (!hasTimeline) await frame.locator('kl-transport .past').getByText('Return to live').click();
  await frame
    .getByText(/is starting: \d+ of 100/)
    .first()
    .waitFor();
  return frame.evaluate(countFrames, 'All 10 workloads are ready');
}

/** Only the first Apply of a profile plays its replay. */
async function useUpReplay(page: Page, frame: Frame): Promise<void> {
  await openFile(page, 'first.yaml');
  await runCommand(page, 'Apply File');
  await pastBar(frame).waitFor();
  await returnToLive(frame);
}

/** It runs in the view, until its sentence has these words. */
async function countFrames(words: string): Promise<FrameRate> {
  const startMs = await new Promise(requestAnimationFrame);
  let [frames, lastMs, longestMs] = [0, startMs, 0];
  while (document.querySelector('.card-sentence, .answer p')?.textContent?.includes(words) !== true) {
    if (document.querySelector('.time-bar.replay') !== null) throw new Error('a replay has interrupted the rollout');
    if (lastMs - startMs > 300_000) throw new Error('the rollout has not ended within five minutes');
    const nowMs = await new Promise(requestAnimationFrame);
    [frames, lastMs, longestMs] = [frames + 1, nowMs, Math.max(longestMs, nowMs - lastMs)];
  }
  const seconds = (lastMs - startMs) / 1000;
  return { fps: frames / seconds, longestMs, seconds };
}
