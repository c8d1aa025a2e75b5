// Passes made-up options to every program and builtin. Each must say that the simulation may be the cause.
import { expect, test } from 'vitest';
import { nodeCommands } from '../../components/node/commands/node-commands.ts';
import { bootWithAddons, createCluster, ScriptRunner } from '../../index.ts';
import { programs } from '../../unix/programs.ts';
import { builtins } from '../../unix/shell/builtins/registry.ts';
import { programFile } from '../../unix/system/executable.ts';
import { skipsOptions } from '../../base/text/commands/server-options.ts';

const EXCEPTIONS = {
  'the real one takes the word as data': ': [ [[ echo expr false let nologin printf test true',
  'the real builtin has no options': 'bg break builtin continue eval exit fg getopts return shift times',
  'it knows all flags of the real one': 'kubectl',
  'it refuses to start, like the real one': 'traefik-proxy',
  'only kubelab has it': 'gateway-proxy kubelab not-simulated script-server traffic',
};
/** Only a node may read the kernel's log, whatever the options are. */
const FORBIDDEN = /^dmesg: .*Operation not permitted/;
const NAMES_LIMIT = /not simulate|kubelab (?:simulates|knows only|only lists)/;

const exempt = new Set(Object.values(EXCEPTIONS).join(' ').split(' '));
const runner = new ScriptRunner(bootWithAddons(createCluster({ preset: 'kubeadm' })));

