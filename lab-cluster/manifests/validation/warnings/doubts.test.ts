// Tests that an error hides no independent slip, and that it causes no warning on a correct line.
import { expect, test } from 'vitest';
import { parseAllDocuments, stringify } from 'yaml';
import { checkManifest } from '../../../api/check-manifest.ts';
import { isMap, valueAt } from '../../../clients/kubectl/values.ts';
import type { FieldPath } from '../field-ranges.ts';
import { finished, ManifestReader } from '../manifest-reader.ts';
import { EditedObject } from '../rewrite/edited-object.ts';
import { FileWarnings } from './file-warnings.ts';

const APPLICATION = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: menu
spec:
  selector:
    matchLabels: {app: menu}
  template:
    metadata:
      labels: {app: menu}
    spec:
      volumes:
        - {name: data, persistentVolumeClaim: {claimName: dishes}}
      containers:
        - name: menu
          image: httpd:2.4
          imagePullPolicy: Always
          ports:
            - {name: http, containerPort: 80}
          env:
            - {name: MODE, valueFrom: {configMapKeyRef: {name: settings, key: mode}}}
          readinessProbe: {httpGet: {path: /, port: http}}
          volumeMounts:
            - {name: data, mountPath: /data}
          resources:
            requests: {cpu: 100m}
            limits: {memory: 96Mi}
---
apiVersion: v1
kind: Service
metadata:
  name: menu
spec:
  type: NodePort
  selector: {app: menu}
  ports:
    - {name: web, port: 80, targetPort: http, nodePort: 30080}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: settings
data:
  mode: fast
  size: '3'
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: dishes
spec:
  accessModes: [ReadWriteMany]
  resources: {requests: {storage: 1Gi}}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: front
spec:
  rules:
    - http:
        paths:
          - {path: /, pathType: Prefix, backend: {service: {name: menu, port: {number: 80}}}}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: menu
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: menu}
  maxReplicas: 5
  metrics:
    - {type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 60}}}
`;

const reader = new ManifestReader(checkManifest);

/** The number of errors, and the names of the warnings. */
function marksIn(text: string): { readonly errors: number; readonly warnings: readonly string[] } {
  const { problems } = finished(reader.read('/a.yaml', text));
  const documents = reader.documentsOf('/a.yaml');
  const warnings = new FileWarnings(new Map([['/a.yaml', { text, documents: () => documents }]]), {
    purpose: 'editor',
  });
  return {
    errors: problems.filter(({ severity }) => severity === 'error').length,
    warnings: finished(warnings.of('/a.yaml')).map(({ code, outcome, message }) => (outcome ? code : message)),
  };
}

type Edit = readonly [from: string, to: string];
const edited = (edits: readonly Edit[]): string =>
  edits.reduce((text, [from, to]) => text.replace(from, to), APPLICATION);

const ERRORS: Readonly<Record<string, Edit>> = {
  'a wrong unit': ['96Mi', '96MB'],
  'a misspelt field': ['imagePullPolicy', 'imagePulPolicy'],
  'a value that is not supported': ['Always', 'Sometimes'],
  'a type in small letters': ['NodePort', 'nodeport'],
  'a number in a ConfigMap': ["'3'", '3'],
  'a missing pathType': ['pathType: Prefix, ', ''],
};
const SLIPS: Readonly<Record<string, Edit>> = {
  selector: ['  selector: {app: menu}', '  selector: {app: menu-app}'],
  'name of a port': ['targetPort: http', 'targetPort: htp'],
  'key of a ConfigMap': ['key: mode', 'key: mood'],
  'name of a claim': ['claimName: dishes', 'claimName: dishs'],
  'port of a backend': ['number: 80', 'number: 8080'],
  'target of an autoscaler': ['kind: Deployment, name: menu', 'kind: Deployment, name: menue'],
};

test('the application has no mistake', () => {
  expect(marksIn(APPLICATION)).toEqual({ errors: 0, warnings: [] });
});

test.each(Object.entries(SLIPS))('a wrong %s gets the same warning beside each error', (_, slip) => {
  const { warnings } = marksIn(edited([slip]));
  expect(warnings).toHaveLength(1);
  const beside = Object.entries(ERRORS).map(([name, error]) => [name, marksIn(edited([slip, error]))]);
  expect(beside).toEqual(Object.keys(ERRORS).map((name) => [name, { errors: 1, warnings }]));
});

test('six errors and five slips are all marked at once', () => {
  const { 'name of a port': _, ...independent } = SLIPS;
  const { errors, warnings } = marksIn(edited([...Object.values(ERRORS), ...Object.values(independent)]));
  expect([errors, warnings.length]).toEqual([6, 5]);
});

test.each<readonly [string, Edit]>([
  ['a wrong indentation', ['          image:', '           image:']],
  ['a selector that differs from its template', ['matchLabels: {app: menu}', 'matchLabels: {app: other}']],
])('%s hides no wrong port in the Service', (_, error) => {
  const slip: Edit = ['targetPort: http', 'targetPort: htp'];
  expect(marksIn(edited([error, slip]))).toEqual({ errors: 1, warnings: marksIn(edited([slip])).warnings });
});

function pathsIn(value: unknown, path: FieldPath = []): readonly FieldPath[] {
  const steps = Array.isArray(value) ? [...value.keys()] : Object.keys(isMap(value) ? value : {});
  return steps.flatMap((step) => [[...path, step], ...pathsIn(valueAt(value, [step]), [...path, step])]);
}

const DAMAGES: Readonly<Record<string, (object: EditedObject, path: FieldPath) => unknown>> = {
  removed: (object, path) => object.set(path, undefined),
  'a list': (object, path) => object.set(path, [object.get(path)]),
  'bad text': (object, path) => object.set(path, 'Not Valid!'),
  'a map': (object, path) => object.set(path, { value: [object.get(path)] }),
  misspelt: (object, path) =>
    typeof path.at(-1) === 'string' && object.move(path, [...path.slice(0, -1), `${path.at(-1)}x`]),
  unknown: (object, path) => typeof path.at(-1) === 'string' && object.move(path, [...path.slice(0, -1), 'zzz']),
};

test.each(Object.entries(DAMAGES))('an error causes no warning, wherever a field is %s', (_, damage) => {
  const objects = parseAllDocuments(APPLICATION).map((document): unknown => document.toJS());
  const texts = objects.map((object) => stringify(object));
  const results = objects.flatMap((object, index) =>
    pathsIn(object).map((path) => {
      const copy = new EditedObject(object);
      damage(copy, path);
      return {
        field: `${index}:${path.join('.')}`,
        ...marksIn(texts.with(index, stringify(copy.object)).join('---\n')),
      };
    }),
  );
  const rejected = results.filter(({ errors }) => errors > 0);
  expect(rejected.length).toBeGreaterThan(40);
  expect(rejected.flatMap(({ field, warnings }) => warnings.map((warning) => `${field} ${warning}`))).toEqual([]);
});
