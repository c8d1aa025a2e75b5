// Tests the diagram of a running cluster: its pods, its problems over time, and its past. Each test has its own
// namespace.
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { builtInCatalog } from '../../api/catalog.ts';
import { previewOf } from '../../manifests/application/diagram/testing.ts';
import { manifest, service, workload } from '../../manifests/application/links/testing.ts';
import type { Diagram } from '../../pictures/diagram-types.ts';
import { looksIn } from '../../pictures/legend/looks.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { ClusterClient } from '../../testing/fixtures/cluster-client.ts';
import type { ClusterPicture } from '../../explain/view-model/picture-types.ts';
import { withoutCauses } from '../../explain/symptoms/picture.ts';
import { trafficAt } from './observe-traffic.ts';
import { createEarlyCallTest } from './requests/early-calls.ts';
import { RequestEnds } from './requests/request-ends.ts';
import { lossText } from '../../components/network/request-log.ts';

let lab: ClusterClient;
beforeAll(() => {
  lab = new ClusterClient(bootedCluster({ workers: 1 }));
});

function apply(namespace: string, ...manifests: readonly string[]): void {
  lab.post('/api/v1/namespaces', parse(manifest('Namespace', namespace)));
  for (const body of manifests.map((text) => parse(text) as { apiVersion: string; kind: string })) {
    const { apiVersion, kind } = body;
    const plural = builtInCatalog.kindOf(apiVersion, kind)?.plural;
    lab.post(`/${apiVersion === 'v1' ? 'api' : 'apis'}/${apiVersion}/namespaces/${namespace}/${plural}`, body);
  }
}

function diagramIn(namespace: string, timeUs?: number): Diagram {
  const { cluster } = lab;
  const all = cluster.diagrams.at(timeUs, cluster.diagrams.basisAt(timeUs, cluster.verdicts(timeUs)));
  const own = <Item extends { readonly key: string }>(items: readonly Item[]): Item[] =>
    items.filter(({ key }) => key.includes(`/${namespace}/`));
  return { ...all, cards: own(all.cards), lines: own(all.lines), problems: own(all.problems) };
}

function setImage(namespace: string, image: string): void {
  lab.patch(`/apis/apps/v1/namespaces/${namespace}/deployments/web`, {
    spec: { template: { spec: { containers: [{ name: 'main', image }] } } },
  });
}

test('a cluster has the keys and looks of its preview, and shows a stuck rollout until its repair and in the past', () => {
  const manifests = [service('web'), workload('web', 'image: "nginx:1.27"', { spec: 'replicas: 2' })];
  const preview = previewOf(manifests.join('\n---\n'), { namespace: 'shop' });
  lab.cluster.diagrams.looks.keep(looksIn(preview));
  apply('shop', ...manifests);
  expect(diagramIn('shop').problems).toEqual([]);
  lab.run(15);
  const running = diagramIn('shop');
  const keysOf = ({ cards, lines }: Diagram): unknown => [
    cards.map(({ key, look }) => [key, look]),
    lines.map(({ key }) => key),
  ];
  expect(keysOf(running)).toEqual(keysOf(preview));
  expect(running.lines[0]?.endpoints?.toSorted()).toEqual(
    running.cards[0]?.workload?.pods.map(({ key }) => key).sort(),
  );
  const { pods, loops } = lab.cluster.picture();
  expect([...pods, ...loops].flatMap(({ namespace, look }) => (namespace === 'shop' ? [look] : []))).toEqual(
    Array(3).fill({ colour: 1, symbol: 'W' }),
  );

  setImage('shop', 'nginx:nope');
  lab.run(15);
  const [stuck, stuckUs] = [diagramIn('shop'), lab.cluster.nowUs];
  expect(stuck.cards[0]?.workload).toMatchObject({
    count: '2/2',
    trouble: 'failing',
    pods: [{ state: 'failing', isOld: false }, ...Array(2).fill({ state: 'ready', isOld: true, note: 'old, 1.27' })],
  });
  expect(stuck.problems).toMatchObject([
    { card: 'deployments/shop/web', title: 'The image cannot be pulled.', wrong: { value: 'nginx:nope' } },
  ]);
  setImage('shop', 'nginx:1.27');
  lab.run(10);
  expect(diagramIn('shop').problems).toEqual([]);
  expect(diagramIn('shop', stuckUs)).toEqual(stuck);

  lab.delete('/apis/apps/v1/namespaces/shop/deployments/web');
  expect(diagramIn('shop').cards.map(({ key }) => key)).toEqual(['services/shop/web']);
});

