// What the commands on each page of the manual assume, and which commands no test runs.
import type { ClusterOptions } from '../../index.ts';

export interface PageSetup {
  readonly options?: ClusterOptions;
  /** Text files that the commands name, each with the path from which it is copied. */
  readonly files?: Readonly<Record<string, string>>;
  /** Folders and other files, which only the real command gets. */
  readonly copies?: Readonly<Record<string, string>>;
  /** Folders that only the branch `main` has. With them, the commands run in a Git repository. */
  readonly committed?: Readonly<Record<string, string>>;
  /** What the internet answers, by URL. */
  readonly downloads?: Readonly<Record<string, string>>;
  /** Runs in the terminal before the first command. */
  readonly script?: string;
  /** Parts of commands, and what the test types in their place. */
  readonly instead?: Readonly<Record<string, string>>;
  /** The snapshot that the page saves on a node is also the computer's `backup.db`. */
  readonly savesBackup?: true;
}

export const NOT_RUN: readonly { readonly begins: string; readonly reason: string }[] = [
  { begins: 'npm ', reason: 'a script of this repository, which is a phase of the tests or needs other programs' },
  { begins: 'KUBELAB_', reason: 'the same, with a seed or a number of cases' },
  { begins: 'npx playwright', reason: 'runs the tests in a browser, or shows their trace' },
  { begins: 'node webview/dev/', reason: 'needs a browser, and only saves screenshots' },
  {
    begins: 'KUBEBUILDER_ASSETS=',
    reason: 'needs Go and an operator. The tests of `cli/envtest/` start the programs as envtest does',
  },
  {
    begins: 'code --install-extension',
    reason: 'needs VS Code. `npm run tool -- package --check` installs the extension',
  },
  { begins: 'helm template', reason: 'needs helm' },
  { begins: 'openssl req -x509', reason: 'needs a real OpenSSL, for a server on this computer' },
  { begins: 'etcdctl --endpoints', reason: 'needs a real etcdctl. The tests of `host/node/grpc/` use one' },
  {
    begins: 'kubectl apply -f - <<EOF',
    reason: 'needs the webhook of the page on this computer, like those of `loopback-call.slow.test.ts`',
  },
  {
    begins: 'kubectl patch application',
    reason: 'needs the chart of Argo CD. `npm run tool -- charts` syncs an application',
  },
  {
    begins: 'kubelab what-if',
    reason: 'needs a terminal or a served cluster, which `cli/what-if.slow.test.ts` has',
  },
];

const APP = 'lab-cluster/testing/testdata/plain-app.yaml';
const COMPOSE_PROJECT = 'lab-cluster/testing/manual/testdata/compose';
const PRODUCTION_APP = 'walkthroughs/samples/production-app.yaml';
const server = (name: string, type = 'LoadBalancer'): string =>
  `kubectl create deployment ${name} --image=nginx:1.27\nkubectl expose deployment ${name} --port=80 --type=${type}`;
/** Only a served cluster has ports on the computer. The first load balancer has this address. */
const OUTSIDE = { '127.0.0.1:8080': '198.51.100.1' };
const POD_ON_THE_WEB = {
  'https://k8s.io/examples/pods/simple-pod.yaml':
    'apiVersion: v1\nkind: Pod\nmetadata: { name: nginx }\nspec:\n  containers:\n  - name: web\n    image: nginx:1.14.2\n',
};

