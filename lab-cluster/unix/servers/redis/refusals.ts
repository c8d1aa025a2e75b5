// Decides whether a Redis server refuses to start with its directives, and what it then prints.
import { errorText } from '../../files/error-text.ts';
import type { Bytes, Process } from '../../program.ts';
import { isUnknownName } from './directive-names.ts';
import { BAD_DIRECTIVE, type Directive, problemOf } from './directives.ts';
import type { RedisSettings } from './settings.ts';

/** Bitnami's start scripts create their folders. */
const OF_BITNAMI = /^(?:\/opt)?\/bitnami\//;

/** Simplified: the lines of the log lack the process and the time. */
export function refusalOf(process: Process, settings: RedisSettings, version: Bytes): Bytes | undefined {
  const unknown = unknownDirectives(process, settings.directives);
  // Redis 8 first keeps an unknown name with a value for its modules.
  const isRefusedLater = ({ values }: Directive): boolean => values.length > 0 && Number.parseInt(version, 10) >= 8;
  for (const directive of settings.directives) {
    const isBad = unknown.includes(directive) && !isRefusedLater(directive);
    const problem = isBad ? BAD_DIRECTIVE : (problemOf(directive) ?? folderProblem(process, directive));
    if (problem === undefined) continue;
    const head = `\n*** FATAL CONFIG FILE ERROR (Redis ${version}) ***`;
    return `${head}\nReading the configuration file, at line ${directive.line}\n>>> '${directive.text}'\n${problem}\n`;
  }
  if (unknown.length === 0) return logProblem(process, settings, version);
  return [
    '# Unresolved Configuration(s) Detected:\n',
    ...unknown.map(({ text }) => `# >>> '${text}'\n`),
    '# Module Configuration detected without loadmodule directive or no ApplyConfig call: aborting\n',
  ].join('');
}

/** A module can have any name for its settings, and an included file can load one. */
function unknownDirectives({ environment }: Process, directives: readonly Directive[]): readonly Directive[] {
  const mayHaveModules = directives.some(({ name }) => name === 'loadmodule' || name === 'include');
  const version = mayHaveModules ? undefined : environment.get('REDIS_VERSION');
  return directives.filter(({ name }) => isUnknownName(name, version));
}

/** The server enters the folder of `dir` as soon as it reads that line. In other images, the folder may exist. */
function folderProblem(process: Process, { name, values: [folder = ''] }: Directive): string | undefined {
  if (name !== 'dir' || OF_BITNAMI.test(folder)) return undefined;
  const found = process.files.facts(folder);
  if (found.ok) return found.value.type === 'folder' ? undefined : errorText('ENOTDIR');
  if (isOfficialImage(process)) return errorText(found.error);
  process.record({ type: 'directives', names: ['dir'] });
  return undefined;
}

/** With `appendonly`, the server creates its log at the start. Simplified: only a read-only folder prevents that. */
function logProblem(process: Process, settings: RedisSettings, version: Bytes): Bytes | undefined {
  if (settings.get('appendonly') !== 'yes' || !isOfficialImage(process)) return undefined;
  const folder = `${settings.get('dir')}/appendonlydir`;
  const made = process.files.makeFolder(folder);
  // Simplified: the folder appears only with the first write.
  if (made.ok) process.files.removeFolder(folder);
  if (made.ok || made.error !== 'EROFS') return undefined;
  const action = Number.parseInt(version, 10) < 7 ? 'the append-only file' : 'or create append-only dir appendonlydir';
  return `# Can't open ${action}: ${errorText(made.error)}\n`;
}

/** Only the folders of this image are all known. */
function isOfficialImage({ environment }: Process): boolean {
  return environment.has('REDIS_VERSION');
}