test('the note of a misspelt image has the name that was meant', () => {
  apply('typo', workload('web', 'image: reddis'));
  lab.run(8);
  expect(diagramIn('typo').problems).toMatchObject([{ wrong: { value: 'reddis' }, near: { value: 'redis' } }]);
});

test('in a stuck rollout only the new pod is red, and the answer hides the Secret that it prints', () => {
  apply(
    'stuck',
    '{ apiVersion: v1, kind: Secret, metadata: { name: login }, stringData: { PASSWORD: open-sesame } }',
    workload('web', 'image: nginx'),
  );
  lab.run(10);
  const main = {
    name: 'main',
    image: 'nginx',
    readinessProbe: { tcpSocket: { port: 80 } },
    envFrom: [{ secretRef: { name: 'login' } }],
    command: ['sh', '-c', 'echo wrong $PASSWORD; exit 3'],
  };
  lab.patch('/apis/apps/v1/namespaces/stuck/deployments/web', { spec: { template: { spec: { containers: [main] } } } });
  lab.run(20);
  const why = lab.cluster.why('deployments/stuck/web');
  expect(why).toMatchObject({
    outcome: 'The rollout is stuck. The old pod still serves.',
    text: expect.stringContaining('wrong ***'),
  });
  expect(JSON.stringify([why, lab.cluster.verdicts()])).not.toContain('open-sesame');
  expect(
    diagramIn('stuck')
      .cards.flatMap((card) => card.workload?.pods ?? [])
      .map(({ state }) => state),
  ).toEqual(['failing', 'ready']);
});

test('a crash loop is one problem, also while the container runs', () => {
  apply(
    'crash',
    workload('web', 'image: "busybox:1.37", command: [sh, -c, "sleep 4; test -f /ready || exit 3; sleep 9999"]'),
  );
  lab.runUntil(() =>
    lab.cluster.picture().pods.some(({ namespace, restarts }) => namespace === 'crash' && restarts > 0),
  );
  const [states, problems] = [new Set<unknown>(), new Set<string>()];
  for (let second = 0; second < 20; second += 2) {
    const diagram = diagramIn('crash');
    states.add(`${diagram.cards[0]?.workload?.count} ${diagram.cards[0]?.workload?.pods[0]?.state}`);
    problems.add(diagram.problems.map(({ key, title, wrong }) => `${key} ${title} ${wrong?.value}`).join());
    lab.run(2);
  }
  expect(states).toEqual(new Set(['0/1 failing', '1/1 failing']));
  expect([...problems]).toEqual(['["deployments/crash/web","observed",[]] The container crashes. 3']);
});

test('a container that has ended once is not said to keep ending', () => {
  apply('once', workload('web', 'image: "busybox:1.37", command: [sleep, "8"]'));
  const titleAfter = (count: number): unknown => {
    lab.runUntil(() =>
      lab.cluster.picture().pods.some(({ namespace, restarts }) => namespace === 'once' && restarts === count),
    );
    lab.run(1);
    return diagramIn('once').problems.map(({ title }) => title);
  };
  expect([titleAfter(1), titleAfter(2)]).toEqual([['The container exited once.'], ['The container keeps exiting.']]);
});

test('a drill shows that pods wait and that a rollout lags, but not why', () => {
  apply(
    'drill',
    workload('web', 'image: nginx, resources: {requests: {cpu: "500"}}'),
    workload('held', 'image: nginx'),
  );
  lab.run(10);
  lab.patch('/apis/apps/v1/namespaces/drill/deployments/held', { spec: { paused: true } });
  lab.run(1);
  const { cluster } = lab;
  const reasons = ({ pods, loops }: ClusterPicture): string[] =>
    [...pods, ...loops]
      .flatMap(({ namespace, reason }) => (namespace === 'drill' && reason !== '' ? [reason.slice(0, 13)] : []))
      .sort();
  expect(reasons(cluster.picture())).toEqual(['0/1 nodes are', '1 Unschedulab', 'paused']);
  expect(reasons(withoutCauses(cluster.picture()))).toEqual(['1 Unschedulab']);
});

