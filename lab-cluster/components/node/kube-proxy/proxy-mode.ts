// Reads kube-proxy's configuration, and makes the rules of its mode.
import { readYaml } from '../../../api/shared/yaml/yaml-reader.ts';
import { IpvsRuleset } from './ipvs-rules.ts';
import { NftablesRuleset } from './nftables-rules.ts';
import { type ProxyRuleset, rulesetOf } from './proxy-ruleset.ts';
import type { ServiceBlock } from './service-block.ts';

export type ProxyMode = 'iptables' | 'ipvs' | 'nftables';

/** Simplified: the other fields of a KubeProxyConfiguration have no effect. */
export interface ProxySettings {
  readonly mode: ProxyMode;
  /** How IPVS chooses an endpoint. Default: `rr`. */
  readonly scheduler?: string;
}

const SCHEDULERS: readonly unknown[] = ['rr', 'wrr', 'lc', 'wlc', 'lblc', 'lblcr', 'sh', 'dh', 'sed', 'nq', 'mh'];

interface ConfigurationFile {
  readonly mode?: unknown;
  readonly ipvs?: { readonly scheduler?: unknown } | null;
}

/** Reads a KubeProxyConfiguration. Returns the error if kube-proxy cannot start with it. */
export function settingsOf(configuration: string): ProxySettings | string {
  const read = readYaml(configuration);
  if (!read.ok) return `failed complete: failed to decode: yaml: ${read.problem}`;
  const file = read.value as ConfigurationFile | null;
  const mode = (file?.mode ?? '') === '' ? 'iptables' : file?.mode;
  if (mode === 'iptables' || mode === 'nftables') return { mode };
  if (mode !== 'ipvs') return invalid('Mode', mode, 'must be iptables, ipvs, nftables or blank');
  const scheduler = file?.ipvs?.scheduler ?? '';
  if (scheduler === '') return { mode };
  if (!SCHEDULERS.includes(scheduler)) return invalid('IPVS.Scheduler', scheduler, `must be ${SCHEDULERS.join(', ')} or blank`);
  return { mode, scheduler: scheduler as string };
}

function invalid(field: string, value: unknown, rule: string): string {
  return `failed validate: KubeProxyConfiguration.${field}: Invalid value: ${JSON.stringify(value)}: ${rule}`;
}

export function rulesetFor({ mode, scheduler }: ProxySettings, blocks: readonly ServiceBlock[]): ProxyRuleset {
  switch (mode) {
    case 'iptables':
      return rulesetOf(blocks);
    case 'ipvs':
      return new IpvsRuleset(blocks, scheduler);
    case 'nftables':
      return new NftablesRuleset(blocks);
  }
}
