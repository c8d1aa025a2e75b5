// Real programs that tutorials use and kubelab lacks, each with what to do instead.
import { distance } from '../../../base/text/commands/suggestions.ts';
import type { Bytes } from '../../program.ts';

const GROUPS: readonly (readonly [names: string, advice: string])[] = [
  [
    'colima k0s k0sctl k3d k3s k3sup kops kwokctl limactl microk8s multipass rke rke2 talosctl vagrant vcluster clusterctl',
    'Skip this step and use the cluster that you have. On the computer, minikube and kind create others.',
  ],
  [
    'ansible ansible-playbook aws az civo doctl eksctl gcloud gsutil hcloud ibmcloud linode-cli oci packer pulumi terraform tofu',
    'Skip the steps that set up machines or a cloud. The preset managed has load balancers and disks.',
  ],
  [
    'argo argocd calicoctl cilium cmctl consul crossplane dapr flux helmfile hubble istioctl kapp kn kompose kpt kubeseal kumactl kyverno linkerd oc operator-sdk kubebuilder tkn vault velero virtctl ytt jsonnet cue',
    'If the tutorial also shows manifests or a chart, use kubectl or helm.',
  ],
  [
    'arkade asdf brew choco conda flatpak krew mise nix pacman rpm scoop snap winget zypper',
    'Skip this step: the computer has kubectl, helm, kustomize, docker, jq and yq.',
  ],
  [
    'cryptsetup dmsetup lvcreate mdadm parted pvcreate vgcreate',
    'The machines have no block devices to set up. Use a plain file or folder.',
  ],
  ['just make task', 'Read its file, and type the commands of the target yourself.'],
  [
    'bazel bun bundle cargo cc clang cmake composer deno dotnet g++ gcc gem go gradle java javac mvn node npm npx php pip pip3 pipx pnpm poetry ruby rustc uv yarn',
    'Run it in a real terminal, or use an image that is already built.',
  ],
  [
    'buildah buildctl crane devspace docker-compose ko oras pack skaffold skopeo telepresence tilt',
    'Use docker and kubectl on the computer.',
  ],
  ['headlamp k9s kubecolor kubetail lens', 'Use kubectl or the cluster view.'],
  [
    'checkov conftest kube-linter kube-score kubeconform kubeval pluto polaris popeye yamllint',
    'To check a manifest, use kubectl apply --dry-run=server.',
  ],
  [
    'age bom cosign falco gh gpg grype kube-bench kubescape kubesec opa promtool sonobuoy sops ssh-keygen syft trivy htpasswd',
    'Run it in a real terminal, or skip this step.',
  ],
  ['certbot cfssl cfssljson easyrsa keytool mkcert step', 'Use openssl.'],
  ['chromium firefox google-chrome grpcurl http httpie lynx open w3m xdg-open', 'Use curl.'],
  ['fortio k6 locust siege vegeta wrk', 'Use hey or ab.'],
  [
    'arping brctl bridge conntrack ethtool iperf iperf3 lsof mtr ncat nmap socat tc tcpdump tracepath tshark',
    'Use ss, ip or nc, or kubelab packet on the computer.',
  ],
  ['bzip2 rsync unzip xz zip zstd', 'Use tar, gzip or scp.'],
  ['emacs gedit micro nvim vimdiff', 'Use vi or nano.'],
  ['fish pwsh screen tmux zsh', 'Use bash, and open another terminal if you need one.'],
  ['htop iostat iotop ltrace pstree strace vmstat', 'Use ps, top or free.'],
  ['sha512sum shasum', 'Use sha256sum.'],
  ['info man tldr', 'Use --help or kubectl explain.'],
  [
    'bat compgen fd file fzf gawk json_pp locate patch pbcopy pbpaste rg uuidgen xclip',
    'Use a tool such as cat, find, grep, sed or jq.',
  ],
  [
    'add-apt-repository chronyc exportfs fdisk firewall-cmd getenforce hostnamectl lsb_release netplan nmcli resolvectl runc setenforce showmount ssh-copy-id systemd-analyze timedatectl ufw update-ca-certificates',
    'The simulated machines work without this step.',
  ],
];

const OF_COMPUTER = 'code git helm kind kubectx kubens kustomize minikube python stern tree'.split(' ');
const OF_CLUSTERS =
  'containerd cri-dockerd crictl ctr docker etcdctl etcdutl journalctl kubeadm kubectl kubelab kubelet podman ssh sudo systemctl'.split(
    ' ',
  );
const COMMON =
  'bash cat chmod clear curl echo env exit grep hostname ls mkdir nslookup ping printenv sh sleep touch wget'.split(
    ' ',
  );

/** Undefined for a name that is on no list. */
export function noteOnProgram(name: Bytes, place: 'computer' | 'node'): Bytes | undefined {
  if (place === 'node' && OF_COMPUTER.includes(name))
    return `this node has no ${name}, but the computer has. Type exit to return there.`;
  if (name === 'etcd')
    return 'starting etcd by hand is not simulated. The presets kubeadm and stacked run it from /etc/kubernetes/manifests/etcd.yaml.';
  const [, advice] = GROUPS.find(([names]) => names.split(' ').includes(name)) ?? [];
  return advice && `${name} is not simulated. ${advice}`;
}

/** No list has all real programs. Even `bat` is one. Undefined for a simulated program that is not installed here. */
export function noteOnUnlistedProgram(name: Bytes): Bytes | undefined {
  if (
    !/^(?!.*\.(?:sh|py|ya?ml)$)[a-z\d][\w.+-]+$/.test(name) ||
    [...COMMON, ...OF_COMPUTER, ...OF_CLUSTERS].includes(name)
  )
    return undefined;
  return `if the name ${name} is right, this program is not simulated. Use another tool, or skip this step.`;
}

export function isMistypedProgram(name: Bytes): boolean {
  return noteOnProgram(name, 'node') === undefined && isNearAny(name, COMMON);
}

/** Whether one wrong letter, or two swapped ones, explain the name. */
function isNearAny(name: Bytes, known: readonly Bytes[]): boolean {
  const sorted = (word: Bytes): Bytes => word.split('').sort().join('');
  return known.some(
    (other) =>
      Math.abs(other.length - name.length) <= 1 && distance(name, other) <= (sorted(name) === sorted(other) ? 2 : 1),
  );
}
