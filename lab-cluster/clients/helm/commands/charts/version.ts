// `helm version`: names the release of Helm that is simulated.
import { GoObject } from '../../../go-template/values.ts';
import { defineHelmCommand } from '../../cli/command.ts';
import { HELM_BUILD } from '../../render/capabilities.ts';
import { executeText } from '../releases/execute-text.ts';

export const version = defineHelmCommand({
  name: 'version',
  summary: 'Print the version of Helm that this program simulates',
  argumentCount: [0, 0],
  flags: {
    short: { type: 'boolean', help: 'Print only the number.' },
    template: { type: 'string', help: 'A Go template for the output, such as {{.Version}}.' },
  },
  *run(ctx, { flags }) {
    const build = new GoObject({ type: 'version.BuildInfo', fields: new Map(Object.entries(HELM_BUILD)) });
    if (flags.template !== '') return yield* ctx.print(executeText(ctx, '_', flags.template, build));
    const fields = Object.entries(HELM_BUILD).map(([name, text]) => `${name}:"${text}"`);
    yield* ctx.print(flags.short ? `${HELM_BUILD.Version}\n` : `version.BuildInfo{${fields.join(', ')}}\n`);
  },
});
