// Tests what an administrator does on nodes through ssh. One cluster serves all tests, and each has a node of its own.
import { beforeAll, expect, test } from 'vitest';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { ScriptRunner } from './script-runner.ts';

let runner: ScriptRunner;
beforeAll(() => {
  runner = new ScriptRunner(bootedCluster({ workers: 11 }));
}, 60_000);

const run = (script: string): string[] => runner.run(`exec 2>&1\n${script}`).output.trimEnd().split('\n');
const on = (node: number, script: string): string[] => run(`ssh node-${node} <<'END'\nexec 2>&1\n${script}\nEND`);
const readiness = (node: number): string[] => run(`kubectl get node node-${node} --no-headers | awk '{print $2}'`);

function givenPod(node: number, name: string, spec: object = {}): void {
  run(
    `kubectl run ${name} --image=nginx:1.27 --overrides='${JSON.stringify({ spec: { nodeName: `node-${node}`, ...spec } })}'; sleep 5`,
  );
}

test('a drop-in counts after daemon-reload, and a missing program keeps the kubelet restarting', () => {
  const lines = on(
    1,
    `d=/etc/systemd/system/kubelet.service.d; mkdir $d; printf '[Service]\\nExecStart=\\nExecStart=/opt/kubelet\\n' > $d/50-moved.conf
    systemctl restart kubelet; systemctl is-active kubelet
    systemctl daemon-reload; systemctl restart kubelet; echo $?; sleep 55
    systemctl status kubelet | grep -E 'Active|Process' | sed 's/ since.*//; s/[0-9]* Exec/Exec/'
    systemctl show kubelet -p NRestarts; journalctl -u kubelet -p err -n 1 -o cat; ss -tln | grep -c 10250`,
  );
  expect(lines).toEqual([
    "Warning: The unit file, source configuration file or drop-ins of kubelet.service changed on disk. Run 'systemctl daemon-reload' to reload units.",
    'active',
    '0',
    '     Active: activating (auto-restart) (Result: exit-code)',
    '    Process: ExecStart=/opt/kubelet (code=exited, status=203/EXEC)',
    'NRestarts=5',
    'kubelet.service: Failed at step EXEC spawning /opt/kubelet: No such file or directory',
    '0',
  ]);
  expect(readiness(1)).toEqual(['NotReady']);
  expect(run('kubelab why node/node-1').join(' ')).toContain(
    'systemd cannot run /opt/kubelet: No such file or directory',
  );
  run('kubelab machine node-1 reset-kubelet; sleep 3');
  expect(readiness(1)).toEqual(['Ready']);
});

test('the kubelet gets the flags of /etc/default/kubelet, and systemd restarts it after a signal', () => {
  const script = `echo 'KUBELET_EXTRA_ARGS="--v=2"' > /etc/default/kubelet; pkill -9 kubelet; sleep 1; systemctl is-active kubelet; sleep 11
    ps -o args= -C kubelet | grep -o -e '--config=[^ ]*' -e '--v=2$'; ss -tlnp | grep -c '"kubelet"'`;
  expect(on(2, script)).toEqual(['activating', '--config=/var/lib/kubelet/config.yaml', '--v=2', '2']);
});

test('a reboot starts only enabled units, and keeps only the kernel settings that files name', () => {
  on(
    3,
    `systemctl disable kubelet; sysctl -w vm.max_map_count=1; echo vm.swappiness=7 > /etc/sysctl.d/a.conf; modprobe sctp
    echo ip_vs > /etc/modules-load.d/a.conf; fallocate -l 1M /swap; mkswap /swap; echo '/swap none swap sw 0 0' >> /etc/fstab; reboot`,
  );
  run('sleep 15');
  const script = `systemctl is-active kubelet containerd; sysctl -n vm.max_map_count vm.swappiness; lsmod | grep -oE '^(sctp|ip_vs)'
    free -m | awk '/Swap/ {print $2}'; swapoff -a; swapon --show; systemctl enable -q --now kubelet; systemctl is-enabled kubelet; sleep 3`;
  expect(on(3, script)).toEqual(['inactive', 'active', '65530', '7', 'ip_vs', '1', 'enabled']);
  expect(readiness(3)).toEqual(['Ready']);
});

