// Tests profiles of AppArmor and seccomp that an administrator puts on a node.
import { expect, test } from 'vitest';
import { PodLab } from '../../../testing/fixtures/pod-lab.ts';
import { matchesPath } from './isolation/path-pattern.ts';

const lab = new PodLab({ seed: 3 });
const busybox = { image: 'busybox', command: ['sleep', '1d'] };
const volumes = [{ name: 'host', hostPath: { path: '/' } }];
lab.startPod(
  'admin',
  { ...busybox, volumeMounts: [{ name: 'host', mountPath: '/host' }] },
  { nodeName: 'node-1', volumes },
);

function load(name: string, rules: string, options = ''): string {
  const profile = `#include <tunables/global>\nprofile ${name} flags=(attach_disconnected) {\n  #include <abstractions/base>\n${rules}\n}`;
  return lab.shell('admin', `chroot /host sudo apparmor_parser -q ${options} <<EOF\n${profile}\nEOF`);
}

function runWith(name: string, field: 'appArmorProfile' | 'seccompProfile', nodeName = 'node-1'): void {
  lab.startPod(
    name,
    { ...busybox, securityContext: { [field]: { type: 'Localhost', localhostProfile: name } } },
    { nodeName },
  );
}

function runWithSeccomp(name: string, profile: unknown): void {
  const folder = '/host/var/lib/kubelet/seccomp';
  lab.shell('admin', `mkdir -p ${folder}; echo '${JSON.stringify(profile)}' > ${folder}/${name}`);
  runWith(name, 'seccompProfile');
}

function statesOf(name: string): string {
  const [status] = lab.pod(name).status.containerStatuses ?? [];
  return JSON.stringify([status?.state, status?.lastState]);
}

test('a loaded profile of AppArmor is listed on the node, and keeps root from writing', () => {
  expect(load('deny-write', 'file,\n# No writes.\ndeny /** w,')).toBe('');
  const shown = lab.shell(
    'admin',
    'cd /host/sys; cat module/apparmor/parameters/enabled kernel/security/apparmor/profiles',
  );
  expect(shown.split('\n')).toEqual(
    expect.arrayContaining(['Y', 'deny-write (enforce)', 'cri-containerd.apparmor.d (enforce)']),
  );
  runWith('deny-write', 'appArmorProfile');
  expect(lab.shell('deny-write', 'cat /proc/1/attr/current; touch /tmp/test')).toBe(
    'deny-write (enforce)\ntouch: /tmp/test: Permission denied\n',
  );
  expect(
    lab.shell('deny-write', 'mkdir /a; rm /etc/passwd; chmod 0 /etc; mv /etc/group /b').match(/Permission denied/g),
  ).toHaveLength(4);
});

test('a profile without the rule `file` allows only the writes that it lists, and follows a replacement', () => {
  load('narrow', 'network inet tcp,\n/tmp/{a,b}* rw,\ndeny /etc/passwd r,');
  runWith('narrow', 'appArmorProfile');
  expect(lab.shell('narrow', 'touch /tmp/a1 /tmp/c; ln -s /etc/passwd /tmp/b; cat /tmp/b > /dev/null')).toBe(
    "touch: /tmp/c: Permission denied\ncat: can't open '/tmp/b': Permission denied\n",
  );
  expect(load('narrow', 'file,')).toBe('apparmor_parser: Unable to add "narrow".  Profile already loaded\n');
  load('narrow', 'file,', '-r');
  expect(lab.shell('narrow', 'touch /tmp/c; ls /tmp')).toBe('a1\nb\nc\n');
});

test('a profile is missing on other nodes, and a wrong one is rejected with its line', () => {
  load('local', 'file,');
  runWith('local', 'appArmorProfile', 'node-2');
  expect(statesOf('local')).toContain('apparmor profile not found local');
  expect(load('wrong', 'deny /** w')).toBe('AppArmor parser error, at line 4: syntax error\n');
});

test.each([
  ['/tmp/*', '/tmp/a', true],
  ['/tmp/*', '/tmp/a/b', false],
  ['/tmp/**', '/tmp/a/b', true],
  ['/tmp/**', '/tmp/', false],
  ['/proc/[^1-9]?', '/proc/fs', true],
  ['/proc/[^1-9]?', '/proc/12', false],
  ['/{,usr/}bin/s{h,u}', '/usr/bin/su', true],
])('the pattern %s matches %s: %s', (pattern, path, matches) => {
  expect(matchesPath(pattern, path)).toBe(matches);
});

test('a container does not start if seccomp rejects all system calls, or if the profile is invalid', () => {
  runWithSeccomp('violation', { defaultAction: 'SCMP_ACT_ERRNO' });
  expect(statesOf('violation')).toMatch(/"exitCode":128.*the seccomp profile rejects execve/);
  runWithSeccomp('invalid', { defaultAction: 'SCMP_ACT_LOG', syscalls: [null] });
  expect(statesOf('invalid')).toContain('decoding seccomp profile failed');
});

test('seccomp rejects the calls that a profile names, and crictl shows the profile', () => {
  runWithSeccomp('no-mkdir', {
    defaultAction: 'SCMP_ACT_LOG',
    syscalls: [{ names: ['mkdir'], action: 'SCMP_ACT_ERRNO' }],
  });
  expect(lab.shell('no-mkdir', 'touch /a; chmod 600 /a; mkdir /b')).toBe(
    "mkdir: can't create directory '/b': Operation not permitted\n",
  );
  expect(
    lab.shell('admin', 'for id in $(chroot /host crictl ps -q); do chroot /host crictl inspect $id; done'),
  ).toContain('SCMP_ACT_LOG');
});
