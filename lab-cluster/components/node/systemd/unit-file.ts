// Reads a service's unit file with its drop-ins. Models systemd.unit(5) and systemd.service(5) of systemd 252.
import { toText } from '../../../unix/bytes.ts';
import type { HostReader } from '../host-reader.ts';
import { splitWords } from './command-line.ts';
import { OTHER_KEYS } from './unit-keys.ts';

export const ADMIN_UNITS = '/etc/systemd/system';
export const PACKAGE_UNITS = '/usr/lib/systemd/system';
/** A file in an earlier folder hides one with the same name in a later folder. */
export const UNIT_FOLDERS: readonly string[] = [ADMIN_UNITS, '/run/systemd/system', PACKAGE_UNITS];

export interface UnitSource {
  readonly path: string;
  readonly text: string;
}

export interface Unit {
  /** Without `.service`. */
  readonly name: string;
  readonly load: 'loaded' | 'not-found' | 'masked' | 'bad-setting';
  /** The unit file, then its drop-ins. */
  readonly sources: readonly UnitSource[];
  /** The values of each key. An empty assignment forgets the earlier ones. */
  readonly values: ReadonlyMap<string, readonly string[]>;
  /** What systemd logs when it loads the unit. */
  readonly problems: readonly string[];
}

const KEYS: Readonly<Record<string, readonly string[]>> = {
  Unit: ['Description', 'Documentation', 'StartLimitIntervalSec', 'StartLimitInterval', 'StartLimitBurst'],
  Service: [
    ...[
      'Type',
      'ExecStart',
      'ExecStartPre',
      'Environment',
      'EnvironmentFile',
      'WorkingDirectory',
      'Restart',
      'RestartSec',
    ],
    ...['RemainAfterExit', 'StartLimitInterval', 'StartLimitBurst'],
  ],
  Install: ['WantedBy'],
};

const CHOICES: Readonly<Record<string, readonly [what: string, allowed: RegExp]>> = {
  Restart: ['service restart specifier', /^(?:no|always|on-(?:success|failure|abnormal|abort|watchdog))$/],
  RestartSec: ['sec value', /^(?:$|\d|infinity$)/],
  Type: ['service type', /^(?:simple|exec|forking|oneshot|dbus|notify|idle)$/],
};

/** The name of the unit for which `name` may be an alias. */
export function unitNamed(files: HostReader, name: string): string {
  const target = UNIT_FOLDERS.map((folder) => files.linkTarget(`${folder}/${name}.service`)).find(
    (found) => found !== undefined,
  );
  return /([^/]+)\.service$/.exec(target ?? '')?.[1] ?? name;
}

export function readUnit(files: HostReader, name: string): Unit {
  const without = { name, values: new Map(), problems: [] };
  for (const folder of UNIT_FOLDERS) {
    const path = `${folder}/${name}.service`;
    const content = files.linkTarget(path) === '/dev/null' ? ({ ok: true, value: '' } as const) : files.read(path);
    if (!content.ok) continue;
    if (content.value === '') return { ...without, load: 'masked', sources: [{ path, text: '' }] };
    return parseOnce(name, [{ path, text: toText(content.value) }, ...readDropIns(files, name)]);
  }
  return { ...without, load: 'not-found', sources: [] };
}

/** The value that counts of a key that has only one. */
export function valueOf({ values }: Pick<Unit, 'values'>, key: string): string | undefined {
  return values.get(key)?.at(-1);
}

/** The files with this ending in the folders, in the order of their names. */
export function readConfigurationFolders(files: HostReader, folders: readonly string[]): readonly UnitSource[] {
  const paths = new Map<string, string>();
  for (const folder of folders)
    for (const file of files.list(folder))
      if (file.endsWith('.conf') && !paths.has(file)) paths.set(file, `${folder}/${file}`);
  return [...paths.keys()].sort().flatMap((file) => {
    const path = paths.get(file) ?? '';
    const content = files.read(path);
    return content.ok ? [{ path, text: toText(content.value) }] : [];
  });
}

function readDropIns(files: HostReader, name: string): readonly UnitSource[] {
  return readConfigurationFolders(
    files,
    UNIT_FOLDERS.map((folder) => `${folder}/${name}.service.d`),
  );
}

