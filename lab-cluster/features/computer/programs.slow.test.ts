// Tests the programs that only the user's computer has, its network, and what it reports to lessons. No test changes
// the cluster.
import { beforeAll, describe, expect, test } from 'vitest';
import type { Answer, Cluster } from '../../cluster/cluster-types.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { CLUSTER_USAGE } from '../cluster-commands/usage.ts';
import { withUser } from './computer-link.ts';
import { createDirectLink } from './direct-link.ts';
import { ScriptRunner } from './script-runner.ts';

let cluster: Cluster;

/** The exit code, then the output. Each script gets a new computer. */
function run(script: string, link = createDirectLink(cluster)): string {
  const { exitCode, output } = new ScriptRunner(cluster, { link }).run(script);
  return `${exitCode} ${output}`;
}

beforeAll(() => {
  cluster = bootedCluster({ workers: 2 });
  run(`kubectl run web --image=nginx --port=80 --overrides='{"spec":{"nodeName":"node-1"}}'
    kubectl expose pod web --type=LoadBalancer; kubectl create service clusterip far --tcp=80 -n kube-public
    kubelab fault apply switch-off node-2; kubelab fault repair 1; kubelab machine node-2 unplug; sleep 30`);
});

describe('kubelab', () => {
  test.each(['why --help', 'why pod/a -h', 'help why'])('"%s" prints the help of the command', (words) => {
    expect(run(`kubelab ${words}`)).toBe(`0 ${CLUSTER_USAGE.why}\n`);
  });

  test.each([
    ...['', 'help', '--help'].map((words) => [words, '0 kubelab shows and changes what kubectl cannot reach']),
    ...['help undo-files', 'undo-files -h'].map((words) => [words, '0 Usage: kubelab undo-files\n']),
    ['serve', '1 error: unknown command "serve" in this terminal\nSee \'kubelab --help\' for usage.\n'],
    ['why pod/a b', '1 error: name one object, not also "b"\nSee \'kubelab why --help\' for usage.\n'],
    ['machine node-9 off', '1 error: '],
    ['machine node-1 on', '0 node-1 is already switched on.\n'],
    ['packet svc/far -n kube-public', '1 Request'],
    ['fault report 1', '0 Fault 1: '],
  ])('"%s" begins its answer with %j', (words, start) => {
    expect(run(`kubelab ${words}`).slice(0, start.length)).toBe(start);
  });

  test('reads the kubeconfig only if it needs the namespace', () => {
    const broken = 'echo [ > ~/.kube/config; kubelab';
    expect(
      ['machine node-1 on', 'why pod/web -n default', 'why pod/web'].map((words) => run(`${broken} ${words}`)[0]),
    ).toEqual(['0', '0', '1']);
    const own = 'kubectl --kubeconfig=own config set-context far --namespace=kube-public >/dev/null';
    expect(run(`${own}; kubelab why svc/far --kubeconfig=own --context=far`)).toMatch(/^0 Service .*far/);
  });

  test.each([
    [
      '',
      'why flow packet traffic machine component fault control-plane worker confirm explain test try what-if undo-files',
    ],
    ['undo-files', ''],
    ['why', 'pod/web service/kubernetes service/web node/node-1 node/node-2'],
    ['why pod/web', ''],
    ['packet', 'pod/web service/kubernetes service/web'],
    ['machine node-1', 'off on unplug plug-in fill-disk free-disk reset-kubelet'],
    ['machine node-1 off', ''],
    ['component etcd-0', 'start stop'],
    ['control-plane', 'add remove'],
    ['control-plane add', ''],
    ['control-plane remove', 'control-plane'],
    ['fault', 'list forecast apply repair report backup'],
    ['test --tool', 'kubectl helm3 helm4 argocd flux'],
    ['fault backup', ''],
    ['fault repair', '2 all'],
    ['fault report', '1 2 all'],
    ['fault apply nope', ''],
    ['fault apply switch-off node-1', ''],
  ])('completes "%s"', (words, choices) => {
    expect(run(`kubelab __complete ${words} '' | xargs`)).toBe(`0 ${`${choices} :4`.trim()}\n`);
  });

  test.each([
    ['machine', 'node-2'],
    ['component', 'kubelet/node-1'],
    ['fault apply', 'switch-off'],
    ['fault forecast switch-off', 'node-1'],
  ])('offers after "%s" %s', (words, choice) => {
    expect(run(`kubelab __complete ${words} ''`).slice(2).split('\n')).toContain(choice);
  });
});

const USAGE = 'usage: ssh [-nqTt] [user@]node [command [argument ...]]\n';

