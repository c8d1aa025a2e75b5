// Tests that a session which the user has left keeps its exit code in the trace. Saved histories and hand-ins are
// checked against a hash of those codes.
import { expect, test } from 'vitest';
import { startScenario } from '../../../testing/fixtures/request-scenarios.ts';
import { isLeftSession } from './decisions.ts';

test.each(['kubectl exec web -- sh -c', 'ssh node-1'])('%s with Ctrl+C’s exit code', (start) => {
  const setup = 'kubectl run web --image=nginx; sleep 20';
  const { cluster, shell } = startScenario({ options: { seed: 1, workers: 1 }, setup });
  shell.run(`${start} 'exit 130'`);
  const left = [...cluster.parts.kernel.trace.newestFirst(false)].filter(({ end }) => isLeftSession(end));
  expect(left.map(({ end }) => end.code)).toEqual([130]);
});
