// Tests which containers the kubelet starts, given what the runtime reports.
import { expect, test } from 'vitest';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { CriContainer, CriSandbox } from '../runtime/cri.ts';
import { computePodActions } from './pod-actions.ts';

const pod = {
  metadata: { name: 'web' },
  spec: { restartPolicy: 'Always', containers: [{ name: 'c', image: 'nginx' }] },
} as unknown as Pod;
const sandbox = { id: 's', state: 'ready', config: { attempt: 0 } } as CriSandbox;

function startedWhen(state: CriContainer['state']): readonly string[] {
  const container = {
    id: 'c-0',
    sandboxId: 's',
    name: 'c',
    attempt: 0,
    state,
    userSpecifiedImage: 'nginx',
  } as CriContainer;
  const runtime = { sandboxes: [sandbox], containers: [container] };
  const { start, ended } = computePodActions({
    pod,
    runtime,
    unhealthy: new Map(),
    isStarted: () => true,
    restartsToResize: () => false,
  });
  expect(ended).toBe(false);
  return start.map((action) => action.container.name);
}

test('a container that was created but never started gets a new instance, for example after the kubelet died in between', () => {
  expect(startedWhen('created')).toEqual(['c']);
  expect(startedWhen('running')).toEqual([]);
});