test('a broken link and a dropped call are problems when they have lasted', () => {
  apply(
    'links',
    service('web', '{port: 80}', 'selector: {app: wbe}'),
    workload('web', 'image: nginx, env: [{name: DB_ADDR, value: "db:80"}]'),
    service('db'),
    workload('db'),
    // It has the address of db only in a list of all peers, so it gets no cross.
    workload('peer', 'image: nginx, envFrom: [{configMapRef: {name: peers}}]'),
    service('peer'),
    manifest(
      'ConfigMap',
      'peers',
      'data: {PEER_ADDR: "peer:80", STORE_ADDR: "db:80", MAIL_ADDR: "mail.example.com:25"}',
    ),
    manifest('NetworkPolicy', 'deny', 'spec: {podSelector: {matchLabels: {app: db}}}'),
  );
  expect(diagramIn('links').problems).toEqual([]);
  lab.run(3);
  expect(diagramIn('links').problems.map(({ line, title }) => `${line} ${title}`)).toEqual([
    'services/links/web>deployments/links/web The selector matches no pod.',
    'deployments/links/web>services/links/db The policy drops this call.',
  ]);
});

test('a port that an unknown image does not declare gets its cross when a call fails, and loses it with the repair', () => {
  const server = workload('web', 'image: "example/web:1", ports: [{containerPort: 3000}]');
  apply('port', server, service('web', '{port: 80, targetPort: 8080}'));
  lab.run(10);
  expect(diagramIn('port').problems).toEqual([]);
  const caller = workload('caller', 'image: "busybox:1.37", command: [sh, -c, "wget -T 2 -O- web; sleep 9999"]');
  lab.post('/apis/apps/v1/namespaces/port/deployments', parse(caller));
  lab.run(10);
  expect(diagramIn('port').problems).toMatchObject([
    { line: 'services/port/web>deployments/port/web', wrong: { value: '8080' }, near: { value: '3000' } },
  ]);
  lab.patch('/api/v1/namespaces/port/services/web', { spec: { ports: [{ port: 80, targetPort: 3000 }] } });
  expect(diagramIn('port').problems.filter(({ wrong }) => wrong?.value === '8080')).toEqual([]);
});

test('the runs of a CronJob are the pods of its card', () => {
  const pod =
    'template: {spec: {restartPolicy: Never, containers: [{name: c, image: "busybox:1.37", command: ["true"]}]}}';
  apply(
    'cron',
    `{apiVersion: batch/v1, kind: CronJob, metadata: {name: report}, spec: {schedule: "* * * * *", jobTemplate: {spec: {${pod}}}}}`,
  );
  expect(diagramIn('cron').cards[0]?.workload?.count).toBe('no run yet');
  lab.runUntil(() => lab.cluster.picture().loops.some(({ namespace, actual }) => namespace === 'cron' && actual === 1));
  lab.run(2);
  expect(diagramIn('cron').cards).toMatchObject([
    { facts: ['* * * * *'], workload: { count: 'done', pods: [{ state: 'done' }] } },
  ]);
});

test('a load balancer that gets no address breaks the line from outside after half a minute', () => {
  apply(
    'closed',
    workload('web'),
    service('web', '{port: 80}', 'type: LoadBalancer, loadBalancerClass: example.com/none, selector: {app: web}'),
  );
  lab.run(20);
  expect(diagramIn('closed').problems).toEqual([]);
  lab.run(12);
  expect(diagramIn('closed').problems).toMatchObject([
    { line: 'outside>services/closed/web', title: 'The load balancer has no address.' },
  ]);
});

test('a drill does not say that a workload is paused or suspended', () => {
  apply(
    'held',
    workload('job', 'image: nginx', {
      kind: 'Job',
      spec: 'suspend: true, manualSelector: true',
      pod: 'restartPolicy: Never',
    }),
  );
  lab.post(
    '/apis/apps/v1/namespaces/held/deployments',
    parse(workload('web', 'image: nginx', { spec: 'paused: true, replicas: 0' })),
  );
  lab.run(2);
  const statuses = () => diagramIn('held').cards.map((card) => card.workload?.status);
  expect(statuses()).toEqual(['paused', 'suspended']);
  lab.cluster.faults.hidesCauses = true;
  onTestFinished(() => void (lab.cluster.faults.hidesCauses = false));
  expect(statuses()).toEqual(['', '']);
});