test.each([
  ['ssh', `255 ${USAGE}`],
  ['ssh -L 1:a:2 node-1', `255 ssh: the option -L is not simulated\n${USAGE}`],
  ['ssh node-1 -vD 1', `255 ssh: the option -D is not simulated\n${USAGE}`],
  ['ssh -Cp 22 -ikey node-1 -l root -- echo -n a', '0 a'],
  ['echo a | ssh -n node-1 cat', '0 '],
  ["ssh __complete '' | grep -c node-; ssh __complete node-1 ''", '0 2\n:4\n'],
  ['crictl --node', '1 crictl: --node needs the name of a node\n'],
  ['CRICTL_NODE=node-9 crictl pods --node=node-1 --name web -q | wc -l', '0 1\n'],
  ['crictl pods --name "it\'s" -q', '0 '],
  ['sudo -E -u root A=1 printenv A', '0 1\n'],
  ['echo hostname | sudo -i', '0 computer\n'],
  [
    'sudo crul',
    '1 sudo: crul: command not found\nkubelab: if the name crul is right, this program is not simulated. Use another tool, or skip this step.\n',
  ],
  ['etcdctl get /registry/pods/default/web --keys-only', '0 /registry/pods/default/web\n\n'],
  ['etcdutl version | cut -d: -f1 | head -1', '0 etcdutl version\n'],
])('runs "%s"', (script, result) => {
  expect(run(script)).toBe(result);
});

describe('the network', () => {
  test.each([
    ...['localhost', '127.0.0.2', '0.0.0.0'].map((host) => [
      `nc -l -p 81 & sleep 1; echo hi | nc -w 1 ${host} 81`,
      '0 hi\n',
    ]),
    ['nc -u -l -p 81 & sleep 1; echo hi | nc -u -w 1 localhost 81; kill $!', '0 hi\n'],
    ['nc -l -p 81 & sleep 1; netstat -ltn | grep -c :81; kill $!', '0 1\n'],
    [
      'for host in 10.0.1.1 10.0.1.2 10.0.1.9 127.0.0.1; do ping -c 1 -W 1 $host >/dev/null; echo -n $?; done',
      '0 0110',
    ],
    ['start=$SECONDS; curl -s --connect-timeout 200 10.96.0.1; echo $? $((SECONDS - start))', '0 28 127\n'],
  ])('runs "%s"', (script, result) => {
    expect(run(script)).toBe(result);
  });

  test('a port at which the real computer reaches a Service leads there, unless a program listens at it', () => {
    const serviceAt = (port: number) =>
      port === 8080 ? { service: 'default/web', port: 80, to: { address: '198.51.100.1', port: 80 } } : undefined;
    const link = { ...createDirectLink(cluster), serviceAt };
    expect(run('curl -s localhost:8080 | grep -c "<title"', link)).toBe('0 1\n');
    expect(run('nc -l -p 8080 & sleep 1; echo hi | nc -w 1 localhost 8080', link)).toBe('0 hi\n');
  });

  test('only a request without credentials becomes one of the administrator', () => {
    const request = { method: 'GET', path: '/' } as const;
    const others = [{ user: { name: 'ann', groups: [] } }, { headers: { authorization: '' } }, {}];
    expect(others.map((more) => withUser({ ...request, ...more }).user?.name)).toEqual([
      'ann',
      undefined,
      'kubernetes-admin',
    ]);
  });
});

describe('a lesson hears', () => {
  function heard(script: string): readonly Answer[] {
    const answers: Answer[] = [];
    cluster.parts.answers.recorder = (answer) => answers.push(answer);
    run(script);
    delete cluster.parts.answers.recorder;
    return answers;
  }
  const printing = (script: string): readonly string[] => [
    ...new Set(heard(script).flatMap(({ program, text }) => (text === '' ? [] : [program]))),
  ];

  test('the start, the output and the errors of a client, also if they are redirected', () => {
    const answer = { program: 'kubectl', command: 'get pod web a -o name\n', isError: false };
    expect(heard('kubectl get pod web a -o name >/dev/null 2>&1')).toEqual([
      { ...answer, text: '' },
      { ...answer, text: 'pod/web\n' },
      { ...answer, isError: true, text: 'Error from server (NotFound): pods "a" not found\n' },
    ]);
  });

  test('the input that a client passes on', () => {
    expect(heard('echo mine | ssh node-1 true').at(-1)?.command).toBe('node-1 true\nmine\n');
  });

  test.each([
    ['echo pod/web', []],
    ['kubectl config view', []],
    ['kubectl create ns a --dry-run=client', []],
    ['echo mine > t; kubectl get pod web -o go-template-file=t', []],
    ['ssh node-1 echo config', ['ssh']],
    ['printf "HTTP/1.0 200 OK\\r\\n\\r\\nmine" | nc -l -p 81 >/dev/null & sleep 1; curl -s -m 1 localhost:81', []],
    ['curl localhost:81', ['curl']],
    ['curl -s 198.51.100.1', ['connection']],
    ['kubectl port-forward web 81:80 & sleep 1; curl -s localhost:81; kill $!', ['kubectl', 'curl']],
    ['kubectl proxy & sleep 1; curl -s localhost:8001/version; kill $!', ['kubectl', 'curl']],
  ])('from "%s" the text of %j', (script, programs) => {
    expect(printing(script)).toEqual(programs);
  });

  test('which command opened a connection', () => {
    expect(heard('curl -s 198.51.100.1').find(({ program }) => program === 'connection')).toMatchObject({
      command: '-s 198.51.100.1\n',
      isError: false,
    });
  });
});
