// Tests which annotations of an Ingress explain a rewrite that goes wrong.
import { expect, test } from 'vitest';
import { readObjectLine } from '../../../testing/fixtures/object-line.ts';
import { ignoredRewriteOf, missingRewriteGroup } from './annotations.ts';

const annotated = (kind: string, annotation: string) => readObjectLine(`${kind} a: annotations: {${annotation}}`).first;
const REWRITE = 'nginx.ingress.kubernetes.io/rewrite-target: /$2';

test.each([
  ['Ingress', '/app', 2],
  ['Ingress', '/app(/|$)(.*)', undefined],
  ['Ingress', undefined, undefined],
  ['HTTPRoute', '/app', undefined],
])('for an %s with the path %s, the rewrite to /$2 lacks the group %s', (kind, path, group) => {
  expect(missingRewriteGroup(annotated(kind, REWRITE), path)).toBe(group);
});

test.each([
  ['Ingress', 'ingress.kubernetes.io/rewrite-target: /', 'ingress.kubernetes.io/rewrite-target'],
  ['Ingress', REWRITE, undefined],
  ['HTTPRoute', 'ingress.kubernetes.io/rewrite-target: /', undefined],
])('in an %s with %s, the controller ignores %s', (kind, annotation, ignored) => {
  expect(ignoredRewriteOf(annotated(kind, annotation))).toBe(ignored);
});
