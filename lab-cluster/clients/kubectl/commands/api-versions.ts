// `kubectl api-versions`: lists the groups and versions of the server.
import { defineCommand } from '../cli/command.ts';
import { discoverAgain } from '../cli/discovery.ts';
import { apiVersionOf } from '../resources.ts';

export const apiVersions = defineCommand({
  name: 'api-versions',
  summary: 'Print the supported API versions on the server, in the form of "group/version"',
  *run(ctx, { args }) {
    if (args.length > 0) throw ctx.usageError(`unexpected arguments: [${args.join(' ')}]`);
    const versions = new Set((yield* discoverAgain(ctx)).map(apiVersionOf));
    yield* ctx.print(`${[...versions].sort().join('\n')}\n`);
  },
});
