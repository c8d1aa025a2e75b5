// Tests which fields the goals of a recorded lesson ask for.
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { draftLesson } from './draft-lesson.ts';

const probe = { readinessProbe: { httpGet: { port: 80 } } };
const inPod = (container: object) => ({ spec: { template: { spec: { containers: [container] } } } });

test('a goal has only the fields that the teacher set', () => {
  const steps = {
    'kubectl run box --image=nginx:1.27 --port=80': {
      spec: { containers: [{ image: 'nginx:1.27', ports: [{ containerPort: 80 }] }] },
    },
    'kubectl create deployment web --image=nginx:1.27 --replicas=0': {
      spec: { ...inPod({ image: 'nginx:1.27' }).spec, replicas: 0 },
    },
    [`kubectl patch deployment web -p '${JSON.stringify(inPod({ name: 'nginx', ...probe }))}'`]: inPod({
      name: 'nginx',
      ...probe,
    }),
    'kubectl label pod box example.com/tier=front': { metadata: { labels: { 'example.com/tier': 'front' } } },
    'kubectl cordon node-1': { spec: { unschedulable: true } },
    'kubectl apply -f map.yaml': { data: { colour: 'blue' } },
  };
  const files = { 'map.yaml': 'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: map }\ndata: { colour: blue }' };
  const text = draftLesson({ title: 'A', steps: Object.keys(steps).map((script) => ({ title: 'B', script })), files });
  const { tasks } = parse(text) as { tasks: { goals: { has: unknown }[] }[] };
  expect(tasks.map(({ goals }) => goals[0]?.has)).toEqual(Object.values(steps));
});
