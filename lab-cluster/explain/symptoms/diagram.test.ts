// Checks what is left of the Application picture in a drill.
import { expect, test } from 'vitest';
import { runningDiagramOf } from '../../manifests/application/diagram/testing.ts';
import { lineKey } from '../../pictures/line-key.ts';
import { fileLegend } from '../../pictures/paint/file-legend.ts';
import { paint } from '../../pictures/paint/paint.ts';
import { KEYS, shop } from '../../pictures/paint/testing.ts';
import { diagramWithoutCauses } from './diagram.ts';

function application(selector: string, container: string, targetPort = 80): string {
  return `
{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: ${selector}}, ports: [{port: 80, targetPort: ${targetPort}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: web, labels: {app: web}}, spec: {containers: [{name: web, ${container}}]}}`;
}

test('a drill shows neither the problem, nor the near miss, nor the missing object', () => {
  const whole = runningDiagramOf(application('wbe', 'image: nginx, envFrom: [{secretRef: {name: smtp}}]'));
  const { cards, lines, problems } = diagramWithoutCauses(whole);
  expect([whole.cards.length, whole.lines.length, whole.problems.length]).toEqual([3, 2, 2]);
  expect([cards.map(({ kind }) => kind), lines, problems]).toEqual([['Pod', 'Service'], [], []]);
  expect([whole.cards, cards].map((each) => 'look' in (each.at(-1) ?? {}))).toEqual([true, false]);
});

test('a drill shows no doubt about a port', () => {
  const whole = runningDiagramOf(application('web', 'image: acme/web, ports: [{containerPort: 8080}]', 3000));
  const doubts = [whole, diagramWithoutCauses(whole)].map(({ cards }) => cards.filter(({ doubt }) => doubt).length);
  expect(doubts).toEqual([1, 0]);
});

test('a drill shows no note, no cross, no red outline and no line to the near miss', () => {
  const scene = { ...shop, diagram: diagramWithoutCauses(shop.diagram), currentProblem: 'selector' };
  const parts = paint(scene);
  expect(parts.flatMap(({ key, markup }) => (markup.includes('-bad') ? [key] : []))).toEqual([`card ${KEYS.mailer}`]);
  expect(parts.map(({ key }) => key)).not.toContain(`line ${lineKey(KEYS.dbService, KEYS.db)}`);
  expect(fileLegend(scene, 2000).markup).not.toContain('>failing<');
});
