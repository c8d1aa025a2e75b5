// A property of random applications with an entrance, a database and traffic: a reload changes no answer, count or
// verdict.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { Pod } from '../../api/core/pod/types.ts';
import { createRng } from '../../base/sim/rng.ts';
import type { Rng } from '../../base/sim/sim.ts';
import { ScriptRunner } from '../../features/computer/script-runner.ts';
import type { Cluster } from '../../index.ts';
import { flowIngress, flowManifest, flowService, flowWorkload } from '../../manifests/project/needs/testing.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { finishReload, resumed } from '../../testing/fixtures/reload.ts';
import { TrafficLab } from '../../testing/fixtures/traffic-lab.ts';
import { sampleSeeds, sliceOf } from '../../testing/slice.ts';

const APPLICATIONS = 120;
const BACK_WITHIN_US = 15_000_000;

const sample = (file: string): string => readFileSync(`walkthroughs/samples/${file}`, 'utf8');
const gatewayManifest = (kind: string, spec: string): string =>
  `apiVersion: gateway.networking.k8s.io/v1\nkind: ${kind}\nmetadata: { name: shop }\nspec: { ${spec} }`;

interface Entrance {
  readonly installs: readonly string[];
  readonly objects: readonly string[];
  readonly target: string;
  /** The arguments with which `kubectl get` prints its address. */
  readonly address: string;
}

const ingressOf = (file: string, name: string): Entrance => ({
  installs: [file],
  objects: [flowIngress('shop', 'front', `ingressClassName: ${name}`)],
  target: 'ingresses/default/shop',
  address: "ingress shop -o jsonpath='{.status.loadBalancer.ingress[0].ip}'",
});

const ENTRANCES: Readonly<Record<string, Entrance>> = {
  Traefik: ingressOf('traefik.yaml', 'traefik'),
  'ingress-nginx': ingressOf('ingress-nginx.yaml', 'nginx'),
  Gateway: {
    installs: ['gateway-api/crds.yaml', 'gateway-api/controller.yaml'],
    objects: [
      gatewayManifest('Gateway', 'gatewayClassName: CLASS, listeners: [{ name: http, port: 80, protocol: HTTP }]'),
      gatewayManifest(
        'HTTPRoute',
        'parentRefs: [{ name: shop }], rules: [{ backendRefs: [{ name: front, port: 80 }] }]',
      ),
    ],
    target: 'httproutes.gateway.networking.k8s.io/default/shop',
    address: "gateway shop -o jsonpath='{.status.addresses[0].value}'",
  },
};

interface Database {
  readonly image: string;
  readonly port: number;
  readonly folder: string;
  readonly env: string;
  /** These two commands run in the same image. */
  readonly write: string;
  readonly read: string;
}

const DATABASES: Readonly<Record<string, Database>> = {
  PostgreSQL: {
    image: 'postgres:16',
    port: 5432,
    folder: '/var/lib/postgresql',
    env: '{ name: POSTGRES_PASSWORD, value: first123 }, { name: PGPASSWORD, value: first123 }, { name: PGDATA, value: /var/lib/postgresql/own }',
    write: `psql -h db -U postgres -c "create table menu (item text); insert into menu values ('green tea')"`,
    read: "psql -h db -U postgres -tAc 'select item from menu'",
  },
  MySQL: {
    image: 'mysql:8.0',
    port: 3306,
    folder: '/var/lib/mysql',
    env: '{ name: MYSQL_ROOT_PASSWORD, value: first123 }, { name: MYSQL_DATABASE, value: shop }',
    write: `mysql -h db -pfirst123 shop -e "create table menu (item text); insert into menu values ('green tea')"`,
    read: "mysql -h db -pfirst123 shop -Ne 'select item from menu'",
  },
  Redis: {
    image: 'redis:7',
    port: 6379,
    folder: '/data',
    env: '',
    write: "redis-cli -h db set menu 'green tea' && redis-cli -h db save",
    read: 'redis-cli -h db get menu',
  },
};

function databaseObjects({ image, port, folder, env }: Database, probe: string): readonly string[] {
  return [
    flowManifest(
      'PersistentVolumeClaim',
      'db',
      'spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }',
    ),
    flowWorkload('db', {
      image,
      container: `env: [${env}], volumeMounts: [{ name: data, mountPath: ${folder}, subPath: db }], ${probe}`,
      pod: 'volumes: [{ name: data, persistentVolumeClaim: { claimName: db } }]',
    }),
    flowService('db', 'db', `ports: [{ port: ${port} }]`),
  ];
}

/**
 * The page of `app` is a row of the database, which an init container reads. `front` looks `app` up when it starts.
 * Both exit if that fails.
 */
