// Reads the ports and upstream hosts in the nginx configuration that a pod mounts. It does not validate the
// configuration.
import { isWithin } from '../../components/node/images/configured-by.ts';
import type { ContainerSettings, Setting } from './container-settings.ts';

export interface NginxDirective {
  readonly name: string;
  readonly values: readonly string[];
  /** The directive whose block has it, or ''. */
  readonly parent: string;
  readonly file: Setting;
}

export interface NginxSettings {
  readonly directives: readonly NginxDirective[];
  /** Whether the server of the image, in conf.d/default.conf, still counts. */
  readonly hasDefaultServer: boolean;
  /** False if nginx may also read files that the objects do not show. */
  readonly isComplete: boolean;
}

const FOLDER = '/etc/nginx';
const MAIN = `${FOLDER}/nginx.conf`;
const DEFAULT_SERVER = `${FOLDER}/conf.d/default.conf`;
const TEMPLATE = /^\/etc\/nginx\/templates\/(.+)\.template$/;
const TOKEN = /#[^\n]*|[{};]|"[^"]*"|'[^']*'|(?:\$\{\w*\}|[^\s{};])+/g;

/** Follows the includes from nginx.conf on, as the official image has them. */
export function nginxSettingsOf(settings: ContainerSettings, mountPaths: readonly string[]): NginxSettings {
  const files = withTemplates(settings);
  const directives: NginxDirective[] = [];
  const isReplaced = files.has(DEFAULT_SERVER) || mountPaths.some((path) => isWithin(DEFAULT_SERVER, path));
  let hasDefaultServer = false;
  let isComplete = !settings.unknownMounts.some(
    (path) => isWithin(path, FOLDER) && !/cert|ssl|tls|secret|html|log/.test(path),
  );
  const queue = files.has(MAIN) ? [MAIN] : [`${FOLDER}/conf.d/*.conf`];
  for (const pattern of queue) {
    hasDefaultServer ||= !isReplaced && matches(pattern, DEFAULT_SERVER);
    if (pattern.includes('$') || settings.unknownMounts.some((path) => isWithin(pattern, path))) isComplete = false;
    for (const [path, file] of files) {
      if (!matches(pattern, path)) continue;
      files.delete(path);
      for (const directive of directivesOf(file)) {
        directives.push(directive);
        const [value = ''] = directive.values;
        if (directive.name === 'include') queue.push(value.startsWith('/') ? value : `${FOLDER}/${value}`);
      }
    }
  }
  return { directives, hasDefaultServer, isComplete };
}

/** The start script of the image fills variables into the templates, and writes them to conf.d. */
function withTemplates({ files, variables }: ContainerSettings): Map<string, Setting> {
  const all = new Map(files);
  for (const [path, file] of files) {
    const name = TEMPLATE.exec(path)?.[1];
    if (name === undefined) continue;
    let { isSecret } = file;
    const text = file.text.replace(/\$\{?(\w+)\}?/g, (written, variable: string) => {
      isSecret ||= variables.get(variable)?.isSecret === true;
      return variables.get(variable)?.text ?? written;
    });
    all.set(`${FOLDER}/conf.d/${name}`, { ...file, text, isSecret });
  }
  return all;
}

function matches(pattern: string, path: string): boolean {
  const [before = '', after] = pattern.split('*');
  return after === undefined ? path === pattern : path.startsWith(before) && path.endsWith(after);
}

function directivesOf(file: Setting): readonly NginxDirective[] {
  const directives: NginxDirective[] = [];
  const open: string[] = [];
  let words: string[] = [];
  for (const [token] of file.text.matchAll(TOKEN)) {
    if (token.startsWith('#')) continue;
    if (token === '}') open.pop();
    else if (token !== ';' && token !== '{') words.push(token.replace(/^["']|["']$/g, ''));
    else {
      const [name = '', ...values] = words;
      directives.push({ name, values, parent: open.at(-1) ?? '', file });
      if (token === '{') open.push(name);
      words = [];
    }
  }
  return directives;
}
