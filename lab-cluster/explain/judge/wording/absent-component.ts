// The sentences and repairs for a kubelet or a component of the control plane that is down.
import { listed } from '../../../base/text/phrases.ts';
import { RELEASES } from '../../../api/shared/releases/release.ts';
import { type Advice, safe } from '../../../base/text/repair-harm.ts';
import { defineCauses } from '../diagnosis.ts';
import { nameIn } from '../kubernetes-messages.ts';
import type { ComponentTrouble } from '../question.ts';

const TITLES = { 'kube-scheduler': 'the scheduler', 'kube-controller-manager': 'the controller manager' } as const;

export const absenceCauses = defineCauses({
  controllerLeftOut: ({ name, node }: { name: string; node: string }) => ({
    because: `the --controllers flag of the controller manager leaves out ${name}`,
    next: safe(`After ssh ${node}, correct the flag in /etc/kubernetes/manifests/kube-controller-manager.yaml`),
  }),
  troubled: ({ name, trouble }: { name: 'kube-controller-manager' | 'kube-scheduler'; trouble: ComponentTrouble }) => ({
    because: `${TITLES[name]} ${trouble.state} (${trouble.problem})`,
    next: safe(repairOf(trouble)),
  }),
  noStaticPod: ({
    name,
    nodeName,
  }: {
    name: 'kube-controller-manager' | 'kube-scheduler';
    nodeName: string | undefined;
  }) => ({
    because: `${TITLES[name]} is missing (it has no static pod)`,
    next: safe(`Put a valid ${name}.yaml into /etc/kubernetes/manifests on ${nodeName}`),
  }),
  stopped: ({ name }: { name: 'kube-controller-manager' | 'kube-scheduler' }) => ({
    because: `${TITLES[name]} is stopped`,
    next: safe(`Restart ${name}`),
  }),
});

export const kubeletCauses = defineCauses({
  machineOff: ({ name }: { name: string }) => ({
    because: `the machine ${name} is switched off`,
    next: safe(`Switch ${name} on`),
  }),
  machineUnplugged: ({ name }: { name: string }) => ({
    because: `the machine ${name} is unplugged from the network`,
    next: safe(`Plug ${name} in`),
  }),
  startFails: ({ name, error }: { name: string; error: string }) => ({
    because: `the kubelet on ${name} does not start: ${error}`,
    next: safe(
      removedFlagRepair(error, name) ?? `Correct the file, or restore it: kubelab machine ${name} reset-kubelet`,
    ),
  }),
  cannotUseApi: ({ name, trouble }: { name: string; trouble: string }) => ({
    because: `the kubelet on ${name} cannot use the API server: ${trouble}`,
    next: safe(`Check its flags and /etc/kubernetes/kubelet.conf, then: ssh ${name} systemctl restart kubelet`),
  }),
  stopped: ({ name }: { name: string }) => ({ because: `the kubelet on ${name} is stopped`, next: restart(name) }),
  nodeGone: ({ name }: { name: string }) => ({ because: `node ${name} no longer exists`, next: restart(name) }),
  silent: ({ name }: { name: string }) => ({
    because: `the kubelet on ${name} has stopped reporting`,
    next: restart(name),
  }),
});

function restart(node: string): Advice {
  return safe(`Restart the kubelet on ${node}`);
}

/** A kubelet that is upgraded before its files still gets the flags of the older release. */
function removedFlagRepair(error: string, node: string): string | undefined {
  const flag = nameIn(error, 'unknown-flag') ?? '';
  const { minor, table } =
    RELEASES.find((release) => release.table.settings?.['kubelet']?.split(/\s+/).includes(`-${flag}`)) ?? {};
  if (table === undefined) return undefined;
  const step =
    table.staleKubeletFlags?.includes(flag) === true
      ? `Run "kubeadm upgrade" with kubeadm ${minor} on ${node}, or remove the flag from /var/lib/kubelet/kubeadm-flags.env`
      : 'Remove it from /etc/default/kubelet or /var/lib/kubelet/kubeadm-flags.env';
  return `Kubernetes ${minor} removed this flag. ${step}`;
}

export const componentCauses = defineCauses({
  troubled: ({ trouble }: { trouble: ComponentTrouble }) => ({
    state: trouble.state,
    because: trouble.problem,
    next: safe(repairOf(trouble)),
  }),
});

export function repairOf({ component, node, state, duplicates }: ComponentTrouble): string {
  const look =
    state === 'has no container'
      ? 'journalctl -u kubelet'
      : `crictl logs $(crictl ps -a -q --name ${component} | head -1)`;
  const check = `After ssh ${node}, check /etc/kubernetes/manifests/${component}.yaml and the files that it names. For more: ${look}`;
  if (duplicates === undefined) return check;
  return `Move backups out of the manifest folder on ${node}. The kubelet runs ${duplicates.used} instead of ${listed(duplicates.ignored)}, because they define the same pod. ${check}`;
}
