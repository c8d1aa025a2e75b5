// Tests what a kubelet concludes from the containers of a pod: which to start, and the pod's status.
import { BASE_RELEASE } from '../../../api/shared/releases/release.ts';
import { expect, test } from 'vitest';
import { nowAt, plainPod, timestampAt } from '../../../testing/fixtures/plain-objects.ts';
import type { CriContainer, CriSandbox } from '../runtime/cri.ts';
import { computePodActions } from './pod-actions.ts';
import { PodCache, type RuntimePod } from './pod-cache.ts';
import { generatePodStatus, type PodStatusInputs } from './pod-status.ts';
import { statusPatch } from './status-patch.ts';

const sandbox = (attempt: number, state = 'ready') =>
  ({ id: `s${attempt}`, state, ip: '10.0.0.7', config: { attempt, podUid: 'p' } }) as CriSandbox;

/** `a:running`, `a:created`, or `a:1` for a container that ended with this code. */
function instance(text: string, attempt = 0): CriContainer {
  const [name = '', state = ''] = text.split(':');
  const identity = {
    id: `${name}${attempt}`,
    sandboxId: 's0',
    podUid: 'p',
    name,
    attempt,
    image: 'i',
    userSpecifiedImage: 'i',
    imageRef: 'r',
  };
  const ended = /\d/.test(state) ? { state: 'exited', exitCode: Number(state), reason: 'Ended' } : { state };
  return { ...identity, startedAtUs: 1e6, finishedAtUs: 2e6, message: '', ...ended } as CriContainer;
}

const runtimeOf = (texts: string, sandboxes = [sandbox(0)]): RuntimePod => ({
  sandboxes,
  containers: texts === '' ? [] : texts.split(' ').map((text) => instance(text)),
});

/** The containers a and b, after the init containers. Names that begin with `side` are sidecars. */
function podOf(restartPolicy: string, init: string, more: object = {}) {
  const containers = ['a', 'b'].map((name) => ({ name, image: 'i' }));
  const names = init === '' ? undefined : init.split(' ');
  const initContainers = names?.map((name) => ({
    name,
    image: 'i',
    ...(name.startsWith('side') && { restartPolicy: 'Always' }),
  }));
  return plainPod('p', { metadata: { generation: 2 }, spec: { restartPolicy, containers, initContainers, ...more } });
}

const isStarted = ({ name }: CriContainer): boolean => name !== 'side-slow';

function statusOf(pod: PodStatusInputs['pod'], runtime: RuntimePod, more: Partial<PodStatusInputs> = {}) {
  const rest = {
    previous: {},
    waiting: new Map(),
    terminal: false,
    evicted: undefined,
    resize: undefined,
    resizing: undefined,
  };
  const verdicts = { isStarted, isReady: () => true };
  return generatePodStatus({
    release: BASE_RELEASE,
    pod,
    runtime,
    verdicts,
    hostIp: '10.0.0.1',
    runtimeName: 'containerd',
    now: nowAt(9),
    ...rest,
    ...more,
  });
}

function actionsOf(pod: PodStatusInputs['pod'], runtime: RuntimePod): string {
  const { start, ended } = computePodActions({
    pod,
    runtime,
    unhealthy: new Map(),
    isStarted,
    restartsToResize: () => false,
  });
  return ended ? 'end' : start.map(({ container, init }) => (init ? `(${container.name})` : container.name)).join(' ');
}

test.each([
  ['Always', '', '', 'a b', 'Pending', 'Failed'],
  ['Always', '', 'a:running b:created', 'b', 'Pending', 'Running'],
  ['Always', '', 'a:0 b:0', 'a b', 'Running', 'Succeeded'],
  ['Always', '', 'a:0', 'a b', 'Pending', 'Failed'],
  ['OnFailure', '', 'a:0 b:1', 'b', 'Running', 'Failed'],
  ['OnFailure', '', 'a:0 b:0', 'end', 'Unknown', 'Succeeded'],
  ['Never', '', 'a:running b:1', '', 'Running', 'Running'],
  ['Never', '', 'a:0 b:1', 'end', 'Unknown', 'Failed'],
  ['Always', 'one two', '', '(one)', 'Pending', 'Failed'],
  ['Always', 'one two', 'one:running', '', 'Pending', 'Failed'],
  ['Always', 'one two', 'one:0', '(two)', 'Pending', 'Failed'],
  ['Always', 'one', 'one:0', 'a b', 'Pending', 'Failed'],
  ['OnFailure', 'one', 'one:1', '(one)', 'Pending', 'Failed'],
  ['Never', 'one', 'one:1', 'end', 'Unknown', 'Failed'],
  ['Never', 'side one', 'side:1', '(side)', 'Pending', 'Failed'],
  ['Never', 'side one', 'side:running', '(one)', 'Pending', 'Failed'],
  ['Never', 'side-slow', 'side-slow:running', '', 'Pending', 'Failed'],
  ['Never', 'side', 'side:1 a:running b:running', '(side)', 'Running', 'Running'],
  ['Always', 'side-slow', 'side-slow:running a:1 b:running', 'a', 'Running', 'Running'],
  ['Always', 'side one', 'side:1 one:0', '(side) a b', 'Pending', 'Failed'],
  ['Never', 'side', 'side:143 a:0 b:0', 'end', 'Unknown', 'Succeeded'],
])(
  'with %s and the init containers "%s", after "%s" the kubelet starts "%s"; the phase is %s, and %s after a stop',
  (policy, init, seen, actions, phase, last) => {
    const [pod, runtime] = [podOf(policy, init), runtimeOf(seen)];
    expect(actionsOf(pod, runtime)).toBe(actions);
    // A final phase waits for the stop, so the earlier phase remains.
    const phases = [false, true].map(
      (terminal) => statusOf(pod, runtime, { terminal, previous: { phase: 'Unknown' } }).phase,
    );
    expect(phases).toEqual([phase, last]);
  },
);

