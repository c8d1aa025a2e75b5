// Tests "who acts on it": in a whole cluster, each component that a row names must read that row's field.
import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { isMap } from '../../clients/kubectl/values.ts';
import { controllers } from '../../components/controllers/registry.ts';
import { roleOf } from '../../explain/view-model/roles.ts';
import { ScriptRunner } from '../../features/computer/script-runner.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { type FieldRead, recordFieldReads } from '../../testing/fixtures/field-reads.ts';
import type { Actor } from '../../pictures/field-actors.ts';
import type { Row } from './field-types.ts';
import { rowAt, rows } from './table.ts';
import { everyField } from '../../testing/fixtures/explained-text.ts';

const ADD_ONS = ['gateway-api/crds.yaml', 'gateway-api/controller.yaml', 'ingress-nginx.yaml'];

/** Some fields matter only during an update, a request, an eviction or a deletion. */
const SCRIPT = `
kubectl get boats
kubectl auth can-i get configmaps/settings --as jane
kubectl auth can-i get /metrics --as system:serviceaccount:shop:web
kubectl run client --image=busybox:1.37 --restart=Never -- sh -c 'nslookup pay; nslookup db; wget -T 1 db-0.db:5432'
curl -sk -m 2 -H 'Host: shop.example' "$(kubectl get ingress shop -o jsonpath='{.status.loadBalancer.ingress[0].ip}')/shop"
kubectl label configmap settings checked=yes
kubectl label secret login checked=yes
kubectl patch pvc data-db-0 -p '{"spec":{"resources":{"requests":{"storage":"2Gi"}}}}'
kubectl rollout restart deployment/web statefulset/db daemonset/agent && sleep 45
kubectl taint nodes --all dedicated=shop:NoExecute && kubectl delete pod -l app=web --wait=false && sleep 2
kubectl delete deployment web --wait=false && kubectl delete pvc archive --wait=false && sleep 40
`;

/** Where the simulation reads a field in another process than that of its component. */
function isReadFor(actor: Actor, { pattern }: Row, reader: string): boolean {
  if (actor === 'service-controller') return reader === 'cloud-controller-manager';
  // These two hand their objects to the node's kernel, which reads them for each connection.
  if (['network-agent', 'kube-proxy'].includes(actor) && /^node-\d$/.test(reader)) return true;
  // The runtime sends the request of a probe for the kubelet.
  return reader === (pattern.includes('httpHeaders') ? 'containerd' : actor);
}

/** These fields are converted, copied or indexed before their component sees them. So each case changes the field. */
const CHANGES: readonly { actor: Actor; pattern: string; script: string; results: Readonly<Record<string, string>> }[] =
  [
    {
      actor: 'kube-apiserver',
      pattern: 'stringData.*',
      script: `kubectl patch secret login -p '{"stringData":{"password":"VALUE"}}' -o jsonpath='{.data.password}'`,
      results: { one: 'b25l', two: 'dHdv' },
    },
    {
      actor: 'kube-apiserver',
      pattern: 'imagePullSecrets[].name',
      script: `kubectl patch serviceaccount default -p '{"imagePullSecrets":[{"name":"VALUE"}]}' >/dev/null
      kubectl run pull --image=nginx --dry-run=server -o jsonpath='{.spec.imagePullSecrets[0].name}'`,
      results: { one: 'one', two: 'two' },
    },
    {
      actor: 'kube-apiserver',
      pattern: 'spec.scope',
      script: `kubectl get crd boats.example.com -o yaml | sed 's/scope: .*/scope: VALUE/' >boats.yaml
      kubectl replace --force -f boats.yaml >/dev/null && sleep 1
      kubectl api-resources --api-group example.com --namespaced -o name`,
      results: { Cluster: '', Namespaced: 'boats.example.com' },
    },
    {
      actor: 'endpointslice-controller',
      pattern: 'metadata.labels.*',
      script: `kubectl label pod once app=VALUE --overwrite >/dev/null && sleep 2
      kubectl get endpointslices -l kubernetes.io/service-name=db -o yaml | grep -c 'name: once'`,
      results: { db: '1', other: '0' },
    },
    {
      actor: 'endpointslice-controller',
      pattern: 'spec.selector.*',
      script: `kubectl patch service db -p '{"spec":{"selector":{"app":"VALUE"}}}' >/dev/null && sleep 2
      kubectl get endpointslices -l kubernetes.io/service-name=db -o yaml | grep -c 'hostname: db-0'`,
      results: { nothing: '0', db: '1' },
    },
    {
      actor: 'horizontal-pod-autoscaler',
      pattern: 'spec.targetCPUUtilizationPercentage',
      script: `kubectl patch hpa.v1.autoscaling worker -p '{"spec":{"targetCPUUtilizationPercentage":VALUE}}' >/dev/null
      kubectl get hpa.v2.autoscaling worker -o jsonpath='{.spec.metrics[0].resource.target.averageUtilization}'`,
      results: { 30: '30', 60: '60' },
    },
  ];

