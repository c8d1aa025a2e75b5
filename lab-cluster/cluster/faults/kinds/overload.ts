// Fills priority levels of the API server with requests. API Priority and Fairness protects the other levels.
// Simplified: the flood itself is not simulated, and it hits all flows of a level alike. Real queues also keep the
// flows of one level apart.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { MAX_RETRIES } from '../../../api/shared/requests/throttling.ts';
import { classify } from '../../../components/apiserver/flow-control.ts';
import { listed } from '../../../base/text/phrases.ts';
import { hinder } from '../certificates.ts';
import { defineFault, type Prediction, type World } from '../fault.ts';
import { duration, millisOf, percentage, shareOf } from '../parameters.ts';
import { levelFull } from '../../../components/apiserver/decisions.ts';

/** The levels of leader election and heartbeats have seats of their own, which other requests cannot take. */
const PROTECTED = ['leader-election', 'node-high'];
const ORDINARY = 'ordinary';
const MESSAGE = 'Too many requests, please try again later.';

export const overload = defineFault({
  name: 'overload',
  title: 'Overload the API server',
  summary: 'Makes the API server queue requests, and reject some with 429.',
  target: 'service',
  targets: () => ['kube-apiserver'],
  parameters: [
    {
      name: 'level',
      summary: `the priority level to overload; ${ORDINARY} is all but ${listed(PROTECTED)}`,
      default: ORDINARY,
      choices: (world) => [ORDINARY, ...limitedLevels(world)],
    },
    percentage('reject', 'of the requests get 429', 100, ['80%', '50%', '100%']),
    duration('delay', 'how long the others wait in a queue', ['50ms', '15s'], ['500ms', '2s']),
  ],
  plan(world, _, { level = ORDINARY, reject, delay }) {
    const share = shareOf(reject);
    const waitUs = millisOf(delay) * 1000;
    const isFull = (name: string): boolean => (level === ORDINARY ? !PROTECTED.includes(name) : name === level);
    return {
      title: `the API server is overloaded${level === ORDINARY ? '' : ` at the level ${level}`}`,
      badge: 'overloaded',
      repair: 'End the overload',
      action: ['overload', 'kube-apiserver'],
      processes: world.kernel.processes().flatMap(({ name }) => (name.startsWith('kube-apiserver') ? [name] : [])),
      variant: level,
      forecast: () => forecast(limitedLevels(world).filter(isFull), share, delay ?? ''),
      begin: () =>
        hinder(world, ({ access, server }) => {
          const schema = classify(world.store.listAt('flowschemas'), access);
          const name = schema?.spec.priorityLevelConfiguration?.name ?? '';
          if (!isFull(name) || !limitedLevels(world).includes(name)) return undefined;
          const problem = levelFull({ level: name, flowSchema: schema?.metadata.name });
          if (server.rng.unit() >= share) return { problem, waitUs };
          const body = {
            apiVersion: 'v1',
            kind: 'Status',
            metadata: {},
            status: 'Failure',
            reason: 'TooManyRequests',
            message: MESSAGE,
            code: 429,
          } as const;
          const raw = { contentType: 'text/plain; charset=utf-8', text: `${MESSAGE}\n` };
          const headers = { 'retry-after': '1', 'x-kubernetes-pf-flowschema-uid': schema?.metadata.uid ?? '' };
          return { problem, response: { code: 429, body, raw, headers } };
        }),
    };
  },
});

function limitedLevels({ store }: World): readonly string[] {
  const levels = store.listAt<KubeObject & { readonly spec: { readonly type?: string } }>(
    'prioritylevelconfigurations',
  );
  return levels.filter(({ spec }) => spec.type === 'Limited').map(({ metadata }) => metadata.name);
}

function forecast(full: readonly string[], share: number, delay: string): readonly Prediction[] {
  const percent = (part: number): string => (part < 0.005 ? 'almost none' : `${Math.round(part * 100)}%`);
  const others = share < 1 ? ` The others wait ${delay}.` : '';
  const hit = (level: string, text: string, spared: string, concerns: Prediction['concerns'] = []): Prediction =>
    full.includes(level) ? { text, concerns } : { text: spared };
  return [
    {
      text: `At the priority levels ${listed(full, 8)}, ${percent(share)} of the requests get 429 with "Retry-After: 1".${others}`,
    },
    {
      text: `Clients try ${MAX_RETRIES} more times, so ${percent(share ** (MAX_RETRIES + 1))} of their calls fail in the end.`,
    },
    hit(
      'global-default',
      'Your kubectl is affected: kubernetes-admin is at global-default. Only system:masters is exempt.',
      'Your kubectl is not affected.',
    ),
    hit(
      'workload-high',
      'Controllers and the scheduler are affected, so rollouts are slow.',
      'Controllers and the scheduler are not affected.',
      ['controllers', 'scheduling'],
    ),
    hit(
      'leader-election',
      'Leaders may lose their Leases.',
      'Leader election has its own level, so the leaders keep their Leases.',
    ),
    hit(
      'node-high',
      'Heartbeats are affected, so nodes may become NotReady.',
      'Heartbeats have their own level, so the nodes stay Ready.',
      ['all'],
    ),
  ];
}
