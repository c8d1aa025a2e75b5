// Replaces the card while the machines have no cluster: what to type, and which parts kubeadm has brought to life.
import { html, type TemplateResult } from 'lit';
import type { LabState } from '../../lab-cluster/host/protocol.ts';
import type { Picture } from '../store/picture.ts';
import { addStyles } from '../theme/styles.ts';
import { bootList } from './start-panel.ts';

/** The parts of the first control plane, from the processes that run. Undefined once there is a node, and with a cloud provider. */
export function buildSteps({ components, nodes, loops, namespaces }: Picture): LabState['boot'] | undefined {
  if (nodes.length > 0 || loops.length > 0 || !components.some(({ name }) => name === 'router')) return undefined;
  const running = (pattern: RegExp) => components.filter(({ name, up }) => up && pattern.test(name));
  const watches = (pattern: RegExp): boolean => running(pattern).some((component) => component.watches.length > 0);
  const step = (part: string, done: boolean) => ({ part, done, text: done ? 'runs' : 'not started' });
  return [
    step('kubelet', running(/^kubelet\//).length > 0),
    step('etcd', running(/^etcd-/).length > 0),
    step('API server', running(/^kube-apiserver/).length > 0 && namespaces.length > 0),
    step('Scheduler', watches(/^kube-scheduler/)),
    step('Controllers', watches(/^kube-controller-manager/)),
  ];
}

/** `hasHints`: false in a lesson, drill or exam, whose task says what to do. */
export function buildPanel(boot: LabState['boot'], { hasHints }: { readonly hasHints: boolean }): TemplateResult {
  const hints = html`<p class="muted">Build one in the Kubelab terminal:</p>
    <ul class="build-commands">
      <li><code>ssh control-plane</code></li>
      <li><code>sysctl -w net.ipv4.ip_forward=1</code></li>
      <li><code>kubeadm init --pod-network-cidr=10.244.0.0/16</code></li>
    </ul>`;
  const hasBegun = boot.some(({ done }) => done);
  return html`<section class="start-panel" tabindex="0" aria-label="Start">
    <b>${hasBegun ? 'The control plane is starting' : 'These machines have no cluster yet'}</b>
    ${hasHints && !hasBegun ? hints : bootList({ boot })}
  </section>`;
}

addStyles(`
.build-commands{margin:0;padding:0;list-style:none;display:grid;font-size:11px;line-height:14px}
.build-commands code{overflow-wrap:anywhere}
`);
