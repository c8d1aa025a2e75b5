// Tests how the CNI plugin allocates and frees pod addresses.
import { expect, test } from 'vitest';
import type { Machine } from '../../base/sim/machine.ts';
import { POD_CIDR_SLOT, createCni, podNetworkOf } from './cni.ts';

function node(cidr?: string): Machine {
  const kernel = new Map<string, unknown>(cidr === undefined ? [] : [[POD_CIDR_SLOT, cidr]]);
  return { name: 'node-1', address: '10.0.1.1', disk: new Map(), kernel };
}

function add(machine: Machine, podKey: string): string {
  const result = createCni().tryAdd(machine, podKey);
  return result.ok ? result.address : result.message;
}

test('gives the first pod the address after the bridge’s', () => {
  expect(add(node('10.244.1.0/24'), 'default/a')).toBe('10.244.1.2');
});

test('returns the same address when it is called again for the same pod', () => {
  const machine = node('10.244.1.0/24');
  expect(add(machine, 'default/a')).toBe(add(machine, 'default/a'));
  expect([...podNetworkOf(machine)]).toEqual([['10.244.1.2', 'default/a']]);
});

test('reuses a freed address only after all others of the range were used', () => {
  const machine = node('10.244.1.0/29');
  const cni = createCni();
  const given: string[] = [];
  for (let i = 0; i < 7; i++) {
    given.push(add(machine, `default/p${i}`));
    cni.remove(machine, `default/p${i}`);
  }
  expect(given).toEqual([
    '10.244.1.2',
    '10.244.1.3',
    '10.244.1.4',
    '10.244.1.5',
    '10.244.1.6',
    '10.244.1.2',
    '10.244.1.3',
  ]);
});

test('frees all addresses at a reboot, and gives the next pod a new one', () => {
  const machine = node('10.244.1.0/24');
  add(machine, 'default/a');
  machine.kernel.clear();
  machine.kernel.set(POD_CIDR_SLOT, '10.244.1.0/24');
  expect(add(machine, 'default/b')).toBe('10.244.1.3');
});

test('returns an error when the range is full or the node has no range', () => {
  const machine = node('10.244.1.0/30');
  const cni = createCni();
  add(machine, 'default/a');
  expect(cni.tryAdd(machine, 'default/b')).toEqual({
    ok: false,
    message: 'failed to allocate for range 0: no IP addresses available in range set: 10.244.1.1-10.244.1.2',
  });
  expect(cni.tryAdd(node(), 'default/a')).toMatchObject({ ok: false });
});
