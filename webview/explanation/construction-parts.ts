// What the explanation shows about a cluster under construction: each part with its job, and the commands that add the
// next one.
import { html, nothing } from 'lit';
import { BUILD_WORDS } from '../../lab-cluster/pictures/architecture/subjects/construction-story.ts';
import type { Construction } from '../../lab-cluster/pictures/architecture/subjects/construction-types.ts';
import type { UserActions } from '../store/user-actions.ts';
import type { ViewData } from '../store/view-data.ts';
import type { Columns } from '../subjects/subject-kind.ts';
import { commandPart, section } from './inspector-parts.ts';

const stateWords = { absent: 'missing', starting: 'starting', running: 'running' } as const;
const allAtOnce =
  "ssh control-plane 'sysctl -w net.ipv4.ip_forward=1 && kubeadm init --pod-network-cidr=10.244.0.0/16'";

export function constructionColumns(
  { lesson }: ViewData,
  { parts, needed, missing, commands, added }: Construction,
  actions: UserActions,
): Columns {
  const items = needed.map((part) => {
    const { name, job } = BUILD_WORDS[part];
    return html`<li class=${parts[part] === 'running' ? 'on' : ''}><span>${name}, to ${job}: <b>${stateWords[parts[part]]}</b></span></li>`;
  });
  const list = section('A cluster needs', html`<ol class="steps">${items}</ol>`);
  // The task of a lesson is to find these commands.
  if (lesson !== undefined) return [[list], []];
  const next = commandPart(commands.join('\n'), actions.copy, `To add ${BUILD_WORDS[missing].name}`);
  return [
    [
      list,
      next,
      added === 0 ? commandPart(allAtOnce, actions.copy, 'Or build the whole control plane at once') : nothing,
    ],
    [],
  ];
}
