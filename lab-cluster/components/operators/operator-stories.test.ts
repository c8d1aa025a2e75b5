// Stories of operators whose rules work on built-in kinds.
import { expect } from 'vitest';
import { FieldReader } from '../../api/shared/yaml/field-reader.ts';
import { ADMIN } from '../../testing/fixtures/api-lab.ts';
import { ControlPlaneStory } from '../../testing/stories/control-plane-story.ts';
import { defineStories } from '../../testing/stories/story.ts';
import { operatorOf } from './read-operator.ts';
import { runOperator } from './run-operator.ts';

function storyOf(rules: object[], user = ADMIN) {
  return defineStories(import.meta.dirname, () => {
    const problems: string[] = [];
    const definition = operatorOf(FieldReader.of({ name: 'tester', rules }, problems));
    expect(problems).toEqual([]);
    // What the operator prints while it starts is not part of the story.
    let print = (_line: string): void => undefined;
    const story = new ControlPlaneStory((sim, transport) => {
      const pod = { name: 'p', namespace: 'default', argv: [], rng: sim.rng, variable: () => '', kustomize: () => '' };
      runOperator(sim, definition, {
        transport,
        user,
        pod,
        print: (line) => print(line),
        exit: (_, code) => print(`exit ${code}`),
      });
    });
    print = (line) => story.log.add(`  log ${line.replace(/^time=\S+ /, '')}`);
    return story;
  });
}

const map = (name: string, fields: object = {}) => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name },
  ...fields,
});
const BUDGETS = 'policy/v1/PodDisruptionBudget';
const BUDGET = 'poddisruptionbudgets/b';
const annotate = (s: ControlPlaneStory, annotations: object): void => s.patch(BUDGET, { metadata: { annotations } });
const asked = (verb: string): string => `self.metadata.annotations.verb == "${verb}"`;
const data = '${{"a": self.metadata.annotations.value}}';

storyOf([
  {
    for: BUDGETS,
    steps: [
      ...['create', 'apply', 'update', 'patch', 'delete'].map((verb) => ({
        if: asked(verb),
        [verb]: map('m', { data }),
        owned: verb === 'create',
      })),
      { event: { type: 'Warning', reason: 'Wrote', message: '${self.metadata.annotations.verb}' } },
    ],
  },
])('writes', 'each verb sends a request only if the object is not as wanted', (s) => {
  s.create(BUDGET, { metadata: { annotations: { verb: 'patch', value: '0' } } });
  s.reject(/POST .*configmaps/, 'AlreadyExists');
  for (const value of ['1', '2', '3']) annotate(s, { verb: 'create', value });
  for (const verb of ['update', 'apply', 'patch']) annotate(s, { verb, value: verb });
  s.reject(/PATCH/);
  s.patch('configmaps/m', { data: { a: 'changed' } });
  annotate(s, { verb: 'delete' });
  s.delete(BUDGET);
});

storyOf([
  {
    for: BUDGETS,
    steps: [
      { let: { maps: '${cluster.list("v1", "ConfigMap", "default")}' }, status: { expectedPods: '${size(maps)}' } },
      { if: 'size(maps) == 0', removeCondition: 'Ready', stop: true },
      {
        condition: {
          type: 'Ready',
          status: '${size(maps) < 3}',
          reason: 'Counted',
          message: '${maps.map(m, m.metadata.name)}!',
        },
      },
      {
        if: 'size(maps) == 3',
        log: '${[cluster.isNamespaced("v1", "Node"), cluster.get("v1", "Boat", "", "b")]}',
        exit: 3,
      },
    ],
  },
])('status', 'a status follows what the pass has read, and a condition keeps its time until it changes', (s) => {
  s.create(BUDGET);
  s.reject(/PUT/);
  for (const name of ['a', 'kube-public/elsewhere', 'b', 'c']) s.create(`configmaps/${name}`);
  s.whileDown('all ConfigMaps are deleted', () => s.names('configmaps').forEach((name) => s.delete(name)));
});

storyOf([
  {
    steps: [
      { create: map('Invalid'), dryRun: true, errors: 'failures' },
      { create: map('tried'), dryRun: true, errors: 'failures' },
      { create: map('a/b'), errors: 'failures' },
      { create: { ...map('b'), kind: 'Boat' }, errors: 'failures' },
      { each: 'failures', steps: [{ log: '${item.substring(0, 40)}', again: '1h' }] },
      { again: '5s' },
      { again: '1m' },
    ],
  },
])('errors', 'a rule for the start collects the errors of its writes, and runs again at the earliest wish', (s) => {
  s.wait(6);
  expect(s.names('configmaps')).toEqual([]);
});

storyOf([{ for: BUDGETS, steps: [{ apply: map('m') }] }], { name: 'ada', groups: ['system:authenticated'] })(
  'permissions',
  'an operator waits for the right to list its kind, and works with the rights of one namespace',
  (s) => {
    const rule = (group: string, resource: string, verbs: string[]) => ({
      apiGroups: [group],
      resources: [resource],
      verbs,
    });
    const rules = [rule('policy', 'poddisruptionbudgets', ['list', 'watch']), rule('', 'events', ['*'])];
    s.create('roles/r', { rules });
    s.create('rolebindings/r', { roleRef: { kind: 'Role', name: 'r' }, subjects: [{ kind: 'User', name: 'ada' }] });
    s.create(BUDGET);
    s.patch('roles/r', { rules: [...rules, rule('', 'configmaps', ['get', 'create', 'patch'])] });
    s.wait(3);
  },
);
