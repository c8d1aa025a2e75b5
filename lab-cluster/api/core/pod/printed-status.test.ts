// Tests the columns READY, STATUS and RESTARTS of `kubectl get pods`.
import { describe, expect, it } from 'vitest';
import { Calendar } from '../../../base/sim/calendar.ts';
import { printedReadiness, printedRestarts, printedStatus } from './printed-status.ts';
import type { PodSpec } from './spec/pod-spec.ts';
import type { ContainerStatus, Pod, PodStatus } from './types.ts';

const SECOND = 1_000_000;
const calendar = new Calendar();
const timestamp = (atUs: number): string => calendar.timestamp(atUs);

function pod(status: PodStatus, spec: Partial<PodSpec> = {}, deleting = false): Pod {
  const metadata = { name: 'p', namespace: 'default', uid: 'u', resourceVersion: '1', creationTimestamp: timestamp(0) };
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: deleting ? { ...metadata, deletionTimestamp: timestamp(30 * SECOND) } : metadata,
    spec: { containers: [{ name: 'c', image: 'nginx' }], ...spec },
    status,
  };
}

function status(state: ContainerStatus['state'], fields: Partial<ContainerStatus> = {}): ContainerStatus {
  return {
    name: 'c',
    image: 'nginx',
    imageID: '',
    ready: false,
    restartCount: 0,
    ...(state === undefined ? {} : { state }),
    ...fields,
  };
}

describe('the table row of a pod', () => {
  const running = { running: { startedAt: timestamp(0) } };
  const done = { terminated: { exitCode: 0, reason: 'Completed' } };
  it.each<[string, Pod]>([
    ['Pending', pod({ phase: 'Pending' })],
    [
      'ContainerCreating',
      pod({ phase: 'Pending', containerStatuses: [status({ waiting: { reason: 'ContainerCreating' } })] }),
    ],
    [
      'ImagePullBackOff',
      pod({ phase: 'Pending', containerStatuses: [status({ waiting: { reason: 'ImagePullBackOff' } })] }),
    ],
    [
      'CrashLoopBackOff',
      pod({ phase: 'Running', containerStatuses: [status({ waiting: { reason: 'CrashLoopBackOff' } })] }),
    ],
    ['Running', pod({ phase: 'Running', containerStatuses: [status(running, { ready: true })] })],
    ['Terminating', pod({ phase: 'Running', containerStatuses: [status(running)] }, {}, true)],
    ['Completed', pod({ phase: 'Succeeded', containerStatuses: [status(done)] }, {}, true)],
    ['Error', pod({ phase: 'Failed', containerStatuses: [status({ terminated: { exitCode: 1, reason: 'Error' } })] })],
    ['ExitCode:3', pod({ phase: 'Failed', containerStatuses: [status({ terminated: { exitCode: 3 } })] })],
    ['Signal:9', pod({ phase: 'Failed', containerStatuses: [status({ terminated: { exitCode: 137, signal: 9 } })] })],
    ['Evicted', pod({ phase: 'Failed', reason: 'Evicted' })],
    ['NotReady', pod({ phase: 'Running', containerStatuses: [status(done), status(running, { ready: true })] })],
    [
      'Init:0/1',
      pod(
        { phase: 'Pending', initContainerStatuses: [status(running, { name: 'i' })] },
        { initContainers: [{ name: 'i' }] },
      ),
    ],
    [
      'Init:CrashLoopBackOff',
      pod(
        {
          phase: 'Pending',
          initContainerStatuses: [status({ waiting: { reason: 'CrashLoopBackOff' } }, { name: 'i' })],
        },
        { initContainers: [{ name: 'i' }] },
      ),
    ],
    [
      'PodInitializing',
      pod(
        {
          phase: 'Pending',
          initContainerStatuses: [status(done, { name: 'i' })],
          containerStatuses: [status({ waiting: { reason: 'PodInitializing' } })],
        },
        { initContainers: [{ name: 'i' }] },
      ),
    ],
    [
      'SchedulingGated',
      pod({ phase: 'Pending', conditions: [{ type: 'PodScheduled', status: 'False', reason: 'SchedulingGated' }] }),
    ],
  ])('has the STATUS %s', (word, one) => {
    expect(printedStatus(one)).toBe(word);
  });

  it('counts containers in READY, and restarts with the time of the last one in RESTARTS', () => {
    const one = pod({
      phase: 'Running',
      containerStatuses: [
        status(running, {
          ready: true,
          restartCount: 2,
          lastState: { terminated: { exitCode: 1, finishedAt: timestamp(60 * SECOND) } },
        }),
      ],
    });
    expect(printedReadiness(one)).toBe('1/1');
    expect(printedRestarts(one, calendar.dateUs(84 * SECOND))).toBe('2 (24s ago)');
    expect(printedRestarts(pod({}), 0)).toBe('0');
  });
});
