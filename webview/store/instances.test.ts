// Tests what the view concludes from the instances of a component.
import { expect, test } from 'vitest';
import type { ComponentRow } from '../../lab-cluster/index.ts';
import { actingRow, instancesText, isComponentDown } from './instances.ts';

function row(name: string, state: ComponentRow['standing'] | 'up' | 'down'): ComponentRow {
  const standing = state === 'up' || state === 'down' || state === undefined ? {} : { standing: state };
  return {
    name,
    host: name.split('/')[1] ?? '',
    up: state !== 'down',
    restarts: 0,
    watches: [],
    controllers: [],
    ...standing,
  };
}

test('the leader acts for a component, which is down only without any instance', () => {
  const rows = [
    row('kube-scheduler/control-plane', 'down'),
    row('kube-scheduler/control-plane-2', 'standby'),
    row('kube-scheduler/control-plane-3', 'leader'),
  ];
  expect(actingRow(rows, 'kube-scheduler')?.host).toBe('control-plane-3');
  expect(instancesText(rows, 'kube-scheduler')).toBe(
    'control-plane down, control-plane-2 stands by, control-plane-3 leads',
  );
  expect([3, 2, 1].map((count) => isComponentDown(rows.slice(0, count), 'kube-scheduler'))).toEqual([
    false,
    false,
    true,
  ]);
});

test('running API servers count as down without their load balancer', () => {
  const server = row('kube-apiserver/control-plane', 'ready');
  expect(isComponentDown([server, row('api-load-balancer', 'up')], 'kube-apiserver')).toBe(false);
  expect(isComponentDown([server, row('api-load-balancer', 'down')], 'kube-apiserver')).toBe(true);
});
