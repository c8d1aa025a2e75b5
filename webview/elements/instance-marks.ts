// One mark for each instance of a component, with the shapes of etcd's members. Filled: it leads, or is a ready API server. Ring: it
// stands by. Dashed: it is not ready. Cross: it is down.
import { html, nothing, svg, type TemplateResult } from 'lit';
import type { ComponentRow } from '../../lab-cluster/index.ts';
import { apiLoadBalancer, apiServer, instancesOf, isComponentDown } from '../store/instances.ts';
import { icon } from '../theme/icons.ts';
import { addStyles } from '../theme/styles.ts';

const SHAPES = { leader: 'filled', ready: 'filled', standby: '', 'not ready': 'dashed' } as const;
/** The width of the load balancer's icon, with the spaces around it. */
const BALANCER_WIDTH = 26;

function pitchOf(instances: readonly ComponentRow[]): number {
  return instances.length > 4 ? 7 : 9;
}

/** 0 for a single process. */
export function marksWidth(components: readonly ComponentRow[], component: string): number {
  const instances = instancesOf(components, component);
  return instances.length === 0 ? 0 : instances.length * pitchOf(instances) + (component === apiServer ? BALANCER_WIDTH : 6);
}

export function instanceMarks(components: readonly ComponentRow[], component: string): TemplateResult | typeof nothing {
  const instances = instancesOf(components, component);
  if (instances.length === 0) {
    return nothing;
  }
  const pitch = pitchOf(instances);
  const marks = instances.map(({ up, standing = 'standby' }, index) => {
    const x = index * pitch + 4;
    return up
      ? svg`<circle class=${SHAPES[standing]} cx=${x} cy="5" r=${pitch / 3}/>`
      : svg`<path class="down" d="M${x - 2.5} 2.5l5 5m0-5l-5 5"/>`;
  });
  const balancer = icon('balancer', isComponentDown(components, apiLoadBalancer) ? 'size-14 bad' : 'size-14');
  return html`<span class="instances">${component === apiServer ? balancer : nothing}<svg class="instance-marks"
    width=${instances.length * pitch} height="10" aria-hidden="true">${marks}</svg></span>`;
}

addStyles(`
.instances{display:inline-flex;gap:4px;align-items:center;justify-content:center;flex:none}
.instance-marks{fill:none;stroke:var(--mute);stroke-width:1.2}
.instance-marks .filled{fill:var(--fg);stroke:var(--fg)}
.instance-marks .dashed{stroke-dasharray:2 2}
.instance-marks .down{stroke:var(--bad);stroke-width:1.5}
`);
