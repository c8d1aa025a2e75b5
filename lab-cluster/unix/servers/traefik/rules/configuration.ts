// Finds the options of a Traefik process. It takes them from one source: a file, or else its flags, or else its
// variables.
import { parse } from 'yaml';
import { parseToml } from '../../../../base/text/toml.ts';
import { isInSection } from './option-names.ts';
import { type OptionValues, valuesOfFlags } from './options.ts';

export interface Invocation {
  readonly argv: readonly string[];
  readonly variables: ReadonlyMap<string, string>;
  readonly readFile: (path: string) => string | undefined;
}

const USUAL_FILES = ['toml', 'yaml', 'yml'].map((ending) => `/etc/traefik/traefik.${ending}`);
const VARIABLE = 'TRAEFIK_';

/** Traefik reads the first of these files that exists. */
export function configurationPaths(argv: readonly string[]): readonly string[] {
  return [valuesOfFlags(argv).get('configfile') ?? [], USUAL_FILES].flat();
}

/** Returns the parser's message if the file is not valid. */
export function optionValuesOf({ argv, variables, readFile }: Invocation): OptionValues | string {
  const flags = valuesOfFlags(argv);
  for (const path of configurationPaths(argv)) {
    const content = readFile(path);
    if (content !== undefined) return valuesOfFile(path, content);
  }
  if (flags.size > 0) return flags;
  const own = [...variables].filter(([name]) => name.startsWith(VARIABLE));
  return ownSections(
    own.map(([name, value]) => [name.slice(VARIABLE.length).toLowerCase().replaceAll('_', '.'), value]),
  );
}

function valuesOfFile(path: string, text: string): OptionValues | string {
  const content = path.endsWith('.toml') ? parseToml(text) : parseYaml(text);
  return typeof content === 'string' ? content : ownSections(flattened(content, []));
}

function ownSections(options: readonly (readonly [string, string])[]): OptionValues {
  return new Map(options.filter(([name]) => isInSection(name)));
}

function parseYaml(text: string): object | string {
  try {
    // JSON has no room for an alias that contains itself.
    return { ...(JSON.parse(JSON.stringify(parse(text, { logLevel: 'error', merge: true }) ?? {})) as object) };
  } catch (error) {
    return `yaml: ${String((error as Error).message).split('\n')[0]}`;
  }
}

/** An empty section counts like a flag without a value. */
function flattened(value: unknown, path: readonly string[]): readonly (readonly [string, string])[] {
  const name = path.join('.').toLowerCase();
  if (Array.isArray(value)) return [[name, value.join()]];
  if (typeof value !== 'object') return [[name, typeof value === 'string' ? value : JSON.stringify(value)]];
  const entries = Object.entries(value ?? {});
  return entries.length === 0 ? [[name, 'true']] : entries.flatMap(([key, each]) => flattened(each, [...path, key]));
}
