// Changes entries of the kubeconfig, each in the file that has it.
// Models client-go/tools/clientcmd/config.go.
import { yamlText } from '../../../api/shared/yaml/yaml-text.ts';
import type { Context } from '../cli/context.ts';
import { writeText } from '../cli/files.ts';
import type { JsonMap } from '../values.ts';
import { invariant } from '../../../base/sim/invariant.ts';
import {
  type Kubeconfig,
  type KubeconfigFile,
  kubeconfigObject,
  loadKubeconfigFiles,
  mergeKubeconfigs,
  type Section,
} from './kubeconfig.ts';

export class KubeconfigEditor {
  /** All files together, before any change. */
  readonly merged: Kubeconfig;
  readonly #ctx: Context;
  readonly #files: readonly KubeconfigFile[];

  constructor(ctx: Context) {
    this.#ctx = ctx;
    this.#files = loadKubeconfigFiles(ctx.process, ctx.globals.kubeconfig);
    this.merged = mergeKubeconfigs(this.#files);
  }

  /** The file that gets new entries: the first that exists, or else the last. */
  get main(): KubeconfigFile {
    const file = this.#files.find(({ exists }) => exists) ?? this.#files.at(-1);
    invariant(file !== undefined, () => 'there is no kubeconfig path');
    return file;
  }

  /** Adds fields to an entry, which is created if it is absent. An undefined or empty value removes its field. */
  update(section: Section, name: string, fields: JsonMap): void {
    const file = this.#fileWith(section, name);
    const entries = Object.entries({ ...file.config[section].get(name), ...fields });
    file.config[section].set(
      name,
      Object.fromEntries(entries.filter(([, value]) => value !== undefined && value !== '' && value !== false)),
    );
    this.#save(file);
  }

  remove(section: Section, name: string): void {
    const file = this.#fileWith(section, name);
    file.config[section].delete(name);
    this.#save(file);
  }

  useContext(name: string): void {
    const file =
      (name === '' ? this.#files.find(({ config }) => config.currentContext !== '') : undefined) ?? this.main;
    file.config.currentContext = name;
    this.#save(file);
  }

  #fileWith(section: Section, name: string): KubeconfigFile {
    return this.#files.find(({ config }) => config[section].has(name)) ?? this.main;
  }

  #save({ path, config }: KubeconfigFile): void {
    writeText(this.#ctx.process, path, yamlText(kubeconfigObject(config)));
  }
}
