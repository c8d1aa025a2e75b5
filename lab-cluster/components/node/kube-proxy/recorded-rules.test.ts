// Compares the rules of Services with those that a real kube-proxy 1.34 wrote for the same objects.
import { readFileSync } from 'node:fs';
import { parseAllDocuments } from 'yaml';
import { expect, test } from 'vitest';
import type { Service } from '../../../api/core/service/types.ts';
import type { EndpointSlice } from '../../../api/discovery/endpoint-slice/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { saveText } from '../../../base/sim/netfilter.ts';
import { nftText } from '../../../base/sim/nftables-text.ts';
import { NftablesRuleset } from './nftables-rules.ts';
import { ProxyRuleset } from './proxy-ruleset.ts';
import { ServiceBlock } from './service-block.ts';

const folder = `${import.meta.dirname}/testdata/recorded`;
const read = (name: string): string => readFileSync(`${folder}/${name}`, 'utf8');

/** kube-proxy writes the rules of Services in random order into these chains. */
const unordered = /^(?:KUBE-(?:SERVICES|NODEPORTS|EXTERNAL-SERVICES|PROXY-FIREWALL))$/;

function blocks(): readonly ServiceBlock[] {
  const objects = parseAllDocuments(read('objects.yaml')).map((document) => document.toJS() as KubeObject);
  const slices = objects.filter(({ kind }) => kind === 'EndpointSlice') as EndpointSlice[];
  return objects
    .filter(({ kind }) => kind === 'Service')
    .map((object) => {
      const service = { status: { loadBalancer: {} }, ...object } as Service;
      const own = slices.filter(
        ({ metadata }) => metadata.labels?.['kubernetes.io/service-name'] === service.metadata.name,
      );
      return new ServiceBlock(service, own, {
        nodeName: 'node-1',
        nodeAddress: '10.0.1.1',
        clusterCidr: '10.244.0.0/16',
      });
    });
}

/** The rules of each chain, with the name of its table. */
function iptablesChains(text: string): Readonly<Record<string, readonly string[]>> {
  const chains: Record<string, string[]> = {};
  let table = '';
  for (const line of text.split('\n')) {
    if (line.startsWith('*')) table = line.slice(1);
    if (line.startsWith(':')) chains[`${table} ${line.slice(1).split(' ')[0]}`] = [];
    if (line.startsWith('-A ')) chains[`${table} ${line.split(' ')[1]}`]?.push(line);
  }
  for (const [name, rules] of Object.entries(chains)) if (unordered.test(name.split(' ')[1] ?? '')) rules.sort();
  return chains;
}

/** The lines of each chain, map and set. The elements of maps and sets have no order. */
function nftablesParts(text: string): Readonly<Record<string, readonly string[]>> {
  const parts: Record<string, readonly string[]> = {};
  for (const [, name = '', body = ''] of text.matchAll(/^\t((?:chain|map|set) \S+) \{\n([^]*?)^\t\}/gm)) {
    const [head = '', elements] = body.split('elements = {');
    const members = elements
      ?.replace(/\}\s*$/, '')
      .split(/,\s*/)
      .map((each) => each.trim())
      .sort();
    parts[name] = [...head.trim().split(/\n\t*/), ...(members ?? [])];
  }
  return parts;
}

test('writes the rules of iptables as the real kube-proxy does', () => {
  const expected = iptablesChains(read('iptables-save.txt'));
  expect(Object.keys(expected).length).toBeGreaterThan(40);
  expect(iptablesChains(saveText(new ProxyRuleset(blocks())))).toEqual(expected);
});

test('writes the rules of nftables as the real kube-proxy does', () => {
  // The recorded machine did not have the address of its node, so its set `nodeport-ips` was empty.
  const expected = {
    ...nftablesParts(read('nft-list-ruleset.txt')),
    'set nodeport-ips': expect.arrayContaining(['10.0.1.1']),
  };
  expect(Object.keys(expected).length).toBeGreaterThan(40);
  expect(nftablesParts(nftText(new NftablesRuleset(blocks()), '10.0.1.1'))).toEqual(expected);
});
