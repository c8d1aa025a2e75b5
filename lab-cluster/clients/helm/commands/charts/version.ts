// `helm version`: names the release of Helm that is simulated.
import { defineHelmCommand } from '../../cli/command.ts';
import { HELM_BUILD } from '../../render/capabilities.ts';

export const version = defineHelmCommand({
  name: 'version',
  summary: 'Print the version of Helm that this program simulates',
  argumentCount: [0, 0],
  flags: {
    short: { type: 'boolean', help: 'Print only the number.' },
  },
  *run(ctx, { flags }) {
    const fields = Object.entries(HELM_BUILD).map(([name, text]) => `${name}:"${text}"`);
    yield* ctx.print(flags.short ? `${HELM_BUILD.Version}\n` : `version.BuildInfo{${fields.join(', ')}}\n`);
  },
});
