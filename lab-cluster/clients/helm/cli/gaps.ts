// The commands and flags of the real helm that this one lacks. testing/real-commands/ checks that none is forgotten.
import type { Gap } from '../../../base/text/commands/gaps.ts';

export const helmGaps: readonly Gap[] = [
  {
    commands: ['diff'],
    advice: 'it is a plugin. Compare "helm get manifest" with "helm template", or use Diff on the chart in the editor',
  },
  { commands: ['docs'], advice: 'use "helm COMMAND --help"' },
  {
    commands: ['list'],
    flags: '--all -a',
    advice: 'only Helm 3 has it. Leave it out, because Helm 4 lists releases of every status',
  },
  { commands: ['plugin'], advice: 'this helm runs no plugins. "helm --help" lists its commands' },
  { commands: ['push'], advice: 'this helm uploads nothing. "helm package" makes a file that you can install' },
  { commands: ['registry'], advice: 'this helm pulls only public charts, which need no login' },
  { commands: ['template'], flags: '--hide-notes', advice: 'leave it out. This command prints no notes' },
  { commands: ['verify'], advice: 'this helm neither signs charts nor checks signatures. Skip this step' },
];
