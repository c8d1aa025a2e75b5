// Holds each warning against a cluster: its manifest must fail there, and the twin must work. Only the states of
// objects and real requests count, and no verdict of the application model.
import { BASE_RELEASE, NEWEST_RELEASE } from '../api/shared/releases/release.ts';
import { beforeAll, expect, test } from 'vitest';
import type { Pod } from '../api/core/pod/types.ts';
import { valueAt } from '../api/shared/schema/field-path.ts';
import { loadDownloads } from '../components/network/downloads/load-downloads.ts';
import { ScriptRunner } from '../features/computer/script-runner.ts';
import { bootedCluster } from './fixtures/boot.ts';
import { ClusterClient } from './fixtures/cluster-client.ts';
import { readPairs, repairOf, yamlOf } from './fixtures/rule-pairs.ts';
import { sliceOf } from './slice.ts';

/** For the `test` of a pair. */
const FUNCTIONS = `
call() { kubectl -n default exec client -- curl -fsS -m 5 "$@"; }
ingress() { local path=$1; shift; call -H 'Host: shop.test' "$@" "ingress-nginx-controller.ingress-nginx$path"; }
traefik() { call -H 'Host: shop.test' "traefik.traefik$1"; }
gateway() { call -H 'Host: shop.test' "$(kubectl get gateway gateway -o jsonpath='{.status.addresses[0].value}')"; }
inside() { local pod=$1; shift; kubectl exec "$pod" -c main -- sh -c "$*"; }
can() { kubectl auth can-i --as system:serviceaccount:shop:robot "$@" || { echo denied; false; }; }
update() { kubectl rollout restart "deploy/$1" && kubectl rollout status "deploy/$1" --timeout=90s; }
prints() { local text; text=$(cat); echo "$text"; grep -q -- "$1" <<< "$text"; }
`;
const SETTLE_S = 45;

/** The usual installation of ingress-nginx has this webhook, and the sample does not. */
const ADDITIONS = [
  'Service ingress-nginx/admission selector: {app.kubernetes.io/name: ingress-nginx}, ports: [{port: 443, targetPort: 8443}]',
  'ValidatingWebhookConfiguration nginx webhooks: [{name: validate.nginx.test, sideEffects: None, admissionReviewVersions: [v1], ' +
    'rules: [{apiGroups: [networking.k8s.io], apiVersions: [v1], operations: [CREATE], resources: [ingresses]}], ' +
    'clientConfig: {service: {namespace: ingress-nginx, name: admission, path: /networking/v1/ingresses}}}]',
  'GatewayClass lab controllerName: kubelab.example/gateway-controller',
  'Pod client image: curlimages/curl, command: [sleep, infinity]',
];

let client: ClusterClient;
let runner: ScriptRunner;
let installed = BASE_RELEASE;

beforeAll(() => startCluster());

function startCluster(release = installed): void {
  installed = release;
  client = new ClusterClient(bootedCluster({ seed: 1, addons: true, kubernetes: release.version }));
  runner = new ScriptRunner(client.cluster);
  const downloads = loadDownloads();
  const traefik = downloads
    .ingressController('Traefik')
    .replace('is-default-class: "true"', 'is-default-class: "false"');
  runner.writeFile(
    'first.yaml',
    [downloads.ingressController('ingress-nginx'), traefik, downloads.gatewayKinds()].join('\n---\n'),
  );

  runner.writeFile('second.yaml', [downloads.gatewayController(), yamlOf(ADDITIONS)].join('\n---\n'));
  const setup = runner.run(`for file in first second; do kubectl apply --server-side -f $file.yaml; sleep 20; done
    kubectl config set-context --current --namespace shop`);
  expect(setup.stderr).toBe('');
}

const pairs = readPairs().filter(({ exception }) => exception === '');

test.each(pairs)('$title', ({ failing, working, test: script, shows, release }) => {
  if (release !== installed) startCluster(release);
  expect([failureOf(yamlOf(failing), script), failureOf(yamlOf(working), script)]).toEqual([
    expect.stringContaining(shows),
    undefined,
  ]);
});

const repairs = pairs.map((pair) => ({ ...pair, ...repairOf(pair) }));
const safeRepairs = [BASE_RELEASE, NEWEST_RELEASE].flatMap((release) =>
  repairs
    .filter((pair) => pair.harm === 'none' && release.tables.includes(pair.release.table))
    .map((pair) => ({ ...pair, release })),
);

test.each(sliceOf('safe repairs', safeRepairs, 7))(
  'the safe repair of $title works and loses nothing on $release.minor',
  (pair) => {
    expect(afterRepair(pair)).toEqual({ failure: undefined, lost: [] });
  },
);

