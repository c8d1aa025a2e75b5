// The stand-in for MetalLB's manifest. It is made from the sample, which is the last version with a ConfigMap, but
// reads custom resources.
import { textOf } from './manifest-text.ts';
import { metalLbKinds } from './metallb-kinds.ts';

const RULE = `  - apiGroups: [metallb.io, ""]
    resources: [ipaddresspools, l2advertisements, bgpadvertisements, bgppeers, nodes, namespaces]
    verbs: [get, list, watch]
`;
const PROBE = `          readinessProbe:
            httpGet: { path: /metrics, port: monitoring }
            initialDelaySeconds: 10
`;
const WEBHOOK_PORT = '            - { name: webhook-server, containerPort: 9443 }\n';
const KEY_VARIABLE = / {12}- name: METALLB_ML_SECRET_KEY\n(?: {14}.*\n)+/;
const KEY_FILE = `            - { name: METALLB_ML_SECRET_KEY_PATH, value: /etc/ml_secret_key }
          volumeMounts:
            - { name: memberlist, mountPath: /etc/ml_secret_key, readOnly: true }
`;
const SPEAKER_POD = `      tolerations:
        - { key: node-role.kubernetes.io/master, operator: Exists, effect: NoSchedule }
        - { key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule }
      volumes:
        # The speakers wait until the controller has created this Secret.
        - { name: memberlist, secret: { secretName: memberlist } }
`;

export function metalLb(): string {
  const objects = textOf('metallb')
    .replace(/^# (?!Adapted).*\n/gm, '')
    .split('---\n')
    .filter((object) => !object.includes('\nkind: ConfigMap\n'))
    .map((object) =>
      object.replace('\nrules:\n', `$&${RULE}`).replace(':v0.12.1', ':v0.15.2').replace(', --config=config', ''),
    );
  return [...metalLbKinds(), ...objects.map(completed), textOf('metallb-webhook')].join('---\n');
}

/** Adds to the controller and the speakers what the sample's release does not have yet. */
function completed(object: string): string {
  const ports = '          ports:\n';
  if (object.includes('\nkind: Deployment\n')) return object.replace(ports, `${PROBE}$&${WEBHOOK_PORT}`);
  if (!object.includes('\nkind: DaemonSet\n')) return object;
  return object
    .replace(KEY_VARIABLE, KEY_FILE)
    .replace(ports, `${PROBE}$&`)
    .replace('      containers:\n', `${SPEAKER_POD}$&`);
}