function withoutNote(commands: readonly string[], words = ['--made-up', '-^']): readonly string[] {
  expect(commands).not.toEqual([]);
  return commands
    .filter((command) => !exempt.has(command.replace(/^env |^.*\//, '')))
    .flatMap((command) => words.map((word) => `${command} ${word}`))
    .flatMap((line) => {
      const { output } = runner.run(line, 5000);
      return NAMES_LIMIT.test(output) || FORBIDDEN.test(output) ? [] : [`${line}: ${output.slice(0, 100)}`];
    });
}

/** Returns the path of a new program file on the computer. */
function install(folder: string, name: string, program = name): string {
  const path = `${folder}/${name}`;
  runner.computer.makeFolders(folder);
  runner.computer.files.writeFile(path, programFile(program));
  runner.computer.files.changeMode(path, 0o755);
  return path;
}

test('every program of the computer notes an unknown option', () => {
  const names = runner.run('ls /usr/bin /usr/sbin /usr/local/bin').stdout.match(/^[^/\n]+$/gm) ?? [];
  expect(withoutNote(names.map((name) => `env ${name}`))).toEqual([]);
});

test('every program of containers notes an unknown option', () => {
  const strict = programs.servers.filter(({ names }) => !names.every(skipsOptions));
  const paths = [...programs.tools, ...strict].flatMap(({ names, program }, at) =>
    names.map((name) => install(`/${at}`, name, program)),
  );
  expect(withoutNote(paths)).toEqual([]);
});

test('every program of nodes notes an unknown option', () => {
  const all = nodeCommands(() => {
    throw new Error('the test reads only the names');
  });
  const paths = [...all.keys()].map((program) => install('/opt/all', program.replace(/ .*/, ''), program));
  expect(runner.run('scp -r /opt/all node-1:/opt/ && ssh node-1 chmod -R +x /opt/all').exitCode).toBe(0);
  expect(withoutNote(paths.map((path) => `ssh node-1 ${path}`))).toEqual([]);
});

test('every builtin notes an unknown option', () => {
  expect(withoutNote([...builtins.keys()])).toEqual([]);
});

test('subcommands note an unknown option', () => {
  const here =
    'apt install jq,docker ps,etcdctl get,git clone,helm list,ip addr,kind get clusters,kustomize build,minikube start,openssl x509';
  const onNode =
    'apt-get install,crictl ps,ctr images ls,dpkg -l,gpg --dearmor,kubeadm token list,nerdctl ps,systemctl status';
  expect(withoutNote([...here.split(','), ...onNode.split(',').map((line) => `ssh node-1 ${line}`)])).toEqual([]);
});

test('an unknown subcommand or package gets a note', () => {
  const here = `apk add,apt install,dnf install,docker,docker image,etcdctl,etcdctl lease,etcdutl,git,helm,helm repo,ip,kind,kind get,command kubectl,\
kustomize,kustomize edit,minikube,minikube addons,openssl,podman`;
  const onNode =
    'apt-get,apt-get install,apt-mark hold,crictl,ctr,ctr images,ip,kubeadm,kubeadm token,nerdctl,systemctl';
  expect(
    withoutNote([...here.split(','), ...onNode.split(',').map((line) => `ssh node-1 ${line}`)], ['made-up']),
  ).toEqual([]);
});

test('a pod prints the real error and one note, in its log and for kubectl exec', () => {
  runner.run(
    "kubectl run a --image=busybox:1.36 -- sh -c 'ls --made-up; sleep 99'; kubectl wait --for=condition=Ready pod/a",
  );
  for (const line of ['kubectl logs a', 'kubectl exec a -- ls --made-up'])
    expect(runner.run(line).output.match(/.*made-up.*/g)).toEqual([
      "ls: unrecognized option '--made-up'",
      'kubelab: if the real BusyBox ls has the option --made-up, it is not simulated. Check the spelling, or try without it.',
    ]);
});

test.each([
  'getopts a name -b',
  'echo "unknown flag: --x" >&2',
  'ssh node-1 kubectl get --made-up',
  'sh -c "read -a x"',
  'kill -0 -- -1',
])('%s gets no note', (line) => expect(runner.run(line).output).not.toContain('kubelab'));

test('every server that skips options notes them when a user starts it', () => {
  const paths = programs.servers.flatMap(({ names, program }) =>
    names.filter(skipsOptions).map((name) => install('/opt/servers', name, program)),
  );
  runner.run('kubectl run b --image=busybox:1.36 -- sleep 999; kubectl wait --for=condition=Ready pod/b');
  expect(
    runner.run(
      'kubectl exec b -- mkdir -p /opt && kubectl cp /opt/servers b:/opt/ && kubectl exec b -- chmod -R +x /opt',
    ).exitCode,
  ).toBe(0);
  expect(
    withoutNote(
      paths.map((path) => `kubectl exec b -- timeout 1 ${path}`),
      ['--made-up'],
    ),
  ).toEqual([]);
});

test('describe and why name the skipped options of a server, and its log does not', () => {
  runner.run(
    'kubectl run c --image=traefik/whoami -- --port=81 --key=hidden; kubectl run d --image=traefik/whoami -- --port=81',
  );
  expect(runner.run('kubectl wait --for=condition=Ready pod/c pod/d').exitCode).toBe(0);
  expect(runner.run('kubectl describe pod c')).toMatchObject({
    exitCode: 0,
    stderr: 'kubelab: --key is not simulated, so whoami runs without it. Use a real system to see the effect.\n',
  });
  expect(runner.run('kubelab why pod/c')).toMatchObject({ exitCode: 0, stdout: expect.stringContaining('--key') });
  expect(
    runner.run('kubectl logs c; kubectl describe pod d; kubectl describe pods -n kube-system').output,
  ).not.toContain('not simulated');
});

test.each([
  ['script', `redis:7 --command -- sh -c 'echo exec redis-server --cluster-enabled yes > /tmp/run; sh /tmp/run'`],
  ['command', 'bitnami/redis --env=ALLOW_EMPTY_PASSWORD=yes -- redis-server --cluster-enabled yes'],
  ['entry', 'bitnami/redis --env=ALLOW_EMPTY_PASSWORD=yes -- /opt/bitnami/scripts/redis/run.sh --cluster-enabled yes'],
])('describe names a skipped option that a server gets from its %s', (name, words) => {
  expect(
    runner.run(`kubectl run ${name} --image=${words}; kubectl wait --for=condition=Ready pod/${name}`).exitCode,
  ).toBe(0);
  expect(runner.run(`kubectl describe pod ${name}`).stderr).toMatch(
    /^kubelab: --cluster-enabled is not simulated, .*\n$/,
  );
  expect(runner.run(`kubectl logs ${name}`).output).not.toContain('not simulated');
});

test.each([
  ['echo a | sort --random-sort', '--random-sort'],
  ['echo a | xargs -L1', '-L'],
  ['free -s 1 -c 2', '-s and -c'],
  ['curl -kc /tmp/jar https://kube-apiserver:6443/healthz', '-c'],
  ['docker run -d redis:7 redis-server --cluster-enabled yes', '--cluster-enabled'],
  ['docker run -d memcached:1.6 -m 64', '-m'],
  ['ssh -p 2222 node-1 true', '-p 2222'],
  ['ssh node-1 modprobe -v overlay', '--verbose'],
  ['bash -c "set -P"', 'set -P'],
  ['bash +o braceexpand -c :', 'set +o braceexpand'],
  ['bash -O globstar -c :', 'shopt -s globstar'],
  ['sh -c "set -i"', 'set -i'],
])('%s succeeds, and names what it ignores', (line, option) => {
  expect(runner.run(line)).toMatchObject({ exitCode: 0, stderr: expect.stringContaining(`kubelab: ${option} `) });
});

test.each([
  'ssh -i key -p22 node-1 true',
  'ls --color',
  'bash -O extglob -c "set -Eeuo pipefail +H -B; shopt -u globstar"',
])('%s stays silent, because the result is the same', (line) =>
  expect(runner.run(line)).toMatchObject({ exitCode: 0, stderr: '' }),
);

test.each(['find / -madeup', 'sort -R /etc/passwd; false'])(
  'the build step %s gets a note, and still fails',
  (step) => {
    const result = runner.run(
      `mkdir -p /tmp/b; printf 'FROM busybox:1.36\\nRUN ${step}' > /tmp/b/Dockerfile; docker build /tmp/b`,
    );
    expect(result).toMatchObject({ exitCode: 1, output: expect.stringMatching(/kubelab: .* not simulated/) });
  },
);
