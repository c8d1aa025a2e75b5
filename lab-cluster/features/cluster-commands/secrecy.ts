// Says what the commands of `kubelab` may print during a drill or an exam.
import type { Cluster } from '../../cluster/cluster-types.ts';
import type { CompleteWalk } from '../../cluster/observe/observe-request.ts';
import type { Flow } from '../../pictures/flow-types.ts';
import type { ClusterCommand, PacketArguments } from './arguments.ts';

/** The commands of the terminal that work on the user's files. */
export type FileCommand = 'confirm' | 'explain' | 'test' | 'try' | 'what-if';
type CommandName = ClusterCommand['command'] | FileCommand;

/** A drill or an exam refuses what exists to show causes. The other commands get their answers without them. */
const REVEALS_CAUSES: Readonly<Record<CommandName, 'always' | 'in its picture' | 'never'>> = {
  explain: 'always',
  flow: 'always',
  test: 'always',
  try: 'always',
  'what-if': 'always',
  why: 'in its picture',
  packet: 'in its picture',
  component: 'never',
  confirm: 'never',
  'control-plane': 'never',
  fault: 'never',
  machine: 'never',
  traffic: 'never',
  worker: 'never',
};

/** Undefined if the simulated terminal may run `kubelab` with these arguments. */
export function whyRefused({ faults }: Cluster, [name = '', ...words]: readonly string[]): string | undefined {
  const reveals = faults.hidesCauses ? REVEALS_CAUSES[name as CommandName] : 'never';
  if (reveals === 'always') return refusalOf(`"kubelab ${name}"`);
  const wantsPicture = words.some((word) => word.startsWith('--picture'));
  return reveals === 'in its picture' && wantsPicture ? refusalOf('--picture') : undefined;
}

/**
 * The flow whose steps `kubelab packet` may print and draw. Throws an error for a picture that it may not draw, because
 * the installed command gets here without passing `whyRefused`.
 */
export function printedFlow(walk: CompleteWalk, { picture }: PacketArguments): Flow | undefined {
  if (walk.hidesCauses !== true) return walk.flow;
  if (picture !== undefined) throw new Error(refusalOf('--picture'));
  return undefined;
}

function refusalOf(part: string): string {
  return `drills and mock exams have no ${part}, because it would show the causes`;
}
