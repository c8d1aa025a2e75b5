// Tests that the copies for What if begin with the user's files, and never change them.
import { expect, test } from 'vitest';
import type { Cluster } from '../../../cluster/cluster-types.ts';
import { claimContents, createScript, podWithClaim } from '../../../testing/fixtures/large-volume.ts';
import { WhatIfLab } from '../../../testing/fixtures/what-if-lab.ts';
import { ScriptRunner } from '../../computer/script-runner.ts';
import { presentOf, startCopy } from './copy.ts';

test('a copy has a volume of 9 MiB, and its writes stay in the copy', () => {
  const lab = new WhatIfLab({ addons: true });
  lab.run(`${createScript(podWithClaim('a'))}; kubectl exec a -- sh -c 'head -c 9437184 /dev/zero > /data/large'`);
  const before = claimContents(lab.cluster.save());
  const present = presentOf(lab.cluster, lab.options, ['pods/default/a']);
  if (typeof present === 'string') return expect.fail(present);
  const steps = startCopy(present, 0);
  let step = steps.next();
  while (step.done !== true) step = steps.next();
  const copy: Cluster = step.value.cluster;
  const { output } = new ScriptRunner(copy).run("kubectl exec a -- sh -c 'wc -c < /data/large; rm /data/large'");
  expect([output, present.notes, claimContents(lab.cluster.save())]).toEqual(['9437184\n', [], before]);
});