const changed = new Map<string, string>();
const readers = new Map<Row, Set<string>>();

function note({ reader, object, path, value }: FieldRead): void {
  // To use the entries of a map such as a selector, a component must go through them all.
  const entry = isMap(value) ? rowAt(object, [...path, '*']) : undefined;
  // A Deployment passes its fields on to its ReplicaSets.
  const passedOn = object.kind === 'ReplicaSet' ? [object, { ...object, kind: 'Deployment' }] : [];
  const others = passedOn.flatMap((each) => [rowAt(each, path), rowAt(each, [...path, '*'])]);
  for (const row of [rowAt(object, path), entry, ...others])
    if (row !== undefined) readers.set(row, (readers.get(row) ?? new Set<string>()).add(reader.split('/')[0] ?? ''));
}

beforeAll(() => {
  const seen = new Set<string>();
  recordFieldReads((read) => {
    const key = `${read.reader} ${read.object.kind} ${read.path.join('.')}`;
    if (!seen.has(key)) note(read);
    seen.add(key);
  });
  const runner = new ScriptRunner(bootedCluster({ addons: true }));
  for (const file of ADD_ONS) {
    runner.writeFile('add-on.yaml', readFileSync(`walkthroughs/samples/${file}`, 'utf8'));
    expect(runner.run('kubectl apply --server-side -f add-on.yaml && sleep 1')).toMatchObject({ exitCode: 0 });
  }
  runner.writeFile('app.yaml', everyField());
  const start = 'kubectl apply -f app.yaml && kubectl config set-context --current --namespace shop && sleep 75';
  expect(runner.run(start)).toMatchObject({ exitCode: 0 });
  for (const { pattern, script, results } of CHANGES)
    for (const value of Object.keys(results))
      changed.set(`${pattern} ${value}`, runner.run(script.replace('VALUE', value)).output.trim());
  runner.run(SCRIPT);
});

afterAll(() => vi.restoreAllMocks());

test('each component of a row reads its field', () => {
  const unseen = rows.flatMap((row) =>
    row.actors
      .filter((actor) => !CHANGES.some((change) => change.actor === actor && change.pattern === row.pattern))
      .filter((actor) => ![...(readers.get(row) ?? [])].some((reader) => isReadFor(actor, row, reader)))
      .map(
        (actor) => `${actor} never reads ${row.kinds[0]} ${row.pattern}, only ${[...(readers.get(row) ?? [])].join()}`,
      ),
  );
  expect(unseen).toEqual([]);
});

test.each(CHANGES)('a change of $pattern changes what $actor does or is given', ({ pattern, results }) => {
  expect(Object.keys(results).map((value) => changed.get(`${pattern} ${value}`))).toEqual(Object.values(results));
});

test('a component that has nothing to do with a field is not seen to read it', () => {
  const readersOf = (end: string): readonly string[] =>
    rows.filter(({ pattern }) => pattern.endsWith(end)).flatMap((row) => [...(readers.get(row) ?? [])]);
  expect(readersOf('.mountPath')).toContain('kubelet');
  expect(readersOf('.mountPath')).not.toContain('deployment-controller');
  expect(readersOf('.targetPort')).not.toContain('kube-scheduler');
});

test('each component has the name that the Architecture picture knows', () => {
  const known = (actor: Actor): boolean =>
    roleOf(actor) !== undefined || controllers.some(({ name }) => name === actor);
  expect([...new Set(rows.flatMap(({ actors }) => actors))].filter((actor) => !known(actor))).toEqual([
    'ingress-controller',
  ]);
});
