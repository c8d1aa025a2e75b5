// Tests that a reload changes nothing that the user can see: random actions, a reload, and a comparison.
// KUBELAB_RELOADS=20 tries that many seeds.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { createRng } from '../../lab-cluster/base/sim/rng.ts';
import type { Rng } from '../../lab-cluster/base/sim/sim.ts';
import { sampleSeeds } from '../../lab-cluster/testing/slice.ts';
import { deploymentText, serviceText, together } from '../test/manifests.ts';
import { withUser } from '../test/stand-in/scenario.ts';
import type { User } from '../test/stand-in/user.ts';
import { stateInPage } from '../test/stand-in/cluster-page.ts';

const SEEDS = Number(process.env['KUBELAB_RELOADS'] ?? 2);
const ACTIONS_PER_SEED = 14;
const NAMES = ['web', 'shop', 'api'];
const files = {
  ...Object.fromEntries(
    NAMES.map((name) => [
      `${name}.yaml`,
      together(deploymentText(name, 1), serviceText(name, 'LoadBalancer', undefined, name)),
    ]),
  ),
  Dockerfile: 'FROM nginx:1.27\nRUN echo hello > /hello\n',
  'metallb.yaml': readFileSync(
    new URL('../../walkthroughs/samples/own-machines/metallb.yaml', import.meta.url),
    'utf8',
  ),
};

/** `NAME` stands for one of the applications. */
const LINES = [
  'kubectl scale deployment NAME --replicas=2',
  'kubectl delete pods -l app=NAME --wait=false',
  'kubectl delete service NAME --wait=false',
  'kubectl set image deployment/NAME web=nginx:1.26',
  'kubectl exec deployment/NAME -- nginx -s stop',
  'kubectl create job NAME-once --image=busybox:1.36 -- true',
  'kubectl create service nodeport NAME-port --tcp=80',
  'kubectl cordon node-1',
  'kubectl config set-context NAME --namespace=NAME',
  'helm repo add NAME https://charts.lab.example',
  'docker build -q -t NAME:1 .',
  'mkdir -p ~/notes; echo größe > ~/notes/NAME; chmod 600 ~/notes/NAME; ln -s NAME ~/notes/last',
  'rm -r ~/notes',
  'echo 198.51.100.1 NAME.example >> /etc/hosts',
  'ssh node-2 "echo NAME > /root/note"',
  'kubelab fault apply kill kube-scheduler',
  'kubelab traffic start service/NAME --rate 1',
  'kubelab fault repair all',
];

const QUESTIONS = [
  'kubectl get nodes,deployments,replicasets,jobs,pods,services -A -o wide',
  'kubectl config view',
  'helm repo list',
  'docker images -q',
  'ls -l ~/notes; cat ~/notes/* /etc/hosts',
  'ssh node-2 cat /root/note',
];

async function act(user: User, rng: Rng): Promise<void> {
  const name = NAMES[rng.below(NAMES.length)] ?? '';
  const actions = [
    ...LINES.map((line) => () => user.types(line.replaceAll('NAME', name))),
    () => user.runs('applyFile', user.uri(`${name}.yaml`)),
    () => user.call('speed', { speed: 2 + rng.below(3) }),
  ];
  await actions[rng.below(actions.length)]?.();
  await user.call('skip', { ms: 8000 });
}

/**
 * Ages and the clock go on, even in a pause. The column RESTARTS keeps its count, but not the age of the last restart.
 */
function withoutTimes(lines: readonly string[]): readonly string[] {
  return lines.map((line) =>
    line.replace(/\(\w+ ago\)|(?<= )(?:\d+[hms])+(?= |$)|\d\d:\d\d:[\d.]+/g, '').replace(/ +/g, ' '),
  );
}

async function ask(user: User): Promise<readonly string[]> {
  const { terminal } = user;
  const from = terminal.raw.length;
  await user.types(`{ ${QUESTIONS.join('; ')}; } 2>&1`);
  await user.waits(2);
  return withoutTimes(terminal.raw.slice(from).split('\r\n'));
}

async function look(user: User): Promise<object> {
  await user.opens('web.yaml');
  const { window, editor } = user;
  await user.runs('openClusterView');
  await user.showsTree('explorer');
  await user.waits(2);
  const tree = user.tree('explorer');
  for (let rows = tree.row().children ?? []; rows.length > 0; rows = rows.flatMap(({ children }) => children ?? [])) {
    const closed = rows.filter(
      ({ item }) => item.collapsibleState !== 0 && !/Events|^kube-/.test(item.label as string),
    );
    await user.does('unfolds the tree', () => Promise.all(closed.map(async (row) => tree.setOpen(row, true))));
  }
  await user.waits(1);
  const { diagram, traffic } = await user.call('application', {});
  return {
    statusBar: withoutTimes(window.dialogs.statusBar),
    // The new start adds events, and only pods keep their restart counts.
    tree: withoutTimes(tree.lines(tree.row())).map((line) =>
      /Events|component\./.test(line) ? line.replace(/ · .*(?= \{)/, '') : line,
    ),
    lenses: window.languages.lenses.get(editor.document)?.map(({ command }) => command?.title),
    sources: stateInPage(user).sources,
    picture: diagram,
    failingLines: Object.keys(traffic)
      .filter((line) => traffic[line]?.failed !== 0)
      .sort(),
    faults: (await user.call('activeFaults', null)).map(({ title }) => title),
    terminals: window.terminals.open.length,
  };
}

test.each(sampleSeeds('reloads', SEEDS))('a reload after the random actions of seed %i changes nothing', (seed) => {
  const rng = createRng(seed, 'reloads');
  const hasMetalLb = seed % 2 === 0;
  const settings = { 'kubelab.workers': 2, 'kubelab.seed': seed, 'kubelab.preset': hasMetalLb ? 'kubeadm' : 'managed' };
  return withUser({ files, settings }, async (user) => {
    await user.runs('openKubelabTerminal');
    // Controllers list the Services in the other order.
    for (const name of [...(hasMetalLb ? ['metallb'] : []), 'web', 'shop']) {
      await user.runs('applyFile', user.uri(`${name}.yaml`));
      await user.call('skip', { ms: 15_000 });
    }
    for (let count = 0; count < ACTIONS_PER_SEED; count++) await act(user, rng);
    // A verdict changes when a restarted container has run longer than before. That must not happen during the reload.
    await user.call('skip', { ms: 200_000 });
    const answers = await ask(user);
    expect(answers.join('\n')).toMatch(/deployment.apps\/web.*localhost/s);
    if (rng.below(2) === 0) await user.runs('pause');
    const before = await look(user);
    await user.reload();
    expect.soft(await look(user)).toEqual(before);
    await user.runs('resume');
    expect(await ask(user)).toEqual(answers);
  });
});
