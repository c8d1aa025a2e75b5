// Tests which pods become ready if their exec probe refers to a variable.
import { expect, test } from 'vitest';
import { ScriptRunner } from '../../../features/computer/script-runner.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';
import { PROBE_VARIABLE_CASES } from '../../../testing/fixtures/probe-variables.ts';

test('the kubelet replaces the references in an exec probe as a real one does', () => {
  const runner = new ScriptRunner(bootedCluster({ workers: 1 }));
  const pods = PROBE_VARIABLE_CASES.map(({ container }, index) => {
    const spec = { containers: [{ name: 'db', image: 'postgres:16', ...container }] };
    return JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name: `db-${index + 10}` }, spec });
  });
  const { output } = runner.run(`kubectl create secret generic login --from-literal=VALUE=shop > /dev/null
kubectl apply -f - > /dev/null <<'END'\n${pods.join('\n---\n')}\nEND
sleep 60; kubectl get pods -o 'jsonpath={.items[*].status.containerStatuses[0].ready}'`);
  const states = output.trim().split(' ');
  expect(PROBE_VARIABLE_CASES.map(({ name }, index) => `${name}: ${states[index]}`)).toEqual(
    PROBE_VARIABLE_CASES.map(({ name, isReady }) => `${name}: ${isReady}`),
  );
});
