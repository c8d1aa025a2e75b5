// Measures for the benchmarks, in the browser: the activation time that VS Code reports, and first paint and frame rate of the cluster
// view.
import type { Frame, Page } from 'playwright-core';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { clusterPage, pastBar } from './cluster-page.ts';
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
    const texts = await rows.evaluateAll((all) => all.map((row) => `${row.querySelector('.name')?.textContent}|${row.textContent}`));
    return names.map((name) =>
      Number(/Activation: (\d+)ms/.exec(texts.find((text) => text.startsWith(`${name}|`)) ?? '')?.[1] ?? Number.NaN),
    );
  };
  return until('both extensions are active', read, (times) => times.every((time) => !Number.isNaN(time)));
}

/** Measures the frame rate of a page or frame for `seconds`. */
export function framesPerSecond(target: Page | Frame, seconds: number): Promise<number> {
  return target.evaluate(
    (forSeconds) =>
      new Promise<number>((resolve) => {
        const begun = performance.now();
        let frames = 0;
        const count = (): void => {
          frames += 1;
          const passed = (performance.now() - begun) / 1000;
          if (passed >= forSeconds) resolve(frames / passed);
          else requestAnimationFrame(count);
        };
        requestAnimationFrame(count);
      }),
    seconds,
  );
}

/** Opens the cluster view while the cluster starts, and measures the time until its first paint. */
export async function measureFirstPaint(page: Page, folder: string): Promise<Record<'fromPageMs' | 'fromCommandMs', number>> {
  writeFileSync(path.join(folder, 'many.yaml'), manyPods());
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
  await frame.locator('kl-stage, kl-tiles').first().waitFor();
  const { originMs, fromPageMs } = await frame.evaluate(() => ({
    originMs: performance.timeOrigin,
    fromPageMs: performance.getEntriesByName('first-contentful-paint')[0]?.startTime ?? Number.NaN,
  }));
  return { fromPageMs, fromCommandMs: originMs + fromPageMs - askedMs };
}

/** Measures the frame rate of the cluster view while 1,000 pods start. Call it after `measureFirstPaint`. */
export async function measureRollout(page: Page): Promise<number> {
  const frame = await clusterPage(page);
  await editorTab(page, 'many.yaml').click();
  await runCommand(page, 'Apply File');
  // After Apply the cluster view replays the request. The measurement needs the live rollout.
  await pastBar(frame).getByText('Return to live').click();
  await until(
    'pods start',
    () => frame.getByText(/\d+ starting/).count(),
    (count) => count > 0,
  );
  return framesPerSecond(frame, 5);
}

function manyPods(): string {
  const labels = (index: number): string => `app: many-${index}`;
  const deployment = (index: number): string => `apiVersion: apps/v1
kind: Deployment
metadata:
  name: many-${index}
spec:
  replicas: 100
  selector:
    matchLabels:
      ${labels(index)}
  template:
    metadata:
      labels:
        ${labels(index)}
    spec:
      containers:
        - name: web
          image: nginx:1.27
`;
  return Array.from({ length: 10 }, (_, index) => deployment(index)).join('---\n');
}