test.each([
  ['Always', '', 'a:0 b:1', 'a b'],
  ['Always', 'one two', 'one:0 two:0 a:1', '(one)'],
  ['OnFailure', '', 'a:0 b:1', 'b'],
  ['OnFailure', 'one', 'one:0 a:0 b:0', 'end'],
  ['Never', '', 'a:1', 'end'],
  ['Never', '', '', 'a b'],
])(
  'with %s and the init containers "%s", a pod that lost its sandbox after "%s" starts "%s"',
  (policy, init, seen, actions) => {
    expect(actionsOf(podOf(policy, init), runtimeOf(seen, [sandbox(0, 'notready')]))).toBe(actions);
  },
);

test('init containers of an earlier sandbox run again', () => {
  expect(actionsOf(podOf('Always', 'one'), runtimeOf('one:0', [sandbox(1), sandbox(0, 'notready')]))).toBe('(one)');
});

const UNREADY = 'False ContainersNotReady containers with unready status:';

test.each([
  [
    'side one',
    'side:running',
    'False ContainersNotInitialized containers with incomplete status: [one]',
    `${UNREADY} [a b]`,
  ],
  [
    'side-slow',
    'side-slow:running',
    'False ContainersNotInitialized containers with incomplete status: [side-slow]',
    `${UNREADY} [side-slow a b]`,
  ],
  ['one', 'one:0 a:running', 'True', `${UNREADY} [b]`],
  ['one', 'one:0 a:running b:running', 'True', 'True'],
  ['', 'a:0 b:0', 'True PodCompleted', 'False PodCompleted'],
  ['', 'a:0 b:1', 'True', 'False PodFailed'],
])(
  'with the init containers "%s" and "%s", Initialized is %s and both kinds of readiness are %s',
  (init, seen, initialized, ready) => {
    const { conditions = [] } = statusOf(podOf('Never', init), runtimeOf(seen));
    expect(
      conditions.map(({ type, status, reason, message }) => [type, status, reason, message].filter(Boolean).join(' ')),
    ).toEqual([
      'PodReadyToStartContainers True',
      `Initialized ${initialized}`,
      `Ready ${ready}`,
      `ContainersReady ${ready}`,
      'PodScheduled True',
    ]);
  },
);

test('a status keeps the times of unchanged conditions, and what other components wrote', () => {
  const old = (type: string, status: 'True' | 'False') => ({
    type,
    status,
    lastTransitionTime: 'before',
    observedGeneration: 1,
  });
  const kept = { qosClass: 'BestEffort', reason: 'r', message: 'm', startTime: 'then', podIP: '10.0.0.9' } as const;
  const conditions = [
    old('Initialized', 'True'),
    old('Ready', 'True'),
    old('PodScheduled', 'True'),
    old('gate', 'False'),
    old('PodResizePending', 'True'),
  ];
  const status = statusOf(podOf('Always', ''), runtimeOf('', []), {
    previous: { ...kept, conditions, podIPs: [{ ip: '10.0.0.8' }] },
  });
  expect(status).toMatchObject({
    ...kept,
    podIPs: [{ ip: '10.0.0.9' }],
    hostIP: '10.0.0.1',
    hostIPs: [{ ip: '10.0.0.1' }],
    observedGeneration: 2,
  });
  expect(
    status.conditions?.map(
      (each) => `${each.type} ${each.status} ${each.lastTransitionTime} ${each.observedGeneration}`,
    ),
  ).toEqual([
    `PodReadyToStartContainers False ${timestampAt(9)} 2`,
    'Initialized True before 2',
    `Ready False ${timestampAt(9)} 2`,
    `ContainersReady False ${timestampAt(9)} 2`,
    'PodScheduled True before 2',
    'gate False before 1',
  ]);
});

