// Tests which spans become steps, bars and arrows, and which steps matter, for small requests with one special case each.
import { expect, test } from 'vitest';
import type { SpanRow } from '../../lab-cluster/index.ts';
import { origin, span } from '../dev/rows.ts';
import { Story } from '../testing/outline.ts';
import { election, episodeOf, scalingTrace, throughWebhooks } from '../testing/pictures.ts';
import { buildTrace } from './build-trace.ts';
import { allSteps, mainSteps, shownStep } from './request-steps.ts';
import { followedPod, litPath } from './touched-places.ts';

/** One span a line: `ID CAUSE KIND COMPONENT VERB OBJECT FROM TO`, with `open` for no end, and then fields as `name=number`. */
function spansOf(text: string): readonly SpanRow[] {
  return text
    .trim()
    .split(/\s*\n\s*/)
    .map((line) => {
      const [id, cause, kind, component = '', verb = '', object = '', from, to, ...rest] = line.split(' ');
      const fields = Object.fromEntries(rest.map((field) => [field.split('=')[0], Number(field.split('=')[1])]));
      const part = { ...fields, ...(to === 'open' && { endUs: -1 }) };
      return span(
        Number(id),
        Number(cause),
        kind as SpanRow['kind'],
        component,
        verb,
        object === '-' ? '' : object,
        Number(from),
        Number(to),
        part,
      );
    });
}

const write = `1 0 input outside apply jobs/a/j 0 1
  2 1 request kubectl create jobs/a/j 0 10 code=201 revision=5
  3 2 serve kube-apiserver create jobs/a/j 2 8 code=201 revision=5
  4 3 commit etcd-0 put jobs/a/j 4 6 revision=5`;

