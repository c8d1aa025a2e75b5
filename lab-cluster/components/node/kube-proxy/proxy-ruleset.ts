// The complete rule set for one state of all Services. Nodes that see that state share it, and its chains are built on
// first use.
import type { Chain, Rule, Ruleset } from '../../../base/sim/netfilter.ts';
import { baseFilterChains, baseNatChains, nodePortsRule } from './base-chains.ts';
import { type ServiceBlock, isSameList } from './service-block.ts';

export class ProxyRuleset implements Ruleset {
  /** Sorted by key. */
  readonly blocks: readonly ServiceBlock[];
  #nat: ReadonlyMap<string, Chain> | undefined;
  #filter: ReadonlyMap<string, Chain> | undefined;

  constructor(blocks: readonly ServiceBlock[]) {
    this.blocks = blocks;
  }

  get nat(): ReadonlyMap<string, Chain> {
    this.#nat ??= chainMap(baseNatChains, [
      { name: 'KUBE-SERVICES', rules: [...this.#collect((block) => block.rules.portals), nodePortsRule] },
      { name: 'KUBE-NODEPORTS', rules: this.#collect((block) => block.rules.nodePorts) },
      ...this.blocks.flatMap((block) => block.rules.natChains),
    ]);
    return this.#nat;
  }

  get filter(): ReadonlyMap<string, Chain> {
    this.#filter ??= chainMap(baseFilterChains, [
      { name: 'KUBE-SERVICES', rules: this.#collect((block) => block.rules.rejected) },
      { name: 'KUBE-EXTERNAL-SERVICES', rules: this.#collect((block) => block.rules.externallyRejected) },
      { name: 'KUBE-PROXY-FIREWALL', rules: this.#collect((block) => block.rules.firewall) },
      { name: 'KUBE-NODEPORTS', rules: this.#collect((block) => block.rules.healthChecks) },
    ]);
    return this.#filter;
  }

  block(key: string): ServiceBlock | undefined {
    let low = 0;
    let high = this.blocks.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.blocks[middle] as ServiceBlock).key < key) low = middle + 1;
      else high = middle;
    }
    const found = this.blocks[low];
    return found?.key === key ? found : undefined;
  }

  #collect(part: (block: ServiceBlock) => readonly Rule[]): readonly Rule[] {
    return this.blocks.flatMap(part);
  }
}

function chainMap(...groups: readonly (readonly Chain[])[]): ReadonlyMap<string, Chain> {
  const chains = new Map<string, Chain>();
  for (const group of groups) for (const chain of group) chains.set(chain.name, chain);
  return chains;
}

const MAX_CACHED = 16;
let cachedRulesets: readonly ProxyRuleset[] = [];

/**
 * Returns one rule set for equal blocks, so that hundreds of nodes share it. The cache holds pure results, no state.
 */
export function rulesetOf(blocks: readonly ServiceBlock[]): ProxyRuleset {
  const known = cachedRulesets.find((ruleset) => isSameList(ruleset.blocks, blocks));
  if (known !== undefined) return known;
  const made = new ProxyRuleset(blocks);
  cachedRulesets = [made, ...cachedRulesets.slice(0, MAX_CACHED - 1)];
  return made;
}