test('the note of a crash quotes the error in the log', () => {
  apply('log', workload('web', 'image: "busybox:1.37", command: [sh, -c, "cat /etc/app.conf; echo bye; exit 2"]'));
  lab.run(10);
  expect(diagramIn('log').problems).toMatchObject([
    { wrong: { label: 'Exit code', value: '2' }, log: "“cat: can't open '/etc/app.conf': No such file or directory”" },
  ]);
});

test('a crash counts with the problem that its failed call has met, and by itself otherwise', () => {
  const crashing = (name: string, script: string) =>
    workload(name, `image: "busybox:1.37", command: [sh, -c, "${script}; exit 1"]`);
  const callers = [crashing('app', 'wget -T 2 $DB_SERVICE_HOST'), crashing('other', 'echo invalid licence')];
  apply('selector', ...callers, workload('db', 'image: nginx'), service('db', '{port: 80}', 'selector: {app: bd}'));
  apply('target', ...callers, workload('db', 'image: "nginx:nope"'), service('db'));
  lab.run(15);
  const counted = (namespace: string) =>
    diagramIn(namespace).problems.map(({ object, effects = [] }) => [object, ...effects].join(' > '));
  expect([...counted('selector'), ...counted('target')]).toEqual([
    'services/selector/db > deployments/selector/app',
    'deployments/selector/other',
    'deployments/target/db > deployments/target/app',
    'deployments/target/other',
  ]);
});

test('calls before the first ready pod stop counting as failures once it is ready, but those of a later outage count', () => {
  const server =
    'image: "nginx:1.27", readinessProbe: {httpGet: {port: 80}, initialDelaySeconds: 10, periodSeconds: 1}';
  const client = 'image: busybox, command: [sh, -c, "while true; do wget -qO- -T 1 $WEB_SERVICE_HOST; sleep 2; done"]';
  apply(
    'early',
    service('web'),
    workload('web', server, { spec: 'strategy: {type: Recreate}' }),
    workload('client', client),
  );
  onTestFinished(() => lab.patch('/apis/apps/v1/namespaces/early/deployments/client', { spec: { replicas: 0 } }));
  const after = (seconds: number): readonly boolean[] => {
    lab.run(seconds);
    const counts = Object.values(trafficAt(lab.cluster.parts, diagramIn('early')));
    return [counts.some(({ failed }) => failed > 0), counts.some(({ early }) => early !== undefined)];
  };
  expect(after(9)).toEqual([true, false]);
  expect(after(15)).toEqual([false, true]);
  const { store, packets } = lab.cluster.parts;
  const isEarly = createEarlyCallTest(store, new RequestEnds(store, undefined), diagramIn('early'));
  const refused = packets.requests.newest(({ loss }) => lossText(loss).includes('early/web'));
  // The same refusal is a failure at a wrong port, while a pod is ready, or for the user's own request.
  const changes = [{}, { port: 81 }, { startUs: lab.cluster.nowUs }, { origin: 'user' as const }];
  expect(changes.map((change) => refused && isEarly({ ...refused, ...change }))).toEqual([true, false, false, false]);
  setImage('early', 'nginx:1.26');
  expect(after(25)).toEqual([true, true]);
  expect(
    diagramIn('early')
      .cards.flatMap(({ images, serviceType }) => images ?? serviceType ?? [])
      .sort(),
  ).toEqual(['ClusterIP', 'busybox', 'nginx:1.26']);
});

test('an early call stays a failure if its client never calls again', () => {
  const server =
    'image: "nginx:1.27", readinessProbe: {httpGet: {port: 80}, initialDelaySeconds: 10, periodSeconds: 1}';
  const client = 'image: busybox, command: [sh, -c, "sleep 2; wget -qO- -T 1 $WEB_SERVICE_HOST; sleep 600"]';
  apply('abandoned', service('web'), workload('web', server), workload('client', client));
  lab.run(24);
  const diagram = diagramIn('abandoned');
  expect(diagram.lines.some(({ endpoints }) => endpoints?.length)).toBe(true);
  expect(Object.values(trafficAt(lab.cluster.parts, diagram))).toContainEqual(
    expect.objectContaining({ total: 1, failed: 1 }),
  );
});
