// Collects the data of a ConfigMap or Secret from literals, files and env files, for `kubectl create`.
import { configMapKey } from '../../../api/shared/names/names.ts';
import { base64OfLatin } from '../../../base/text/base64.ts';
import { encodingProblem, sourceTextAsUtf8 } from '../../../base/text/file-text.ts';
import { toBytes, toText } from '../../../unix/bytes.ts';
import { errorText } from '../../../unix/files/error-text.ts';
import type { Bytes, Process } from '../../../unix/program.ts';
import { fail } from '../cli/errors.ts';
import { readBytes } from '../cli/files.ts';
import type { JsonMap } from '../values.ts';
import { cut } from '../write/flag-values.ts';

/** The parts of a process that generators of data need. */
type FileReader = Pick<Process, 'files'> & { readonly environment: { get(name: string): string | undefined } };

export interface DataSources {
  readonly 'from-file': readonly string[];
  readonly 'from-literal': readonly string[];
  readonly 'from-env-file': readonly string[];
  /** Fails for a name that an env file may not have. */
  readonly checkName?: (name: string) => void;
}

type Entry = readonly [key: string, value: Bytes];

/** Returns the fields `data` and `binaryData`. `name` is the object's, for errors. */
export function dataFields(
  process: FileReader,
  kind: 'ConfigMap' | 'Secret',
  name: string,
  sources: DataSources,
): JsonMap {
  const entries = [
    ...sources['from-file'].flatMap((source) => fromFile(process, source)),
    ...sources['from-literal'].map(fromLiteral),
    ...sources['from-env-file'].flatMap((path) => fromEnvFile(process, path, sources.checkName)),
  ];
  for (const [index, [key]] of entries.entries()) {
    const problems = configMapKey(key).join(kind === 'Secret' ? ';' : ',');
    const quoted = JSON.stringify(key);
    if (problems !== '')
      fail(
        `${quoted} ${kind === 'Secret' ? 'is not valid key name for a Secret' : 'is not a valid key name for a ConfigMap:'} ${problems}`,
      );
    if (entries.findIndex(([other]) => other === key) === index) continue;
    const exists = 'another key by that name already exists';
    fail(
      kind === 'Secret'
        ? `cannot add key ${key}, ${exists}`
        : `cannot add key ${quoted}, ${exists} in Data for ConfigMap "${name}"`,
    );
  }
  const mapOf = (some: readonly Entry[], encode: (value: Bytes) => string): JsonMap =>
    Object.fromEntries(some.map(([key, value]) => [key, encode(value)]));
  if (kind === 'Secret') return { data: mapOf(entries, base64OfLatin) };
  const isText = ([, value]: Entry): boolean => toBytes(toText(value)) === value;
  const binary = entries.filter((entry) => !isText(entry));
  return {
    data: mapOf(entries.filter(isText), toText),
    ...(binary.length > 0 && { binaryData: mapOf(binary, base64OfLatin) }),
  };
}

function fromLiteral(source: string): Entry {
  const [key, value] = cut(source, '=');
  return key === '' || value === undefined
    ? fail(`invalid literal source ${source}, expected key=value`)
    : [key, toBytes(value)];
}

function fromFile(process: FileReader, source: string): readonly Entry[] {
  const [first, second] = cut(source, '=');
  if (second?.includes('=')) fail("key names or file paths cannot contain '='");
  if (second !== undefined && first === '') fail(`key name for file path ${second} missing`);
  if (second === '') fail(`file path for key name ${first} missing`);
  const path = second ?? first;
  if (!isFolder(process, path))
    return [[second === undefined ? path.slice(path.lastIndexOf('/') + 1) : first, readBytes(process, path)]];
  if (second !== undefined) fail('cannot give a key name for a directory path');
  const listed = process.files.list(toBytes(path));
  return (listed.ok ? listed.value : []).flatMap((name): Entry[] => {
    const facts = process.files.linkFacts(`${toBytes(path)}/${name}`);
    return facts.ok && facts.value.type === 'file'
      ? [[toText(name), readBytes(process, `${path}/${toText(name)}`)]]
      : [];
  });
}

/** A line with only a name takes its value from the environment. */
function fromEnvFile(process: FileReader, path: string, checkName: DataSources['checkName']): readonly Entry[] {
  if (isFolder(process, path)) fail('env config file cannot be a directory');
  const text = sourceTextAsUtf8(readBytes(process, path));
  const invalid = encodingProblem(text);
  // Simplified: kubectl prints the bytes of the line, which may be a secret.
  if (invalid !== undefined) fail(`env file ${path} contains invalid utf8 bytes: ${invalid.message}`);
  return text
    .split(/\r?\n/)
    .map((line) => line.trimStart())
    .filter((line) => line !== '' && !line.startsWith('#'))
    .map((line) => {
      const [key, value] = cut(line, '=');
      checkName?.(key);
      return [key, value === undefined ? (process.environment.get(toBytes(key)) ?? '') : toBytes(value)];
    });
}

function isFolder(process: FileReader, path: string): boolean {
  const facts = process.files.facts(toBytes(path));
  return facts.ok
    ? facts.value.type === 'folder'
    : fail(`error reading ${path}: ${errorText(facts.error).toLowerCase()}`);
}
