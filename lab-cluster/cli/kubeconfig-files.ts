// Finds and merges the kubeconfig files that kubectl reads on this computer.
// Models client-go/tools/clientcmd/loader.go and client-go/util/homedir.
import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { homedir } from 'node:os';
import path from 'node:path';
import { parse } from 'yaml';
import { decodeText, EncodingError } from '../base/text/file-text.ts';
import { isMap, type JsonMap, stringAt } from '../clients/kubectl/values.ts';

export interface KubeconfigFile {
  readonly file: string;
  readonly config: JsonMap;
}

/** The files of KUBECONFIG, or the one in the home folder. The first file that has a setting decides it. */
export function kubectlFiles(delimiter: string = path.delimiter): readonly string[] {
  const listed = process.env['KUBECONFIG'] ?? '';
  return listed === '' ? [homeKubeconfig()] : [...new Set(listed.split(delimiter))].filter((file) => file !== '');
}

/** On Windows, kubectl takes the first of three folders that has a kubeconfig. */
function homeKubeconfig(): string {
  const { HOME = '', HOMEDRIVE = '', HOMEPATH = '' } = process.env;
  const others =
    process.platform === 'win32'
      ? [HOME, HOMEDRIVE && HOMEPATH && HOMEDRIVE + HOMEPATH].filter((home) => home !== '')
      : [];
  const home = [...others, homedir()].find((each) => existsSync(configIn(each)));
  return configIn(home ?? (others[0] === HOME && existsSync(HOME) ? HOME : homedir()));
}

function configIn(home: string): string {
  return path.join(home, '.kube', 'config');
}

/** Skips files that do not exist, as kubectl does. Throws if a file is damaged. */
export function readKubeconfigs(files: readonly string[]): readonly KubeconfigFile[] {
  return files.filter((file) => existsSync(file)).map((file) => ({ file, config: readConfig(file) }));
}

export function currentContextOf(files: readonly KubeconfigFile[]): string | undefined {
  return files
    .map(({ config }) => stringAt(config, 'current-context'))
    .find((name) => name !== undefined && name !== '');
}

/**
 * Says why kubectl would not follow `serve --kubeconfig FILE`. It is an error if the user has named the usual file, and
 * so expects kubectl to follow, while kubectl would reach a cluster that is not simulated.
 */
export function kubectlMismatch(
  file: string,
): { readonly severity: 'error' | 'warning'; readonly message: string } | undefined {
  const files = kubectlFiles();
  const position = files.findIndex((each) => isSameFile(each, file));
  const earlier = (position < 0 ? files : files.slice(0, position)).flatMap(readIfValid);
  const decisive = earlier.find((each) => currentContextOf([each]) !== undefined);
  const isUsual = [configIn(homedir()), homeKubeconfig()].some((usual) => isSameFile(usual, file));
  const advice = `Set KUBECONFIG to ${path.resolve(file)} where you run`;
  if (decisive === undefined) {
    const message = `kubectl reads ${files.join(', ') || 'no file'}, not ${file}. ${advice} kubectl`;
    return isUsual && position < 0 ? { severity: 'warning', message } : undefined;
  }
  const context = currentContextOf([decisive]) ?? '';
  const problem = `kubectl would stay on the context "${context}" of ${decisive.file}`;
  if (!isUsual || /^kubernetes-admin@kubelab(-\d+)?$/.test(context))
    return { severity: 'warning', message: `${problem}. ${advice} kubectl` };
  return {
    severity: 'error',
    message: `${problem}. ${advice} kubelab and kubectl, or use --kubeconfig ${decisive.file}`,
  };
}

/** With a damaged file kubectl reaches no cluster. */
function readIfValid(file: string): readonly KubeconfigFile[] {
  try {
    return readKubeconfigs([file]);
  } catch {
    return [];
  }
}

function isSameFile(one: string, other: string): boolean {
  return path.relative(realPathOf(path.resolve(one)), realPathOf(path.resolve(other))) === '';
}

/** Also for a file that does not exist yet. */
function realPathOf(file: string): string {
  if (existsSync(file)) return realpathSync.native(file);
  return path.dirname(file) === file ? file : path.join(realPathOf(path.dirname(file)), path.basename(file));
}

function readConfig(file: string): JsonMap {
  let text: string;
  try {
    text = decodeText(readFileSync(file), file);
  } catch (error) {
    throw new Error(
      `the kubeconfig ${file} cannot be read: ${error instanceof EncodingError ? error.reason : String(error)}`,
    );
  }
  let config: unknown;
  try {
    config = parse(text, { logLevel: 'error' }) ?? {};
  } catch (error) {
    throw new Error(`${file} is not valid YAML: ${error instanceof Error ? error.message.split('\n')[0] : ''}`);
  }
  if (!isMap(config)) throw new Error(`${file} is not a kubeconfig`);
  return config;
}
