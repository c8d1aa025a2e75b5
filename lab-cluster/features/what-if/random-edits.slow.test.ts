// Holds each healthy end that What if promises against the same edit, really applied. KUBELAB_STORIES=40 draws more
// edits.
import { expect, test } from 'vitest';
import { createRng } from '../../base/sim/rng.ts';
import type { Rng } from '../../base/sim/sim.ts';
import { restartsIn } from '../../explain/boxes/workload/pod-lives.ts';
import { isRolledOut } from '../../explain/judge/settled/workload-state.ts';
import { SERVICE } from '../../testing/fixtures/pod-boxes.ts';
import { WEB_BOX, webManifest, WhatIfLab } from '../../testing/fixtures/what-if-lab.ts';
import { podsOf } from './run/workload-pods.ts';

const EDITS = Number(process.env['KUBELAB_STORIES'] ?? 12);
const MINUTE_US = 60_000_000;

const pick = <T>(rng: Rng, items: readonly T[]): T => items[rng.below(items.length)] as T;
const beside = (script: string): string => `command: [sh, -c, '(${script}) & exec nginx -g "daemon off;"']`;

/** Each part is sound in most draws, so that many edits are healthy, and the others have one or two faults. */
const PARTS: Readonly<Record<string, (rng: Rng) => string>> = {
  liveness(rng) {
    const target = pick(rng, ['path: /, port: 80', 'path: /, port: 80', 'path: /gone, port: 80', 'path: /, port: 81']);
    const [delay, period, failures] = [
      pick(rng, [0, 20, 300, 1500]),
      pick(rng, [5, 30, 200]),
      pick(rng, [1, 3, 30, 500]),
    ];
    return `livenessProbe: {httpGet: {${target}}, initialDelaySeconds: ${delay}, periodSeconds: ${period}, failureThreshold: ${failures}}`;
  },
  readiness: (rng) =>
    pick(rng, ['', `readinessProbe: {httpGet: {port: 80}, initialDelaySeconds: ${pick(rng, [0, 45, 200])}}`]),
  limit: (rng) => `resources: {limits: {memory: ${pick(rng, ['24Mi', '64Mi', '512Mi'])}}}`,
  program(rng) {
    const leak = `while true; do head -c ${pick(rng, [20_000, 200_000])} /dev/zero >> /dev/shm/kept; sleep ${pick(rng, [5, 60])}; done`;
    const late = `sleep ${pick(rng, [90, 700, 1500])}; ${pick(rng, ['kill 1', 'rm /usr/share/nginx/html/index.html'])}`;
    return pick(rng, ['', '', '', beside(leak), beside(late)]);
  },
};

function manifestOf(lines: Readonly<Record<string, string>>, revision: number): string {
  return webManifest({
    spec: 'replicas: 2',
    container: [...Object.values(lines), `env: [{name: REVISION, value: r${revision}}]`].join('\n        '),
  });
}

/**
 * Restarts count from the Apply on. Requests count once it is rolled out, because until then the old pods answer them.
 */
function failuresAfterApply(lab: WhatIfLab, manifest: string): { readonly restarts: number; readonly failed: number } {
  const { cluster } = lab;
  lab.run(`kubectl apply -f - <<'END'\n${manifest}\nEND\nsleep 2`);
  const endUs = cluster.nowUs + 30 * MINUTE_US;
  const isOut = (): boolean =>
    [cluster.objectAt(WEB_BOX.name)].every((object) => object !== undefined && isRolledOut(object));
  while (!isOut() && cluster.nowUs < endUs) cluster.runUntil(cluster.nowUs + 5_000_000);
  let failed = 0;
  do failed += Number(lab.run('sleep 20; kubelab packet service/web >/dev/null && echo 0 || echo 1'));
  while (cluster.nowUs < endUs);
  return { failed, restarts: podsOf(cluster, WEB_BOX.name).reduce((sum, pod) => sum + restartsIn(pod), 0) };
}

test('if What if says healthy, the same edit has no restart and no failed request for 30 minutes', {
  timeout: EDITS * 60_000,
}, async () => {
  const endings = new Set<string>();
  for (let seed = 1; seed <= EDITS; seed++) {
    const rng = createRng(seed, 'edits');
    const first = Object.fromEntries(Object.entries(PARTS).map(([name, draw]) => [name, draw(rng)]));
    const redrawn = [pick(rng, Object.entries(PARTS)), pick(rng, Object.entries(PARTS))].map(([name, draw]) => [
      name,
      draw(rng),
    ]);
    const manifest = manifestOf({ ...first, ...Object.fromEntries(redrawn) }, 2);
    const lab = new WhatIfLab({ seed, workers: 1 }, { 'web.yaml': manifestOf(first, 1) });
    lab.run(`kubectl apply -f web.yaml; ${SERVICE}; sleep ${pick(rng, [30, 240])}`);
    const answer = await lab.tryEdit(manifest);
    if (typeof answer === 'string') throw new Error(answer);
    endings.add(answer.ending);
    if (answer.ending === 'healthy')
      expect(failuresAfterApply(lab, manifest), `seed ${seed}\n${manifest}`).toEqual({ restarts: 0, failed: 0 });
  }
  expect([...endings]).toEqual(expect.arrayContaining(['healthy', 'failing']));
});