const requests: Readonly<Record<string, string>> = {
  'a write that nothing reacts to': write,
  'a write that etcd replicates': `${write}\n5 4 replicate etcd-1 append - 4 5`,
  'a replicated write that is refused afterwards': `${write.replaceAll('code=201', 'code=400')}\n5 4 replicate etcd-1 append - 4 5`,
  'a replicated write that times out': `${write.replaceAll('code=201', 'code=500')} code=400\n5 4 replicate etcd-1 append - 4 5`,
  'a second rejected object of a file, and a rejected write of a controller': `${write}
    5 1 request kubectl create pods/a/p 11 15 code=400
    6 5 serve kube-apiserver create pods/a/p 12 14 code=400
    7 4 decide job-controller create jobs/a/j 16 20
    8 7 request job-controller create pods/a/q 17 19 code=403
    9 8 serve kube-apiserver create pods/a/q 18 19 code=403`,
  'events, background work and a reconcile without a change are no steps': `${write}
    5 4 watch job-controller added jobs/a/j 9 11
    6 5 reconcile job-controller reconcile jobs/a/j 11 12
    7 6 request job-controller create events/a/e 11 15
    8 7 serve kube-apiserver create events/a/e 12 14
    9 8 commit etcd-0 put events/a/e 12 13 revision=6
    10 6 reconcile job-controller reconcile jobs/a/j 16 17
    11 4 decide kube-scheduler schedule pods/a/p 9 11 background=1
    12 5 sync kubelet/n sync pods/a/p 12 13`,
  'an event does not take the step of the API server': `1 0 decide a-controller note jobs/a/j 0 5
    2 1 request a-controller create events 6 12
    3 2 serve kube-apiserver create events 7 11
    4 3 commit etcd-0 put events 8 9 revision=6
    5 4 decide b-controller read jobs/a/j 13 14
    6 0 request c-controller create events/a/e 15 16`,
  'requests during a step belong to it, and later ones are steps': `1 0 decide a-controller work jobs/a/j 0 5
    2 1 request a-controller get pods/a/p 1 2
    3 1 request a-controller delete pods/a/p 5 7 revision=3
    4 1 request a-controller list pods 6 8
    5 3 watch b-controller deleted pods/a/p 8 9
    6 5 request b-controller update pods/a/q 10 11
    7 6 request b-controller update secrets/a/s 10 12`,
  'steps and requests that have not ended': `1 0 decide a-controller work jobs/a/j 0 open
    2 1 request a-controller watch pods 3 open
    3 1 runtime containerd/n pull pods/a/p 4 open
    4 3 sync kube-proxy/n sync - 5 6
    5 3 sync kube-proxy/m sync - 6 open`,
  'a kubelet reacts to what you did on its machine': `1 0 input outside remove nodes/n 0 1
    2 1 request kubelet/n delete pods/a/p 2 6 revision=4
    3 1 life kubelet/n stop - 1 3`,
  'a write in two commits, whose first one starts the next step early': `${write}
    5 4 watch job-controller added jobs/a/j 7 8
    6 5 reconcile job-controller reconcile jobs/a/j 9 30
    7 6 request job-controller create pods/a/p 10 14
    8 7 serve kube-apiserver create pods/a/p 11 13
    9 8 commit etcd-0 put pods/a/p 11 12 revision=6
    10 6 request job-controller create pods/a/q 20 24
    11 10 serve kube-apiserver create pods/a/q 21 23
    12 11 commit etcd-0 put pods/a/q 21 22 revision=7
    13 9 decide kube-scheduler schedule pods/a/p 15 24
    14 8 decide a-controller look pods/a/p 25 26`,
  'kube-proxies share a step for each commit': `${write}
    5 4 watch kube-proxy/n added services/a/s 7 8
    6 4 watch kube-proxy/m added services/a/s 7 9
    7 5 sync kube-proxy/n sync - 10 15
    8 6 sync kube-proxy/m sync - 11 12
    9 2 serve kube-apiserver update services/a/s 16 18 revision=6
    10 9 watch kube-proxy/n modified services/a/s 19 20
    11 9 watch kube-proxy/m modified services/a/s 19 20
    12 10 sync kube-proxy/n sync - 21 22
    13 11 sync kube-proxy/m sync - 21 22
    14 2 serve kube-apiserver get services/a/s 23 24
    15 14 watch kube-proxy/n listed services 25 26
    16 14 watch kube-proxy/m listed services 25 26
    17 15 sync kube-proxy/n sync - 27 28
    18 16 sync kube-proxy/m sync - 29 30`,
  'a status update does not matter, and the chain ends with the pod': `1 0 request kubectl create pods/a/p 0 1
    2 1 reconcile a-controller reconcile jobs/a/j 2 5
    3 2 request a-controller update jobs/a/j/status 3 4
    4 3 sync kubelet/n sync pods/a/p 6 7
    5 4 runtime containerd/n start pods/a/p 7 8
    6 4 runtime containerd/n exit pods/a/p 8 9
    7 5 decide b-controller count jobs/a/j 10 11`,
  'a failed pull names the step of the kubelet': `1 0 sync kubelet/n sync pods/a/p 0 1
    2 1 runtime containerd/n pull pods/a/p 1 2 code=500
    3 1 runtime containerd/n stop pods/a/p 2 3`,
  'the chain ends where a component acts again': `1 0 decide a-controller one - 0 1
    2 1 decide b-controller two - 2 3
    3 2 decide a-controller three - 4 5
    4 3 decide c-controller four - 6 7
    5 1 decide d-controller five - 8 9`,
  'a packet through two nodes': `1 0 input outside send - 0 1
    2 1 packet Client send - 1 2
    3 2 packet shop/web-7d9f8c6b5-x2kqp answer - 2 3`,
  'a webhook has the packets of its call, and comes after its sender': `${write}
    5 3 webhook kube-apiserver call jobs/a/j 2 3
    6 5 packet Client send - 2 3
    7 3 webhook kube-apiserver call jobs/a/j 3 4
    8 3 webhook kube-apiserver call jobs/a/j 3 4 code=500`,
};