test('systemctl and kubelab component see the same service, and neither starts a masked one', () => {
  const script = `kubelab component kubelet/node-4 stop >/dev/null; ssh node-4 'sleep 15; systemctl is-active kubelet; systemctl mask -q kubelet; service kubelet start'
    kubelab component kubelet/node-4 start; ssh node-4 systemctl unmask -q kubelet
    kubelab component kubelet/node-4 start >/dev/null; ssh node-4 systemctl is-active kubelet`;
  expect(run(script)).toEqual([
    'inactive',
    'Failed to start kubelet.service: Unit kubelet.service is masked.',
    'error: kubelet/node-4 cannot start: Unit kubelet.service is masked.',
    'active',
  ]);
});

test('the node follows its runtime, which does not start with a broken file or serve without its CRI plugin', () => {
  expect(on(5, 'systemctl stop containerd; crictl ps 2>&1 | cut -c1-38; sleep 45')).toEqual([
    'FATA[0000] validate service connection',
  ]);
  expect(readiness(5)).toEqual(['NotReady']);
  const script = `f=/etc/containerd/config.toml; echo oops > $f; systemctl start containerd 2>&1 | head -1; journalctl -t containerd -n 1 -o cat
    echo 'disabled_plugins = ["cri"]' > $f; systemctl restart containerd; crictl ps >/dev/null 2>&1; echo $?
    containerd config default > $f; systemctl restart containerd; journalctl -u containerd -g simulate -o cat | sed 's/.*msg=//'; sleep 3`;
  expect(on(5, script)).toEqual([
    'Job for containerd.service failed because the control process exited with error code.',
    expect.stringContaining('containerd: failed to load TOML: /etc/containerd/config.toml: line 1: toml: '),
    '1',
    '"kubelab does not simulate these settings, so they have no effect: SystemdCgroup"',
  ]);
  expect(readiness(5)).toEqual(['Ready']);
});

test("a user's unit runs its script, and fails for good after five quick starts", () => {
  const script = `cd /etc/systemd/system; printf '[Service]\\nRestart=on-failure\\nEnvironment=A=hello\\nExecStart=/bin/sh -c "echo $A; exit 4"\\n' > mine.service
    systemctl start mine; sleep 2; systemctl is-failed mine; journalctl -t sh -o cat | uniq -c; systemctl --failed --plain --no-legend
    systemctl start other; echo $?; systemctl stop ssh`;
  expect(on(6, script)).toEqual([
    'failed',
    '      5 hello',
    'mine.service loaded failed failed mine.service',
    'Failed to start other.service: Unit other.service not found.',
    '5',
    'systemctl: kubelab keeps ssh.service enabled and running',
  ]);
});

test('says in the journal that a service does not report when it is ready', () => {
  const script = `printf '[Service]\\nType=notify\\nExecStart=/bin/sleep 9\\n' > /etc/systemd/system/told.service
    systemctl start told; journalctl -u told -p warning -o cat`;
  expect(on(6, script)).toEqual([
    'told.service: kubelab does not simulate Type=notify, and runs the service as with Type=simple.',
  ]);
});

test('a module brings its settings, and a node without ip_forward drops the packets for its pods', () => {
  givenPod(7, 'behind');
  const [address] = run('kubectl get pod behind -o jsonpath={.status.podIP}');
  const request = `ssh node-8 curl -s -m 2 -o /dev/null ${address}; echo $?`;
  const script = `k=net.bridge.bridge-nf-call-iptables; modprobe -r br_netfilter; sysctl $k; modprobe br_netfilter; sysctl -w $k=0; modprobe nope
    echo 0 > /proc/sys/net/ipv4/ip_forward`;
  expect(on(7, script)).toEqual([
    'sysctl: cannot stat /proc/sys/net/bridge/bridge-nf-call-iptables: No such file or directory',
    'sysctl: kubelab keeps the value of net.bridge.bridge-nf-call-iptables, but it has no effect in the simulation',
    'net.bridge.bridge-nf-call-iptables = 0',
    'modprobe: FATAL: Module nope not found in directory /lib/modules/6.8.0-lab',
  ]);
  expect(run(`${request}; ssh node-7 sysctl -q --system 2>/dev/null; ${request}`)).toEqual(['28', '0']);
  const range = address?.replace(/\d+$/, '0');
  expect(on(8, `ip route | grep -e default -e ${range}`)).toEqual([
    'default via 10.0.0.1 dev eth0',
    `${range}/24 via ${range} dev vxlan0 onlink`,
  ]);
});

