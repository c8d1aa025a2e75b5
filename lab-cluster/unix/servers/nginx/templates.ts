// Writes configuration files from the templates in /etc/nginx/templates, as the entry point of the official image does.
import { resolverSettings } from '../../sockets/resolver.ts';
import type { Task } from '../../../base/sim/sim.ts';
import type { Process } from '../../program.ts';
import { substituteVariables } from '../../tools/text/envsubst.ts';

const SCRIPT = '20-envsubst-on-templates.sh';

/**
 * Only variables of the environment are replaced, so those of nginx stay. Simplified: without templates in further
 * folders.
 */
export function* fillTemplates(process: Process): Task<void> {
  const { files, environment } = process;
  // Models 15-local-resolvers.envsh. Simplified: also in releases that do not have that script yet.
  if (environment.get('NGINX_ENTRYPOINT_LOCAL_RESOLVERS'))
    environment.set('NGINX_LOCAL_RESOLVERS', resolverSettings(process).servers.join(' '));
  const from = environment.get('NGINX_ENVSUBST_TEMPLATE_DIR') ?? '/etc/nginx/templates';
  const to = environment.get('NGINX_ENVSUBST_OUTPUT_DIR') ?? '/etc/nginx/conf.d';
  const suffix = environment.get('NGINX_ENVSUBST_TEMPLATE_SUFFIX') ?? '.template';
  const names = files.list(from);
  for (const name of names.ok ? names.value : []) {
    const template = files.readFile(`${from}/${name}`);
    if (!name.endsWith(suffix) || !template.ok) continue;
    const path = `${to}/${name.slice(0, name.length - suffix.length)}`;
    const isWritten = files.writeFile(
      path,
      substituteVariables(template.value, environment, [...environment.keys()]),
    ).ok;
    const report = isWritten
      ? `Running envsubst on ${from}/${name} to ${path}`
      : `ERROR: ${from} exists, but ${to} is not writable`;
    yield* process.print(`${SCRIPT}: ${report}\n`);
    if (!isWritten) return;
  }
}