test('each special case of a request has its steps, bars and arrows', async () => {
  const story = new Story();
  const ms = (us: number) => (us < 0 ? 'open' : (us - origin) / 1000);
  const episodes = Object.entries(requests).map(([title, text]) => [title, episodeOf('', spansOf(text))] as const);
  for (const [title, episode] of [...episodes, ['an election', election] as const, ['two webhooks', throughWebhooks('a', 'b')] as const]) {
    const trace = buildTrace(episode);
    const steps = trace.steps.map(
      ({ number, parent, lane, places, trigger, action, atUs, endUs, revision, failed, isReplicated, ...parts }) => {
        const ids = [parts.spans, parts.requests, parts.deliveries].map((list) => list.map(({ id }) => id).join('+')).join('/');
        const notes = [
          revision > 0 && `revision ${revision}`,
          failed && 'failed',
          isReplicated && 'replicated',
          places.join() !== lane && `at [${places.join()}]`,
        ];
        return [
          `${number} after ${parent} by ${trigger}: ${lane} "${action}", spans ${ids}, shown at ${ms(atUs)}, ends ${ms(endUs)}`,
          ...notes,
        ]
          .filter(Boolean)
          .join(', ');
      },
    );
    const bars = trace.bars.map(
      (bar) =>
        `${bar.span}→${bar.step}${bar.numbered ? '#' : ''}${bar.failed ? '!' : ''}${bar.revision > 0 ? ` r${bar.revision}` : ''} to ${ms(bar.endUs)}`,
    );
    const arrows = trace.arrows.map(
      ({ fromLane, fromUs, toUs, watch, step }) => `${fromLane} ${ms(fromUs)} ${watch ? '⋯' : '→'} step ${step} ${ms(toUs)}`,
    );
    const main = mainSteps(trace).map((step) => {
      const how = `${step.request ? ' request' : ''}${step.watch ? ' watch' : ''}`;
      return `${step.steps.join('+')} "${`${step.verb} ${step.object}`.trim()}"${how} at ${ms(step.atUs)}`;
    });
    const lanes = trace.lanes.map(({ label, band }) => (band ? `(${label})` : label));
    const end = `${trace.open ? 'open' : 'ended'} at ${ms(trace.endUs)}`;
    story.add(title, [
      ...steps,
      `lanes: ${lanes.join(', ')}; ${end}`,
      `bars: ${bars.join(', ')}`,
      `arrows: ${arrows.join(', ')}`,
      `matter: ${main.join(', ')}`,
    ]);
  }
  await story.matches(import.meta.dirname, 'steps');
});

test('a step that does not matter belongs to the last one before it that does', () => {
  const steps = mainSteps(scalingTrace);
  expect([0, 1, 2, 4, 9, 12].map((number) => shownStep(steps, number)?.number)).toEqual([undefined, 1, 1, 2, 5, 5]);
});

test('an earlier step leaves its lines highlighted, and the current one shows only its own', () => {
  const steps = allSteps(scalingTrace);
  const kubelet = (current: number) => {
    const {
      request,
      watch,
      action,
      current: isCurrent,
    } = litPath(steps, current, (place) => place.replace('containerd', 'kubelet')).get('kubelet/node-2') ?? {};
    return [request, watch, action, isCurrent];
  };
  expect([7, 8, 9, 11].map(kubelet)).toEqual([
    [false, true, 'pod changed', true],
    [false, false, 'pod changed', true],
    [true, false, 'patch status', true],
    [true, true, 'patch status', false],
  ]);
});

test.each([
  ['pods/a/p', 'pods/a/p'],
  ['pods/a/p/log', 'pods/a/p'],
  ['pods/a', ''],
  ['jobs/a/j', ''],
])('a step about %s follows "%s"', (object, pod) => {
  expect(followedPod(buildTrace(episodeOf('', spansOf(`1 0 decide a look ${object} 0 1`))).steps[0])).toBe(pod);
});
