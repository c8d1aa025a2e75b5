// Tests that Traefik serves an Ingress without a class again within seconds of a reload.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { ScriptRunner } from '../../features/computer/script-runner.ts';
import { flowIngress, flowService, flowWorkload } from '../../manifests/project/needs/testing.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { finishReload, resumed } from '../../testing/fixtures/reload.ts';

const STATUS = "curl -sm1 -o /dev/null -w '%{http_code}' -H 'Host: shop.example.com' 198.51.100.1";

test('an Ingress without a class answers, and has no problem, 15 s after a reload', () => {
  const options = { seed: 1, addons: true };
  const before = bootedCluster(options);
  const files = {
    'traefik.yaml': readFileSync('walkthroughs/samples/traefik.yaml', 'utf8'),
    'shop.yaml': [flowWorkload('web'), flowService('web'), flowIngress('shop', 'web')].join('\n---\n'),
  };
  const shell = new ScriptRunner(before, { files });
  shell.run('kubectl apply -f traefik.yaml; kubectl apply -f shop.yaml; sleep 60');
  expect(shell.run(STATUS).stdout).toBe('200');

  const after = finishReload(resumed(before, options, before.save(undefined, 'all')), { limitUs: 14_000_000 });
  after.runUntil(before.nowUs + 14_000_000);
  expect(new ScriptRunner(after).run(STATUS).stdout).toBe('200');
  expect(after.verdicts().problems).toEqual([]);
});
