// Tests what the API server asks the kubelet for a log, and how it passes the answer on.
import { expect, test } from 'vitest';
import { CONTEXT, kubeletLab, outcomeOf, PODS } from '../../../testing/fixtures/kubelet-lab.ts';

const LOG = `${PODS}/web/log`;

test('passes the options on, down to their lowest values', () => {
  const lab = kubeletLab();
  lab.startKubelet({ code: 200, text: 'line\n' });
  expect(lab.get(LOG).raw).toEqual({ contentType: 'text/plain', text: 'line\n' });
  lab.get(LOG, {
    container: 'app',
    previous: 'true',
    timestamps: 'true',
    tailLines: '0',
    limitBytes: '1',
    sinceSeconds: '1',
  });
  lab.get(LOG, { sinceTime: lab.server.sim.clock.calendar.timestamp(5_000_000) });
  const plain = { follow: false, previous: false, timestamps: false };
  const queries = [
    plain,
    { follow: false, previous: true, timestamps: true, tailLines: 0, limitBytes: 1, sinceSeconds: 1 },
    { ...plain, sinceUs: 5_000_000 },
  ];
  expect(lab.exchanges.map(({ request }) => request)).toStrictEqual(
    queries.map((query) => ({ path: 'containerLogs', namespace: 'default', pod: 'web', container: 'app', query })),
  );
});

test('reports why there is no log', () => {
  const lab = kubeletLab();
  const answers = [
    lab.get(`${PODS}/pending/log`),
    lab.get(LOG, { sinceTime: 'x' }),
    lab.get(LOG, { sinceTime: '2025-01-01T00:00:00Z', sinceSeconds: '1' }),
    lab.get(LOG),
  ];
  lab.startKubelet({ code: 400, text: 'container "app" in pod "web" is waiting to start' });
  expect([...answers, lab.get(LOG)].map(outcomeOf)).toEqual([
    '204',
    '400 parsing time "x" as "2006-01-02T15:04:05Z07:00": cannot parse "x" as "2006"',
    '422 PodLogOptions "web" is invalid: []: Forbidden: at most one of `sinceTime` or `sinceSeconds` may be specified',
    '500 Get "https://192.0.2.11:10250/containerLogs/default/web/app": dial tcp 192.0.2.11:10250: connect: connection refused',
    '400 container "app" in pod "web" is waiting to start',
  ]);
  expect(lab.get(LOG, { tailLines: 'x' }).code).toBe(400);
});

test('follows a log until the kubelet or the client ends it', () => {
  const lab = kubeletLab();
  lab.startKubelet({ code: 200, text: 'old\n' });
  const [staying, leaving] = [0, 1].map(() => lab.open({ path: LOG, query: { follow: 'true' }, canStream: true }));
  lab.exchanges[0]?.send({ text: 'new\n' }, CONTEXT);
  lab.exchanges[0]?.end(CONTEXT);
  leaving?.stream?.cancel();
  lab.run(100);
  expect([staying?.received, lab.exchanges[1]?.open]).toEqual([
    [{ text: 'old\n' }, { text: 'new\n' }, 'closed'],
    false,
  ]);
});
