// The typical states of the Architecture tab. `do` has actions of live-lab.ts, which follow those of the earlier states
// of the story. The other fields are a `Wish` of show.ts.

export const shell = (text) => `shell~${encodeURIComponent(text)}`;

const actors = {
  you: 1,
  api: 'api',
  etcd: 'etcd',
  deployment: 'Deployment',
  replicaset: 'ReplicaSet',
  scheduler: 'scheduler',
  kubelet: 'kubelet',
  cloud: 'cloud',
  endpoints: 'EndpointSlice',
  proxy: 'proxy',
};
const phases = (...names) => shell(names.map((name) => `ssh control-plane kubeadm init phase ${name}`).join('; '));
const firstApp = ['file~first-app.yaml', 'skip~65000'];

const POD_RANGE = '--pod-network-cidr=10.244.0.0/16';
const FLANNEL = 'https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml';
const WEB = 'kubectl create deployment web --image=nginx --replicas=3; kubectl expose deployment web --port=80';
const JOIN = `for machine in control-plane node-1; do ssh $machine 'modprobe br_netfilter && sysctl -w net.ipv4.ip_forward=1'; done
ssh node-1 "$(ssh control-plane kubeadm token create --print-join-command)"`;

/** @type {{ cluster: string, states: ({ name: string, do?: string[] } & Record<string, unknown>)[] }[]} */
export const stories = [
  {
    cluster: 'workers=3',
    states: [
      { name: 'new' },
      { name: 'rest', do: firstApp },
      ...Object.entries(actors).map(([name, step]) => ({ name: `step-${name}`, step })),
      { name: 'sequence', step: 'ReplicaSet', sequence: true },
      { name: 'why', step: 'scheduler', open: true },
      { name: 'past', atUs: 33_000_000 },
      { name: 'component', select: 'kube-scheduler' },
      { name: 'etcd', select: 'etcd' },
      { name: 'keys', select: 'etcd', open: true },
      { name: 'node', select: 'nodes/node-1' },
      { name: 'application', tab: 'application' },
      { name: 'legend', tab: 'application', legend: true },
      { name: 'first-lesson', taught: ['you', 'kubectl', 'api', 'kubelet', 'pod'] },
      { name: 'refused', do: [shell('kubectl create deployment api --image=nginx --as=dev')], step: 'api' },
      { name: 'node-off', do: ['fault~switch-off@node-2', 'skip~12000'] },
      { name: 'text', text: true },
      { name: 'drill', drill: true },
      { name: 'node-notready', do: ['skip~45000'] },
      { name: 'node-evicted', do: ['skip~310000'] },
    ],
  },
  {
    cluster: 'workers=3',
    states: [
      { name: 'busy', do: ['deploy~9', 'own~cart', 'own~pay', 'own~front', 'service', 'typo', 'skip~30000'] },
      { name: 'application-problem', tab: 'application' },
      { name: 'stopped', do: ['fault~pause@kube-scheduler', 'skip~2000'] },
    ],
  },
  {
    cluster: 'preset=stacked&workers=8',
    states: [
      { name: 'ha', do: ['deploy~12', 'skip~80000'] },
      { name: 'ha-off', do: ['fault~switch-off@control-plane', 'skip~6000'] },
    ],
  },
  {
    cluster: 'workers=3',
    states: [
      {
        name: 'rollout',
        do: [
          shell(
            'for app in cart pay search mail admin; do kubectl create deployment $app --image=nginx --replicas=6; done',
          ),
          shell('kubectl create deployment web --image=nginx:1.27 --replicas=4'),
          'skip~30000',
          shell('kubectl set image deployment/web nginx=nginx:1.28'),
          'skip~30000',
        ],
        step: 8,
      },
    ],
  },
  {
    cluster: 'preset=bare',
    states: [
      { name: 'bare' },
      { name: 'build-api', do: [phases('certs all', 'kubeconfig all', 'etcd local', 'kubelet-start'), 'skip~30000'] },
      {
        name: 'build-controllers',
        do: [phases('control-plane apiserver', 'mark-control-plane'), shell(WEB), 'skip~30000'],
      },
      { name: 'build', do: [phases(`control-plane controller-manager ${POD_RANGE}`), 'skip~40000'] },
      { name: 'build-kubelet', do: [phases('control-plane scheduler'), 'skip~30000'] },
      { name: 'build-proxy', do: [phases('upload-config all', 'bootstrap-token'), shell(JOIN), 'skip~30000'] },
      { name: 'build-network', do: [phases(`addon kube-proxy ${POD_RANGE}`), 'skip~30000'] },
      { name: 'build-dns', do: [shell(`kubectl apply -f ${FLANNEL}`), 'skip~60000'] },
      { name: 'build-done', do: [phases('addon coredns'), 'skip~30000'] },
      {
        name: 'build-balancer',
        do: [shell('kubectl expose deployment web --name=shop --port=80 --type=LoadBalancer'), 'skip~30000'],
      },
    ],
  },
];

/** The cluster has finished its start, and is paused. */
export const hashOf = (cluster) => `state=lab&${cluster}&do=skip~30000,pause`;

/** Performs actions of live-lab.ts in the paused cluster, and pauses it again. */
export async function act(page, actions) {
  if (actions !== undefined) await page.evaluate((words) => globalThis.perform(['resume', ...words, 'pause']), actions);
}

/** Returns the number of steps of the replay. */
export async function reach(page, state) {
  await act(page, state.do);
  return page.evaluate((wish) => globalThis.show(wish), state);
}

export async function setLook(page, theme, size) {
  await page.setViewportSize(size);
  await page.evaluate((chosen) => globalThis.applyTheme(chosen, 1, false), theme);
  await page.waitForFunction(
    (width) => /** @type {HTMLElement} */ (document.querySelector('.panel'))?.offsetWidth === width,
    size.width,
  );
  await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))));
}
