// Tests which parts of the picture get the outline of a fault.
import { expect, onTestFinished, test } from 'vitest';
import type { FaultMark } from '../../lab-cluster/index.ts';
import { openBrowser } from '../testing/browser.ts';
import { fault, nodes, pictureWith } from '../testing/pictures.ts';
import { outlineFaults } from './fault-strip.ts';

function outlined(part: Partial<FaultMark>): readonly string[] {
  openBrowser();
  const manager = { name: 'manager', host: 'node-2', up: true, restarts: 0, watches: [], controllers: [{ name: 'ttl', watches: [] }] };
  const instance = { ...manager, name: 'scheduler/master', host: 'master', controllers: [] };
  const picture = pictureWith({ components: [...nodes(2).components.slice(5), manager, instance] });
  const rules = () =>
    document.adoptedStyleSheets.flatMap(({ cssRules }) => [...cssRules].filter(({ cssText }) => cssText.startsWith('kl-stage :is')));
  onTestFinished(() => {
    outlineFaults(picture, []);
    expect(rules()).toEqual([]);
  });
  outlineFaults(picture, [fault(1, 'pause', part)]);
  return [...(rules()[0]?.cssText ?? '').matchAll(/\[data-\w+(\$?=".*?")\]/g)].map(([, words = '']) => words.replace(/^=|["\\]/g, ''));
}

test.each([
  [{ machines: ['node-1'] }, ['nodes/node-1']],
  [{ machines: ['node-2'] }, ['manager', 'ttl', 'nodes/node-2']],
  [{ machines: ['master'] }, ['scheduler/master', 'nodes/master']],
  [{ processes: ['kubelet/node-1'] }, ['kubelet/node-1', '$=/node-1']],
  [{ processes: ['etcd-1'] }, ['etcd-1', '$=/etcd-1']],
  [{ processes: ['coredns/coredns-x2kqp'] }, ['$=/coredns-x2kqp']],
])('a fault at %j outlines %j', (part, expected) => {
  expect(outlined(part)).toEqual(expected);
});
