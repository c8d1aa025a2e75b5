// Tests how the reason of a rejected request is shortened.
import { describe, expect, it } from 'vitest';
import { rejection } from './facts.ts';

describe('the reason of a rejected request', () => {
  it.each([
    [
      `Deployment.apps "Web" is invalid: metadata.name: Invalid value: "Web": must be lower case (e.g. 'example.com', regex …)`,
      'metadata.name “Web” is invalid: must be lower case',
    ],
    [
      'Deployment.apps "web" is invalid: spec.template.metadata.labels: Invalid value: {"app":"web"}: `selector` does not match template `labels`',
      'spec.template.metadata.labels is invalid: `selector` does not match template `labels`',
    ],
    ['spec.domain: Invalid value: "string": cannot be changed', 'spec.domain is invalid: cannot be changed'],
    [
      'Pod "a" is invalid: [spec.containers[0].image: Required value, spec.…',
      'spec.containers[0].image: Required value, spec.…',
    ],
    [
      ' "" is invalid: patch: Invalid value: "map[spec:map[x:1]]": strict decoding error: unknown field "spec.x"',
      'unknown field "spec.x"',
    ],
    [
      ' "" is invalid: patch: Invalid value: "map[metadata:…',
      'a field is unknown, in the wrong place or of the wrong type',
    ],
    ['pods "a" is forbidden: exceeded quota: small', 'exceeded quota: small'],
    ["Node didn't have enough resource: cpu", "Node didn't have enough resource: cpu"],
  ])('names the field and the rule: %s', (said, reason) => {
    expect(rejection(said)).toBe(reason);
  });
});
