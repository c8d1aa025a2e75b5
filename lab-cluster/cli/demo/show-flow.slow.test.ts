// Tests the screen that `npm start` prints.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { showFlow } from './show-flow.ts';

const sample = readFileSync(path.join(import.meta.dirname, '../../../walkthroughs/samples/first-app.yaml'), 'utf8');

async function screenOf(manifest: string): Promise<readonly string[]> {
  const lines: string[] = [];
  const print = (line: string): void => void lines.push(line);
  await showFlow('first-app.yaml', manifest, { out: print, err: print });
  return lines;
}

test('the sample passes each component in order, and leaves room for the address on one screen', async () => {
  const lines = await screenOf(sample);
  expect(lines.join('\n')).toMatch(
    /─ kubectl .*API server .*etcd .*Deployment controller .*ReplicaSet controller .*scheduler .*kubelets .*kube-proxy .*Pod web-\S+ answered 200 OK/s,
  );
  expect(lines.filter((line) => line.length >= 80)).toEqual([]);
  // Of 24 rows, two have the address and a hint, and one has the cursor.
  expect(lines.length).toBeLessThanOrEqual(21);
});

test('the steps follow the manifest', async () => {
  const lines = await screenOf(sample.replace('replicas: 3', 'replicas: 1').replaceAll('web', 'shop'));
  expect(lines.join('\n')).toMatch(/created pod shop-.*1 ready pod.*Service shop.*Pod shop-/s);
});

test('a request that no pod answers is an error', async () => {
  await expect(screenOf(sample.replace('targetPort: 80', 'targetPort: 81'))).rejects.toThrow(
    /^the request to \S+ failed\. \w/,
  );
});