test('a node shows the processes and logs of a container, and the kubelet replaces what crictl removes', () => {
  givenPod(9, 'shown');
  const script = `id=$(crictl ps -q --name '^shown$'); ps -o args= -p $(crictl inspect -o go-template --template '{{.info.pid}}' $id)
    cmp <(cut -d' ' -f4- /var/log/pods/default_shown_*/shown/0.log) <(crictl logs $id) && grep -c 'ready for start' /var/log/containers/shown_*
    echo typed | crictl exec -i $id sh -c 'hostname; cat'; crictl exec $id false; crictl rm $id 2>&1 | tail -1
    crictl rm -f $id >/dev/null; sleep 3; crictl ps -a -o json | jq -c '.containers[].metadata'
    crictl rmp -f $(crictl pods -q) | wc -l; sleep 15; crictl ps -q | wc -l; crictl pull redis:7 >/dev/null; crictl rmi redis:7`;
  expect(on(9, script)).toEqual([
    ...['nginx: master process nginx -g daemon off;', '1', 'shown', 'typed'],
    'FATA[0000] execing command in container: command terminated with exit code 1',
    'FATA[0000] unable to remove container(s)',
    ...['{"attempt":1,"name":"shown"}', '2', '1', 'Deleted: docker.io/library/redis:7'],
  ]);
});

test('nginx ends under a profile of AppArmor that forbids writing', () => {
  const profile = 'profile no-write {\\n  file,\\n  deny /** w,\\n}\\n';
  expect(
    on(10, `printf '${profile}' > /etc/apparmor.d/a; systemctl reload apparmor; aa-status | grep no-write`),
  ).toEqual(['   no-write']);
  givenPod(10, 'locked', {
    restartPolicy: 'Never',
    securityContext: { appArmorProfile: { type: 'Localhost', localhostProfile: 'no-write' } },
  });
  expect(run('kubectl logs locked --tail=1; kubectl get pod locked -o jsonpath={.status.phase}')).toEqual([
    'nginx: [emerg] mkdir() "/var/cache/nginx/client_temp" failed (13: Permission denied)',
    'Failed',
  ]);
});

test('scp copies files and folders between the computer and nodes, and from node to node', () => {
  const script = `mkdir -p 'a b/c'; printf '\\377x' > 'a b/c/.f'; scp 'a b' node-11:; scp -r 'a b' root@node-11:/tmp/d
    ssh node-11 'scp -r /tmp/d node-8:~/e && ssh node-8 ls e'; scp -r 'node-8:e*' back; cmp 'a b/c/.f' back/c/.f
    scp node-11:/none .; scp back/c/.f node-11:/no/where; echo $?; scp back/c/.f node-99:`;
  expect(run(script)).toEqual([
    ...['scp: a b: not a regular file', 'c', 'scp: /none: No such file or directory'],
    ...['scp: dest open "/no/where": No such file or directory', '1'],
    'ssh: Could not resolve hostname node-99: Name or service not known',
  ]);
});

test('sudo changes the user, and df shows the disk of the node', () => {
  const script =
    "sudo -u nobody whoami; cd /; sudo -i pwd; sudo su -c whoami; df -h / | awk 'NR > 1 {print $1, $2}'; whereis kubelet";
  expect(on(11, script)).toEqual(['nobody', '/root', 'root', '/dev/vda1 100G', 'kubelet: /usr/bin/kubelet']);
});

test('a missing working directory, a word for a number and a changed subject fail, and scp skips no hidden file', () => {
  const script = `cd /etc/systemd/system; unit='[Service]\\nType=oneshot\\nExecStart=/bin/true\\nWorkingDirectory=%s\\n'
    printf $unit /tmp > here.service; printf $unit /none > lost.service; systemctl start here lost 2>&1 | head -1
    systemctl status lost | grep -o 'status=.*CHDIR' | uniq; systemctl reset-failed lost; crictl logs --tail ten any
    openssl x509 -in /etc/kubernetes/pki/ca.crt -subj /CN=other; cd /tmp; touch ..a; scp ..a node-6:/tmp/copy; ls copy`;
  expect(on(6, script)).toEqual([
    'Job for lost.service failed because the control process exited with error code.',
    'status=200/CHDIR',
    'FATA[0000] invalid value "ten" for flag -tail: parse error',
    'openssl: kubelab does not simulate changing a certificate. Sign its request, with -req',
    'copy',
  ]);
});
