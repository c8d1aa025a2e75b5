// `kubeadm reset`: undoes what init or join did to a machine. Models cmd/kubeadm/app/cmd/reset.go and phases/reset.
import type { Task } from '../../../base/sim/sim.ts';
import { toBytes } from '../../../unix/bytes.ts';
import type { Files } from '../../../unix/files/files.ts';
import { readLine } from '../../node/commands/read-line.ts';
import { systemdOf } from '../../node/systemd/manager.ts';
import { ADMIN_CONF } from '../api.ts';
import { defaultNode, RUN_FLAGS } from '../configuration/node-configuration.ts';
import { PKI } from '../installed/cluster-configuration.ts';
import { surroundingsOf } from '../installed/surroundings.ts';
import { workflowCommand } from '../phases.ts';
import { SAME_AUTHORITY } from '../pki-phases.ts';
import { KUBELET_FOLDER } from '../steps/node-files.ts';
import { MANIFESTS, runtimeClient, runtimeProblem } from '../steps/preflight.ts';
import { type Call, fail } from '../subcommand.ts';
import { changeOwnMember } from './join.ts';

interface Reset {
  readonly call: Call;
  /** The data folder of this machine's member of etcd. */
  readonly etcdFolder: string | undefined;
}

const KUBECONFIGS = ['admin', 'super-admin', 'kubelet', 'bootstrap-kubelet', 'controller-manager', 'scheduler'].map(
  (name) => `/etc/kubernetes/${name}.conf`,
);

export const reset = workflowCommand<Reset>({
  name: 'reset',
  summary: 'Undoes what init or join did to this machine',
  flags: {
    ...RUN_FLAGS,
    'cert-dir': { type: 'string', default: PKI, help: 'The folder with the certificates.' },
    'cleanup-tmp-dir': { type: 'boolean', help: 'Also empties /etc/kubernetes/tmp.' },
    config: { type: 'string' },
    'cri-socket': { type: 'string', help: 'The socket of the container runtime.' },
    force: { type: 'boolean', short: 'f', help: 'Does not ask.' },
    kubeconfig: { type: 'string', default: ADMIN_CONF },
  },
  phases: [
    {
      name: 'preflight',
      summary: 'Asks whether to go on',
      *run({ call }) {
        if (!call.isOn('force') && !call.isOn('dry-run')) {
          yield* call.logWarning(
            'preflight.go:55',
            "[reset] WARNING: Changes made to this host by 'kubeadm init' or 'kubeadm join' will be reverted.",
          );
          yield* confirm(call, 'reset');
        }
        yield* call.say('[preflight] Running pre-flight checks');
      },
    },
    { name: 'remove-etcd-member', summary: 'Removes the member of this machine from etcd', run: removeMember },
    { name: 'cleanup-node', summary: 'Stops the kubelet, and removes containers and files', run: cleanUp },
  ],
  *prepare(call) {
    yield* call.process.work(1);
    const manifest = call.readFile(`${MANIFESTS}/etcd.yaml`);
    return {
      call,
      etcdFolder: manifest && (/path: (\/[^\s,]+)\n(?:.*\n)? +name: etcd-data/.exec(manifest)?.[1] ?? '/var/lib/etcd'),
    };
  },
  finish: ({ call }) =>
    call.say(
      '',
      'The reset process does not perform cleanup of CNI plugin configuration,',
      'network filtering rules and kubeconfig files.',
      '',
      'For information on how to perform this cleanup manually, please see:',
      '    https://k8s.io/docs/reference/setup-tools/kubeadm/kubeadm-reset/',
      '',
    ),
});

export function* confirm({ process }: Call, action: string): Task<void> {
  yield* process.print(`[${action}] Are you sure you want to proceed? [y/N]: `);
  if (!/^y(?:es)?$/i.test((yield* readLine(process.descriptors.get(0))) ?? ''))
    fail("won't proceed; the user didn't answer (Y|y) in order to continue");
}

function* removeMember({ call, etcdFolder }: Reset): Task<void> {
  if (etcdFolder === undefined)
    return yield* call.logWarning(
      'removeetcdmember.go:105',
      '[reset] No kubeadm config, using etcd pod spec to get data directory',
    );
  if (call.isOn('dry-run'))
    return yield* call.say(
      `[dryrun] Would remove the etcd member, and delete contents of the etcd data directory: ${etcdFolder}`,
    );
  if (surroundingsOf(call.sim.machine).otherMembers().length > 0) {
    const removed = yield* changeOwnMember(call, 'memberRemove');
    if (!removed.ok)
      yield* call.logWarning(
        'removeetcdmember.go:68',
        `[reset] Failed to remove etcd member: ${removed.problem}, please manually remove this etcd member using etcdctl`,
      );
  }
  empty(call.process.files, toBytes(etcdFolder));
  yield* call.say(`[reset] Deleted contents of the etcd data directory: ${etcdFolder}`);
}

function* cleanUp({ call }: Reset): Task<void> {
  const {
    sim: { machine },
    process: { files },
    ctx,
  } = call;
  const folders = [
    MANIFESTS,
    KUBELET_FOLDER,
    call.flag('cert-dir'),
    ...(call.isOn('cleanup-tmp-dir') ? ['/etc/kubernetes/tmp'] : []),
  ];
  const deleting = [`contents of directories: [${folders.join(' ')}]`, `files: [${KUBECONFIGS.join(' ')}]`];
  if (call.isOn('dry-run'))
    return yield* call.say(
      '[dryrun] Would stop the kubelet service',
      '[dryrun] Would remove Kubernetes-managed containers',
      ...deleting.map((what) => `[dryrun] Would delete ${what}`),
    );
  yield* call.say(
    '[reset] Stopping the kubelet service',
    `[reset] Unmounting mounted directories in "${KUBELET_FOLDER}"`,
  );
  systemdOf(machine)?.stop('kubelet', ctx);
  yield* call.process.sleep(100);
  yield* removeContainers(call);
  const hadAuthority = files.facts(toBytes(`${call.flag('cert-dir')}/ca.key`)).ok;
  for (const folder of folders) empty(files, toBytes(folder));
  for (const path of KUBECONFIGS) files.remove(path);
  surroundingsOf(machine).updateRole();
  yield* call.say(...deleting.map((what) => `[reset] Deleting ${what}`));
  if (hadAuthority) yield* call.warn(SAME_AUTHORITY);
}

function* removeContainers(call: Call): Task<void> {
  const problem = yield* runtimeProblem(
    call,
    call.flag('cri-socket') || defaultNode(call, '').nodeRegistration.criSocket,
  );
  if (problem !== undefined)
    return yield* call.logWarning('cleanupnode.go:104', `[reset] Failed to remove containers: ${problem}`);
  const runtime = runtimeClient(call);
  const sandboxes = yield* runtime.call(call.ctx, 'ListPodSandboxes', {});
  for (const { id: sandboxId } of sandboxes.ok ? sandboxes.value : [])
    for (const step of ['StopPodSandbox', 'RemovePodSandbox'] as const)
      yield* runtime.call(call.ctx, step, { sandboxId });
}

function empty(files: Files, folder: string): void {
  const names = files.list(folder);
  for (const path of (names.ok ? names.value : []).map((name) => `${folder}/${name}`)) {
    if (files.remove(path).ok) continue;
    empty(files, path);
    files.removeFolder(path);
  }
}