/** All nodes of a cluster start with the same few units. */
const recentUnits: Unit[] = [];
const MAX_RECENT = 4;

function parseOnce(name: string, sources: readonly UnitSource[]): Unit {
  const isSame = ({ path, text }: UnitSource, at: number): boolean =>
    path === sources[at]?.path && text === sources[at].text;
  const known = recentUnits.find((unit) => unit.sources.length === sources.length && unit.sources.every(isSame));
  if (known !== undefined) return known;
  const unit = parseUnit(name, sources);
  if (recentUnits.push(unit) > MAX_RECENT) recentUnits.shift();
  return unit;
}

function parseUnit(name: string, sources: readonly UnitSource[]): Unit {
  const values = new Map<string, string[]>();
  const problems: string[] = [];
  let isBad = false;
  for (const { path, text } of sources) {
    let section: string | undefined;
    for (const [number, line] of linesOf(text)) {
      const complain = (message: string): void => void problems.push(`${path}:${number}: ${message}`);
      if (line.startsWith('[')) {
        section = line.slice(1, -1);
        isBad ||= !line.endsWith(']');
        if (!line.endsWith(']')) complain(`Invalid section header '${line}'`);
        else if (!Object.hasOwn(KEYS, section) && !section.startsWith('X-'))
          complain(`Unknown section '${section}'. Ignoring.`);
      } else if (section === undefined) complain('Assignment outside of section. Ignoring.');
      else if (Object.hasOwn(KEYS, section)) {
        const problem = assign(values, section, line);
        if (problem !== undefined) complain(problem);
      }
    }
  }
  const refusal = refusalOf(values);
  if (refusal !== undefined) problems.push(`${name}.service: ${refusal}`);
  return { name, load: isBad || refusal !== undefined ? 'bad-setting' : 'loaded', sources, values, problems };
}

/** Returns what is wrong with the line. */
function assign(values: Map<string, string[]>, section: string, line: string): string | undefined {
  const at = line.indexOf('=');
  if (at < 0) return "Missing '=', ignoring line.";
  const key = line.slice(0, at).trim();
  const value = line.slice(at + 1).trim();
  if (KEYS[section]?.includes(key) !== true) {
    const other = OTHER_KEYS[section];
    if (key.startsWith('X-') || other?.harmless.test(key) === true) return undefined;
    if (other?.notSimulated.test(key) === true) return `kubelab does not simulate ${key}=, so it has no effect.`;
    return `Unknown key '${key}' in section [${section}], ignoring.`;
  }
  const choice = CHOICES[key];
  if (choice !== undefined && !choice[1].test(value)) return `Failed to parse ${choice[0]}, ignoring: ${value}`;
  if (/^(?:Exec|Environment$)/.test(key) && splitWords(value) === undefined)
    return `${key === 'Environment' ? 'Invalid syntax' : 'Unbalanced quoting'}, ignoring: ${value}`;
  values.set(key, value === '' ? [] : [...(values.get(key) ?? []), value]);
  const wrong = key === 'Environment' ? splitWords(value)?.find((word) => !/^[A-Za-z_]\w*=/.test(word)) : undefined;
  return wrong === undefined ? undefined : `Invalid environment assignment, ignoring: ${wrong}`;
}

function refusalOf(values: Unit['values']): string | undefined {
  const count = values.get('ExecStart')?.length ?? 0;
  if (count === 0) return 'Service has no ExecStart=, ExecStop=, or SuccessAction=. Refusing.';
  if (count > 1 && valueOf({ values }, 'Type') !== 'oneshot')
    return 'Service has more than one ExecStart= setting, which is only allowed for Type=oneshot services. Refusing.';
  return undefined;
}

/** The lines that say something, with their numbers. A backslash at the end continues a line. */
function linesOf(text: string): readonly (readonly [number, string])[] {
  const lines: [number, string][] = [];
  let begun = '';
  for (const [index, raw] of `${text}\n`.split('\n').entries()) {
    const line = raw.trim();
    if (line.startsWith('#') || line.startsWith(';')) continue;
    if (line.endsWith('\\')) begun += `${line.slice(0, -1)} `;
    else {
      if (begun + line !== '') lines.push([index + 1, (begun + line).trim()]);
      begun = '';
    }
  }
  return lines;
}
