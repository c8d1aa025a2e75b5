// Tests how the command prints the addresses of Services.
import { expect, test } from 'vitest';
import { createServiceLines, outsideLines } from './service-lines.ts';

const web = { service: 'default/web', port: 80, address: '198.51.100.1:80', local: 'http://127.0.0.1:8080' };
const shop = { service: 'shop/web', port: 5432, address: '10.0.1.1:30432', local: '127.0.0.1:30432' };

test('`kubelab serve` prints each address once, and again after a change', () => {
  const lines = createServiceLines();
  expect(lines([web])).toEqual(['service/web  198.51.100.1:80  from this computer: http://127.0.0.1:8080']);
  expect(lines([web, shop])).toEqual(['service/shop/web  10.0.1.1:30432  from this computer: 127.0.0.1:30432']);
  expect(lines([shop])).toEqual([]);
  expect(lines([web, shop])).toHaveLength(1);
});

test('`kubelab run` says that the addresses exist only in the simulation', () => {
  expect(outsideLines([])).toEqual([]);
  expect(outsideLines([{ service: 'default/web', port: 80, to: { address: '198.51.100.1', port: 80 } }])).toEqual([
    'service/web  198.51.100.1:80',
    expect.stringContaining('only in the simulation'),
  ]);
});
