// Holds the Linux side of a pod's box against /proc, the cgroup files and crictl, inside the container and on its node.
import { expect, test } from 'vitest';
import { barePod, PodBoxLab } from '../../testing/fixtures/pod-boxes.ts';
import { capabilityBits } from '../../unix/system/capabilities.ts';

const STRICT = `resources: {limits: {cpu: 250m, memory: 64Mi}}, securityContext: {runAsUser: 1000, allowPrivilegeEscalation: false,
  seccompProfile: {type: RuntimeDefault}}`;

test.each([
  ['containerd', STRICT, ''],
  ['containerd', 'securityContext: {privileged: true}', 'hostNetwork: true, hostIPC: true, hostPID: true'],
  ['cri-o', 'securityContext: {capabilities: {drop: [ALL], add: [NET_ADMIN]}}', 'shareProcessNamespace: true'],
] as const)('%s: %s %s', (runtime, container, rest) => {
  const lab = new PodBoxLab({ runtime, workers: 1, preset: 'kubeadm', addons: true });
  const box = lab.play({
    setup: `sleep 5\n${barePod('app', `containers: [{name: app, image: 'busybox:1.36', command: [sleep, '9999'], ${container}}], ${rest}`)}`,
  });
  const { linux, memory, cpu, process } = box.containers[0] ?? {};
  if (linux === undefined) return expect.fail(box.status);
  const inside = (command: string): string => lab.run(`kubectl exec app -- ${command}`).trim();
  const onNode = (command: string): string => lab.run(`ssh node-1 'sudo ${command}'`).trim();
  const [own, outer, pause] = [linux.pid, linux.nodePid, box.pause?.nodePid].map((pid) => `/proc/${pid}`);
  for (const [run, folder, group] of [
    [inside, own, ''],
    [onNode, outer, linux.cgroup],
  ] as const) {
    const status = Object.fromEntries(
      run(`cat ${folder}/status`)
        .split('\n')
        .map((line) => line.split(/:?\t/) as [string, string]),
    );
    expect(status).toMatchObject({
      Name: process?.name,
      Uid: String(linux.uid),
      CapEff: capabilityBits(linux.capabilities),
      NoNewPrivs: linux.canGainRights ? '0' : '1',
      Seccomp: linux.hasSeccompFilter ? '2' : '0',
    });
    const files = ['memory.max', 'cpu.max', 'cpu.weight'].map((name) => `/sys/fs/cgroup${group}/${name}`);
    const quota = cpu?.limit === undefined ? 'max' : cpu.limit * 100;
    expect(run(`cat ${folder}/attr/current ${files.join(' ')}`)).toBe(
      [linux.securityLabel, memory?.limit ?? 'max', `${quota} 100000`, linux.cpuWeight].join('\n'),
    );
  }
  expect(onNode(`cat ${outer}/cgroup /sys/fs/cgroup${linux.cgroup}/memory.current`)).toBe(
    `0::${linux.cgroup}\n${memory?.used}`,
  );
  for (const [name, owner] of Object.entries(linux.namespaces)) {
    const [ofProcess, ofPause, ofNode] = [outer, pause, '/proc/1'].map((folder) =>
      onNode(`readlink ${folder}/ns/${name}`),
    );
    expect(inside(`readlink ${own}/ns/${name}`)).toBe(ofProcess);
    expect(ofProcess === ofNode ? 'node' : ofProcess === ofPause ? 'pod' : 'container', name).toBe(owner);
  }
  expect(onNode(`cat ${pause}/comm /sys/fs/cgroup${onNode(`cat ${pause}/cgroup`).slice(3)}/cgroup.procs`)).toBe(
    `pause\n${box.pause?.nodePid}`,
  );
  expect(/^ +1 .*init\n[^]*kubelet/m.test(inside('ps'))).toBe(linux.namespaces.pid === 'node');
  if (linux.namespaces.pid === 'pod')
    expect(inside('readlink /proc/1/ns/mnt')).toBe(onNode(`readlink ${pause}/ns/mnt`));
  const inspected = (verb: string, list: string): unknown =>
    JSON.parse(onNode(`crictl ${verb} ${onNode(`crictl ${list} --name app -q`)}`));
  const cgroupsPath = linux.cgroup.replace(/^.*\/(.*)\/(.*)-(\w+)\.scope$/, '$1:$2:$3');
  expect(inspected('inspect', 'ps')).toMatchObject({
    info: { pid: linux.nodePid, runtimeSpec: { linux: { cgroupsPath } } },
  });
  expect(inspected('inspectp', 'pods')).toMatchObject({
    info: { pid: box.pause?.nodePid, runtimeSpec: { process: { args: ['/pause'] } } },
  });
});
