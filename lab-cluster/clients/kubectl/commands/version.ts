// `kubectl version`: prints the versions of kubectl and of the server.
import { yamlText } from '../../../api/shared/yaml/yaml-text.ts';
import { defineCommand } from '../cli/command.ts';
import { accepted } from '../cli/context.ts';
import { caught, fail, failIfAny, type KubectlError } from '../cli/errors.ts';
import { structJsonText } from '../../../api/shared/go/go-values.ts';
import { stringAt } from '../values.ts';

export const version = defineCommand({
  name: 'version',
  summary: 'Print the client and server version information',
  flags: {
    client: { type: 'boolean', help: 'Print only the version of the client.' },
    output: { type: 'string', short: 'o', values: ['yaml', 'json'], help: 'The output format: yaml or json.' },
  },
  *run(ctx, { args, flags }) {
    if (args.length > 0) fail(`extra arguments: [${args.join(' ')}]`);
    if (!['', 'yaml', 'json'].includes(flags.output)) fail("--output must be 'yaml' or 'json'");
    let serverVersion: unknown;
    const errors: KubectlError[] = [];
    try {
      const response = flags.client ? undefined : accepted(yield* ctx.send({ method: 'GET', path: '/version' }));
      serverVersion = response?.raw === undefined ? response?.body : JSON.parse(response.raw.text);
    } catch (error) {
      errors.push(caught(error));
    }
    const gitVersion = ctx.release.version;
    const kustomizeVersion = ctx.release.has('Kustomize58') ? 'v5.8.1' : 'v5.7.1';
    const [major, minor] = gitVersion.slice(1).split('.');
    const versions = {
      clientVersion: { major, minor, gitVersion, platform: 'linux/amd64' },
      kustomizeVersion,
      serverVersion,
    };
    const server = serverVersion === undefined ? '' : `Server Version: ${stringAt(serverVersion, 'gitVersion')}\n`;
    if (flags.output === '')
      yield* ctx.print(`Client Version: ${gitVersion}\nKustomize Version: ${kustomizeVersion}\n${server}`);
    else yield* ctx.print(`${flags.output === 'json' ? structJsonText(versions, 2) : yamlText(versions)}\n`);
    failIfAny(errors);
    const serverMinor = stringAt(serverVersion, 'gitVersion')?.split('.')[1] ?? minor;
    if (Math.abs(Number(serverMinor) - Number(minor)) <= 1) return;
    const skew = `version difference between client (1.${minor}) and server (1.${serverMinor}) exceeds the supported minor version skew of +/-1`;
    if (ctx.globals['warnings-as-errors']) fail(skew);
    yield* ctx.warn(skew);
  },
});
