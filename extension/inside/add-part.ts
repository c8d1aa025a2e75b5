// Types the commands that add the next part to a cluster under construction, so that the user sees what it takes.
import type { BuildPart } from '../../lab-cluster/pictures/architecture/subjects/construction-types.ts';
import type { App } from '../app.ts';

/** The commands come from the cluster, never from the view. A part that is already on its way is left alone. */
export async function addPart({ lab, terminals }: App, part: BuildPart): Promise<void> {
  const { construction } = await lab.call('picture', { cursor: { at: 'live' } });
  if (construction?.missing !== part || construction.commands.length === 0) return;
  if (lab.state?.paused === true) await lab.call('resume', null);
  await terminals.runAction(construction.commands.join('\n'));
}