test('the status of a container has its newest instance, the one before, its resources and its mounts', () => {
  const volumeMounts = [
    { name: 'v', mountPath: '/v' },
    { name: 'w', mountPath: '/w', readOnly: true },
  ];
  const resources = { requests: { cpu: '1' } };
  const pod = podOf('Always', '', { containers: [{ name: 'a', volumeMounts, resources }] });
  const containers = [
    instance('a:1', 0),
    { ...instance('a:2', 1), startedAtUs: 0, message: 'no' },
    instance('a:running', 2),
  ];
  const terminated = {
    containerID: 'containerd://a1',
    exitCode: 2,
    reason: 'Ended',
    message: 'no',
    startedAt: '1970-01-01T00:00:00Z',
    finishedAt: timestampAt(2),
  };
  expect(statusOf(pod, { sandboxes: [], containers }).containerStatuses).toStrictEqual([
    {
      ...{
        name: 'a',
        containerID: 'containerd://a2',
        image: 'i',
        imageID: 'r',
        ready: true,
        started: true,
        restartCount: 2,
      },
      ...{
        state: { running: { startedAt: timestampAt(1) } },
        lastState: { terminated },
        resources,
        allocatedResources: resources.requests,
      },
      volumeMounts: [volumeMounts[0], { ...volumeMounts[1], recursiveReadOnly: 'Disabled' }],
    },
  ]);
});

test('a patch of the status has only the changes, and deletes old addresses, fields and conditions', () => {
  const same = { type: 'Same', status: 'True' } as const;
  const from = {
    phase: 'Running',
    reason: 'r',
    podIPs: [{ ip: 'old' }],
    hostIPs: [{ ip: 'host' }],
    conditions: [
      same,
      { type: 'Ready', status: 'False', reason: 'No', lastProbeTime: null },
      { type: 'Gone', status: 'True' },
    ],
  } as const;
  const conditions = [
    { ...same, lastProbeTime: null },
    { type: 'Ready', status: 'True' },
    { type: 'New', status: 'True' },
  ] as const;
  expect(statusPatch('u', from, structuredClone(from))).toBeUndefined();
  expect(
    statusPatch('u', from, { phase: 'Running', podIPs: [{ ip: 'new' }], hostIPs: [{ ip: 'host' }], conditions }),
  ).toEqual({
    metadata: { uid: 'u' },
    status: {
      reason: null,
      podIPs: [{ ip: 'new' }, { $patch: 'delete', ip: 'old' }],
      '$setElementOrder/conditions': [{ type: 'Same' }, { type: 'Ready' }, { type: 'New' }],
      conditions: [{ type: 'Ready', status: 'True', reason: null }, conditions[2], { $patch: 'delete', type: 'Gone' }],
    },
  });
});

test('the cache ignores late news of earlier states, and a new list removes only what it knew before', () => {
  const cache = new PodCache();
  const states = (): string =>
    [...cache.get('p').sandboxes, ...cache.get('p').containers].map(({ id, state }) => `${id} ${state}`).join(', ');
  for (const state of ['ready', 'notready', 'ready']) cache.putSandbox(sandbox(0, state));
  for (const text of ['a:created', 'a:0', 'a:running', 'b:running']) cache.putContainer(instance(text));
  cache.replaceContainer(instance('a:running'));
  expect(states()).toBe('s0 notready, a0 exited, b0 running');
  const before = cache.snapshot();
  expect(cache.merge(before, cache.get('p').sandboxes, cache.get('p').containers)).toEqual([]);
  cache.putContainer(instance('c:running'));
  expect(cache.merge(before, [sandbox(0)], [instance('b:1')])).toEqual(['p']);
  expect(states()).toBe('s0 notready, b0 exited, c0 running');
  cache.merge(cache.snapshot(), [], []);
  expect([...cache.uids()]).toEqual([]);
});

test('the statuses of main containers are sorted by name, and those of init containers keep their order', () => {
  const containers = ['web', 'agent'].map((name) => ({ name, image: 'i' }));
  const status = statusOf(podOf('Always', 'two one', { containers }), runtimeOf(''));
  expect(status.containerStatuses?.map(({ name }) => name)).toEqual(['agent', 'web']);
  expect(status.initContainerStatuses?.map(({ name }) => name)).toEqual(['two', 'one']);
});

test('a container of a stopped pod no longer waits for its restart', () => {
  const pod = podOf('Always', '');
  const deleted = { ...pod, metadata: { ...pod.metadata, deletionTimestamp: '2026-06-01T12:00:00Z' } };
  const stopped = { terminal: true, waiting: new Map([['a', { reason: 'CrashLoopBackOff', message: '' }]]) };
  expect(statusOf(pod, runtimeOf('a:3 b:0'), stopped).containerStatuses?.[0]).toMatchObject({
    state: { terminated: { reason: 'ContainerStatusUnknown' } },
    lastState: { terminated: { exitCode: 3 } },
  });
  expect(statusOf(deleted, runtimeOf('a:3 b:0'), stopped).containerStatuses?.[0]?.state?.terminated?.exitCode).toBe(3);
});