export const setups: Readonly<Record<string, PageSetup>> = {
  // With all scenarios, `kubelab test` starts threads, which need the built command.
  'README.md': {
    files: { 'shop/app.yaml': PRODUCTION_APP },
    copies: { site: COMPOSE_PROJECT },
    committed: { 'shop/app.yaml': PRODUCTION_APP },
    instead: {
      init: 'init site',
      'try .': 'try shop',
      'try --from': 'try shop --from',
      'test .': 'test shop --only rollout',
    },
  },
  // The terminal of this test cannot replace its cluster, so `minikube start` finds its own.
  'minikube-and-kind.md': {
    options: { local: { tool: 'minikube', name: 'minikube', runtime: 'docker', controlPlanes: [{}], workers: [] } },
  },
  'terminal.md': {
    files: { 'my-app.yaml': APP, 'pod.yaml': 'walkthroughs/samples/pod.yaml' },
    instead: { 'my-app.yaml': 'my-app.yaml && sleep 20', 'k get': 'kubectl get', '8080:80 &': '8080:80 >/dev/null &' },
  },
  'downloads.md': { downloads: POD_ON_THE_WEB },
  'versions.md': { files: { 'k8s/app.yaml': APP, 'pod.yaml': 'walkthroughs/samples/pod.yaml' } },
  'autoscaling.md': { options: { kubernetes: '1.37' } },
  'command.md': { files: { 'app.yaml': APP } },
  'check.md': { files: { 'app.yaml': APP, 'deploy/app.yaml': APP } },
  'compose.md': { copies: { '.': COMPOSE_PROJECT } },
  'kubeadm.md': { options: { preset: 'bare' } },
  'try.md': {
    copies: {
      k8s: 'lab-cluster/testing/manual/testdata/misspelt-secret',
      shop: 'lab-cluster/testing/manual/testdata/shop',
    },
    instead: { 'try .': 'try k8s' },
  },
  'changes.md': {
    copies: { shop: 'lab-cluster/testing/manual/testdata/change/new' },
    committed: { shop: 'lab-cluster/testing/manual/testdata/change/old' },
    instead: { 'try --from': 'try shop --from' },
  },
  'rehearsals.md': { files: { 'my-app.yaml': 'walkthroughs/samples/my-app.yaml' } },
  'verdicts.md': {
    script: `${server('web', 'ClusterIP --target-port=8111')}
kubectl create deployment gate --image=nginx:1.27
kubectl create deployment orders --image=hashicorp/http-echo:1.0 -- /http-echo -text=orders
kubectl expose deployment orders --port=80 --target-port=5678
sleep 60
kubectl set selector service orders app=gate
sleep 30`,
  },
  'certificates.md': { options: { preset: 'kubeadm' } },
  'homework.md': {
    copies: {
      'hand-ins': 'lab-cluster/testing/hand-in/testdata/hand-ins',
      own: 'lab-cluster/testing/hand-in/testdata/walkthroughs',
      'my-lesson': 'walkthroughs/lessons/02-first-pod',
    },
    files: { 'alice/solution.sh': 'lab-cluster/testing/manual/testdata/first-pod.sh' },
    instead: { 'grade hand-ins': 'grade hand-ins/drill.kubelab-hand-in --lessons own' },
  },
  'teachers.md': {
    copies: { 'my-lesson': 'walkthroughs/lessons/02-first-pod', 'my-course': 'walkthroughs/lessons/02-first-pod' },
  },
  'etcd.md': { options: { preset: 'kubeadm' }, savesBackup: true, instead: { '--etcd-port 2379': '--etcd-port 0' } },
  'faults.md': {
    files: { 'app.yaml': APP },
    script: 'kubectl apply -f app.yaml',
    instead: { 'kubelab fault report': 'sleep 340; kubelab fault report' },
  },
  'gateway.md': { script: server('shop', 'ClusterIP'), instead: { ...OUTSIDE, curl: 'curl --fail' } },
  'keys.md': { copies: { 'demo.kubelab': 'lab-cluster/migrations/testdata/format-1.kubelab' } },
  'network.md': {
    script:
      'kubectl run client --image=busybox -- sleep infinity\nkubectl run web-0 --image=hashicorp/http-echo -- -text=hello -listen=:8080',
  },
  'operators.md': { files: { 'deploy/app.yaml': APP }, script: 'kubectl create namespace argocd' },
  'own-machines.md': {
    options: { preset: 'stacked' },
    instead: {
      'kubelab control-plane add': 'kubelab machine control-plane-2 on; sleep 60; kubelab control-plane add; sleep 90',
    },
  },
  'sharing.md': { files: { 'shop.yaml': APP } },
  'open-app.md': { script: server('web') },
  'traffic.md': { script: server('web') },
};