test.each([
  ['data-outside-volume', 'deletes-data', '/var/lib/redis/kept'],
  ['stateful-set-service', 'downtime', 'StatefulSet'],
])('the repair of %s declares the harm %s, and does it', (name, harm, lost) => {
  const results = repairs
    .filter((pair) => pair.name === name)
    .map((pair) => ({ harm: pair.harm, ...afterRepair({ ...pair, release: installed }) }));
  expect(results).toEqual([{ harm, failure: undefined, lost: [expect.stringContaining(lost)] }]);
});

/**
 * Repairs the running application. `--force` deletes an object whose field cannot be changed, as its user would have
 * to.
 */
function afterRepair({ failing, repaired, test: script, release }: (typeof repairs)[number]) {
  if (release !== installed) startCluster(release);
  runner.writeFile('broken.yaml', yamlOf(failing));
  runner.run(`kubectl create namespace shop --save-config; sleep 1; kubectl apply -f broken.yaml; sleep ${SETTLE_S}`);
  const before = belongings('touch');
  runner.writeFile('app.yaml', repaired);
  runner.run(
    `kubectl delete jobs,pods --all --force; kubectl apply --force -f app.yaml; sleep 5
    kubectl delete pods --all --force; sleep 5; kubectl delete events --all`,
    300_000,
  );
  let after: readonly string[] = [];
  const failure = failureOf(repaired, script, () => {
    after = belongings('test -f');
  });
  runner.run('kubectl delete --wait=false -f broken.yaml');
  return { failure, lost: before.filter((each) => !after.includes(each)) };
}

/** The volumes, the workloads that serve, and a file in each mounted claim on which the command succeeds. */
function belongings(command: string): readonly string[] {
  const files = client
    .list<Pod>('/api/v1/namespaces/shop/pods')
    .flatMap(({ metadata, spec: { containers, volumes } }) =>
      containers.flatMap(({ name, volumeMounts = [] }) =>
        volumeMounts
          .filter((mount) => volumes?.some((volume) => volume.name === mount.name && volume.persistentVolumeClaim))
          .map(({ mountPath }) => `${mountPath}/kept`)
          .filter(
            (file) => runner.run(`kubectl exec ${metadata.name} -c ${name} -- ${command} ${file}`).exitCode === 0,
          ),
      ),
    );
  const objects = ['persistentvolumeclaims', 'deployments', 'statefulsets']
    .flatMap((plural) => client.cluster.parts.store.listAt(plural))
    .filter((each) => valueAt(each, ['status', 'phase']) === 'Bound' || valueAt(each, ['status', 'readyReplicas']));
  return [...files, ...objects.map(({ kind, metadata }) => `${kind} ${metadata.name} ${metadata.uid}`)];
}

/** What the cluster shows about the failure. Undefined if the manifests work. */
function failureOf(manifests: string, script: string, whenSettled?: () => void): string | undefined {
  runner.writeFile('app.yaml', manifests);
  const applied = runner.run(
    `kubectl create namespace shop --save-config; sleep 1; kubectl apply -f app.yaml >/dev/null && sleep ${SETTLE_S}`,
  );
  whenSettled?.();
  const isUp = applied.exitCode === 0 && areAllPodsWell();
  const tested = runner.run(`set -e -o pipefail\n${FUNCTIONS}\n${isUp ? script : 'false'}`, 300_000);
  const evidence = `kubectl get pods --no-headers; kubectl get events --field-selector type=Warning -o custom-columns=:.reason,:.message
    for pod in $(kubectl get pods -o name); do kubectl logs --all-containers --tail=4 $pod; kubectl logs -p --tail=4 $pod 2>/dev/null; done`;
  const failure = tested.exitCode === 0 ? undefined : applied.stderr + tested.output + runner.run(evidence).output;
  const cleanup = 'kubectl delete --wait=false -f app.yaml; kubectl delete pods --all --now --wait=false';
  const { exitCode } = runner.run(`${cleanup}; kubectl delete namespace shop other --ignore-not-found`, 120_000);
  // A drain leaves its node cordoned, and a pod whose hook hangs is never deleted.
  if (exitCode !== 0 || script.includes('drain')) startCluster();
  return failure;
}

/** Each workload has its pods. Those of Jobs have succeeded, and the others are ready and have never restarted. */
function areAllPodsWell(): boolean {
  const list = (group: string, plural: string) => client.list(`/apis/${group}/v1/namespaces/shop/${plural}`);
  const isWell = ({ status }: Pod): boolean =>
    status?.phase === 'Succeeded' ||
    status?.containerStatuses?.every(({ ready, restartCount }) => ready && restartCount === 0) === true;
  return (
    client.list<Pod>('/api/v1/namespaces/shop/pods').every(isWell) &&
    list('batch', 'jobs').every(
      (job) => job.metadata.ownerReferences !== undefined || valueAt(job, ['status', 'succeeded']) === 1,
    ) &&
    [...list('apps', 'deployments'), ...list('apps', 'statefulsets')].every(
      (each) => valueAt(each, ['status', 'readyReplicas']) === valueAt(each, ['spec', 'replicas']),
    )
  );
}
