// The commands of the real helm that this one lacks. Each says why.
import { fail } from '../../kubectl/cli/errors.ts';

const REASONS = new Map([
  ['completion', 'Tab completes helm without it'],
  ['diff', 'it is a plugin. Compare "helm get manifest" with "helm template", or use Diff on the chart in the editor'],
  ['plugin', 'this helm runs no plugins'],
  ['push', 'no registry has charts. "helm package" makes a file that you can install'],
  ['registry', 'no registry has charts'],
  ['verify', 'this helm neither signs charts nor checks signatures'],
]);

export function refuseIfAbsent(name: string): void {
  const reason = REASONS.get(name);
  if (reason !== undefined) fail(`helm ${name} is not simulated: ${reason}`);
}
