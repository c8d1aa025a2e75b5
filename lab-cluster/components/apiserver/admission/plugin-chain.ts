// The admission plugins that one server has enabled, sorted by the kinds that they see.
import type { Kind } from '../../../api/kind.ts';
import type { AdmissionPlugin, EnabledPlugins, KindPlugins, Phase, PluginCall } from './plugin.ts';
import type { Release } from '../../../api/shared/releases/release.ts';

export class PluginChain implements EnabledPlugins {
  readonly #all: readonly AdmissionPlugin[];
  readonly #byKind = new WeakMap<Kind, KindPlugins>();
  /** Texts for sets of plugins. They are cached, because most requests have one of a few sets. */
  readonly #texts = new Map<number, string>();

  constructor(all: readonly AdmissionPlugin[], release: Release) {
    this.#all = all.filter(({ needs }) => needs === undefined || release.has(needs));
  }

  has(plugin: AdmissionPlugin): boolean {
    return this.#all.includes(plugin);
  }

  of(kind: Kind): KindPlugins {
    let plugins = this.#byKind.get(kind);
    if (plugins === undefined) this.#byKind.set(kind, (plugins = this.#choose(kind)));
    return plugins;
  }

  namesOf(called: number): string {
    let text = this.#texts.get(called);
    if (text === undefined) {
      text = this.#all.flatMap(({ name }, index) => ((called & (1 << index)) === 0 ? [] : [name])).join(', ');
      this.#texts.set(called, text);
    }
    return text;
  }

  #choose({ collection }: Kind): KindPlugins {
    const plugins = this.#all.filter(({ plurals }) => plurals?.includes(collection) ?? true);
    const callsOf = (phase: Phase): readonly PluginCall[] =>
      plugins.flatMap((plugin) => {
        const { handles, [phase]: run } = plugin;
        return run === undefined ? [] : { handles, run, bit: 1 << this.#all.indexOf(plugin) };
      });
    return {
      ready: plugins.filter(({ ready }) => ready !== undefined),
      mutate: callsOf('mutate'),
      validate: callsOf('validate'),
      reserve: plugins.filter(({ reserve }) => reserve !== undefined),
    };
  }
}
