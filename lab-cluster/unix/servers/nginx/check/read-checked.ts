// Reads a configuration and checks it as `nginx -t` does. What it cannot check becomes a warning, and never an error.
import { distance } from '../../../../base/text/commands/suggestions.ts';
import type { Bytes, Process } from '../../../program.ts';
import { ConfigurationError, type Directive, type Inspector, readConfiguration, reject } from '../configuration.ts';
import { isCovered } from '../directives.ts';
import { isBefore } from '../tls-versions.ts';
import { checkArguments } from './arguments.ts';
import { allForms, type Context, type Form, isOfLoadableModule, isOfUncheckedModule } from './directive-table.ts';
import { checkInBlock, checkServers } from './relations.ts';
import { hasUncheckedValue } from './unchecked-values.ts';
import { checkVariables } from './variable-names.ts';

interface Checked {
  readonly directives: readonly Directive[];
  /** What is not simulated. */
  readonly warnings: readonly string[];
  /** The real nginx may reject their values. */
  readonly unchecked?: readonly Directive[];
}

interface Reading {
  readonly process: Process;
  readonly warnings: string[];
  /** The directives of the table, and the entries of maps. */
  readonly seen: Directive[];
  /** Such a module can add any directive and any variable. */
  hasUnknownModule: boolean;
}

const SCRIPTS = '/docker-entrypoint.d';
const CONTEXTS: Readonly<Record<string, Context>> = {
  events: 'e',
  http: 'h',
  server: 's',
  location: 'l',
  limit_except: 'x',
  upstream: 'u',
};
const ANYTHING: Inspector = { inspect: () => ANYTHING };

export function readChecked(process: Process, path: Bytes): Checked {
  try {
    return readStrictly(process, path);
  } catch (error) {
    if (!(error instanceof ConfigurationError) || !mayScriptRepair(process)) throw error;
    const warning = `the scripts in ${SCRIPTS}, and assumes that they repair this: ${error.message}`;
    return { directives: readConfiguration(process.files, path), warnings: [warning] };
  }
}

/** A script can edit the configuration, and one that ends in .envsh can set the variables of a template. */
function mayScriptRepair({ files }: Process): boolean {
  const names = files.list(SCRIPTS);
  return (names.ok ? names.value : []).some((name) => {
    const script = files.readFile(`${SCRIPTS}/${name}`);
    return name.endsWith('.envsh') || (script.ok && /\/etc\/nginx|\.conf\b/.test(script.value));
  });
}

function readStrictly(process: Process, path: Bytes): Checked {
  const reading: Reading = { process, warnings: [], seen: [], hasUnknownModule: false };
  const { warnings, seen } = reading;
  const directives = readConfiguration(process.files, path, blockInspector(reading, 'm'));
  checkServers(seen, directives.find(({ name }) => name === 'http')?.block ?? []);
  if (!reading.hasUnknownModule) checkVariables(seen);
  const daemon = directives.find(({ name }) => name === 'daemon');
  if (daemon && process.argv.some((word) => /\bdaemon\s/.test(word))) reject(daemon, '"daemon" directive is duplicate');
  // Simplified: the image's own command has `-g "daemon off;"`, but here it looks like a plain `nginx`.
  if (daemon && process.pid === process.system.firstPid && process.argv.length === 1)
    warnings.push(`the directive "daemon" in ${daemon.at}, which is a duplicate with the image's default command`);
  return {
    directives,
    warnings,
    unchecked: seen.filter((each) => hasUncheckedValue(each, process.files, path.replace(/\/[^/]*$/, ''))),
  };
}

function blockInspector(reading: Reading, context: Context, parent?: Directive): Inspector {
  const before: Directive[] = [];
  return {
    inspect(directive) {
      const { name, at } = directive;
      const form = formOf(reading, directive, context);
      if (form === undefined || !isCovered(name) || name === 'load_module')
        reading.warnings.push(`the directive "${name}" in ${at}`);
      if (name === 'load_module') reading.hasUnknownModule = true;
      if (form === undefined) return ANYTHING;
      checkShape(directive, form);
      const isSingle = form.type.includes('|') ? form.counts === '1' : form.type !== '';
      if (isSingle && before.some((each) => each.name === name)) reject(directive, `"${name}" directive is duplicate`);
      checkArguments(directive, form);
      checkInBlock(directive, before, parent);
      before.push(directive);
      reading.seen.push(directive);
      if (name === 'map') return mapInspector(reading);
      const inner = name === 'if' ? (context === 's' ? 'i' : 'j') : CONTEXTS[name];
      return inner === undefined ? ANYTHING : blockInspector(reading, inner, directive);
    },
  };
}

function mapInspector({ seen }: Reading): Inspector {
  return {
    inspect(entry) {
      const { name, values, block } = entry;
      if (block !== undefined) reject(entry, 'unexpected "{"');
      if (values.length !== 1 && name !== 'hostnames' && name !== 'volatile')
        reject(entry, 'invalid number of the map parameters');
      seen.push({ ...entry, name: '', values: [name, ...values] });
      return ANYTHING;
    },
  };
}

/** Undefined for a directive that the table lacks, and the real program may have. */
function formOf(reading: Reading, directive: Directive, context: Context): Form | undefined {
  const { name } = directive;
  const forms = allForms().filter((form) => form.name === name);
  const [minor = 0, patch = 0] = forms[0]?.since ?? [];
  if (forms.length === 0 ? !mayExist(reading, name) : isBefore(reading.process, minor, patch))
    reject(directive, `unknown directive "${name}"`);
  if (forms.length > 0)
    return (
      forms.find(({ contexts }) => contexts.includes(context)) ??
      reject(directive, `"${name}" directive is not allowed here`)
    );
  reading.hasUnknownModule = true;
  return undefined;
}

function mayExist({ process, seen }: Reading, name: Bytes): boolean {
  if (!/^[a-z]\w*$/i.test(name)) return false;
  if (isOfUncheckedModule(name)) return true;
  // Only the official image names its release, and we know only its modules.
  const isOfficial = process.environment.has('NGINX_VERSION');
  if (name === 'ssl') return !isOfficial || isBefore(process, 25, 1);
  const loadsModule =
    seen.some((each) => each.name === 'load_module') || process.argv.some((word) => word.includes('load_module'));
  if (isOfLoadableModule(name)) return loadsModule || !isOfficial;
  const mayHaveModule = loadsModule || (!isOfficial && name.includes('_'));
  return mayHaveModule && !allForms().some((form) => distance(form.name, name) <= (name.length > 8 ? 2 : 1));
}

function checkShape(directive: Directive, { counts }: Form): void {
  const { name, values, block } = directive;
  if (block !== undefined && !counts.includes('{')) reject(directive, `directive "${name}" is not terminated by ";"`);
  if (block === undefined && counts.includes('{')) reject(directive, `directive "${name}" has no opening "{"`);
  const fits = counts.includes('+')
    ? values.length >= Number(counts[0])
    : counts.split('').includes(String(values.length));
  if (!fits) reject(directive, `invalid number of arguments in "${name}" directive`);
}