function tierObjects({ image, env, read }: Database, replicas: number, probe: string): readonly string[] {
  const page = 'volumeMounts: [{ name: page, mountPath: /usr/share/nginx/html }]';
  const command = JSON.stringify(['sh', '-c', `${read} >/usr/share/nginx/html/index.html`]);
  const reader = `{ name: read, image: "${image}", env: [${env}], command: ${command}, ${page} }`;
  return [
    flowWorkload('app', {
      spec: `replicas: ${replicas},`,
      container: `${page}, ${probe}`,
      pod: `initContainers: [${reader}], volumes: [{ name: page, emptyDir: {} }]`,
    }),
    flowService('app'),
    flowManifest(
      'ConfigMap',
      'front',
      'data: { default.conf: "server { listen 80; location / { proxy_pass http://app; } }" }',
    ),
    flowWorkload('front', {
      container: `volumeMounts: [{ name: settings, mountPath: /etc/nginx/conf.d }], ${probe}`,
      pod: 'volumes: [{ name: settings, configMap: { name: front } }]',
    }),
    flowService('front'),
  ];
}

function randomProbe(rng: Rng, port: number): string {
  const timing = `initialDelaySeconds: ${rng.below(25)}, periodSeconds: ${1 + rng.below(15)}`;
  return [
    '',
    `readinessProbe: { tcpSocket: { port: ${port} }, ${timing} }`,
    `startupProbe: { tcpSocket: { port: ${port} }, failureThreshold: 60, ${timing} }`,
  ][rng.below(3)] as string;
}

function restartCounts(cluster: Cluster): Readonly<Record<string, number>> {
  return Object.fromEntries(
    cluster.parts.store
      .listAt<Pod>('pods')
      .flatMap(({ metadata, status: { initContainerStatuses = [], containerStatuses = [] } }) =>
        [...initContainerStatuses, ...containerStatuses].map(({ name, restartCount }) => [
          `${metadata.name}/${name}`,
          restartCount,
        ]),
      ),
  );
}

test.each(sliceOf('reloads', sampleSeeds('reloads', APPLICATIONS), 20))(
  'application %i answers as before, 15 s after a reload',
  (seed) => {
    const rng = createRng(0, createRng(seed, 'reload').uuid());
    const pick = <T>(choices: Readonly<Record<string, T>>): [string, T] =>
      Object.entries(choices)[rng.below(3)] as [string, T];
    const [[entranceName, entrance], [databaseName, database]] = [pick(ENTRANCES), pick(DATABASES)];
    const options = { seed, addons: true, workers: 1 + rng.below(3) };
    const before = bootedCluster(options);
    const shell = new ScriptRunner(before);
    const run = (script: string): string => {
      const { exitCode, stdout, output } = shell.run(script);
      expect(exitCode, `${script}\n${output}`).toBe(0);
      return stdout;
    };
    const apply = (objects: readonly string[], then: string): void => {
      shell.writeFile('objects.yaml', objects.join('\n---\n'));
      run(`kubectl apply --server-side -f objects.yaml && ${then}`);
    };
    for (const file of entrance.installs) apply([sample(file)], 'sleep 2');
    apply(databaseObjects(database, randomProbe(rng, database.port)), 'sleep 75');
    run(`kubectl exec deploy/db -- sh -c ${JSON.stringify(database.write)}`);
    const gatewayClass =
      entranceName === 'Gateway' ? run("kubectl get gatewayclass -o jsonpath='{.items[0].metadata.name}'") : '';
    const routes = entrance.objects.map((text) => text.replace('CLASS', gatewayClass));
    apply([...tierObjects(database, 1 + rng.below(2), randomProbe(rng, 80)), ...routes], 'sleep 50');
    if (rng.below(2) === 0) run('kubectl exec deploy/front -- nginx -s stop && sleep 130');
    const traffic = new TrafficLab(before).order({
      action: 'start',
      target: entrance.target,
      perSecond: 1 + rng.below(3),
    });
    expect(traffic).toMatchObject({ isRejected: false });
    before.runUntil(before.nowUs + rng.below(10_000_000));
    const request = `curl -sS -m 1 -H 'Host: shop.example.com' ${run(`kubectl get ${entrance.address}`)}`;
    expect(run(request)).toBe('green tea\n');
    const [counts, savedUs] = [restartCounts(before), before.nowUs];
    expect(before.problemReport()?.problems).toEqual([]);

    const after = finishReload(resumed(before, options, before.save(undefined, 'all')), {
      limitUs: BACK_WITHIN_US - 1_000_000,
    });
    after.runUntil(savedUs + BACK_WITHIN_US - 1_000_000);
    const title = `${entranceName} and ${databaseName}`;
    expect(new ScriptRunner(after).run(request).output, title).toBe('green tea\n');
    expect(after.problemReport()?.problems, title).toEqual([]);
    after.runUntil(savedUs + 4 * BACK_WITHIN_US);
    expect(restartCounts(after), title).toEqual(counts);
    expect(after.problemReport()?.problems, title).toEqual([]);
  },
);
