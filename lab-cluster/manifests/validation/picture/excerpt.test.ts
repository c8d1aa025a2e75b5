// Tests the lines that a problem shows of its file.
import { expect, test } from 'vitest';
import { BASE_RELEASE, NEWEST_RELEASE } from '../../../api/shared/releases/release.ts';
import { ImageCatalogue } from '../../../components/node/images/image-catalogue.ts';
import { checkManifest } from '../../../api/check-manifest.ts';
import { Definitions } from '../definitions.ts';
import { finished, ManifestReader } from '../manifest-reader.ts';
import { Kustomizations } from '../warnings/kustomizations.ts';
import { drawnObjects } from './drawn-objects.ts';
import { placeIn } from './excerpt.ts';
import { filesDiagram } from './files-diagram.ts';

test('an excerpt has three lines above and one below, without line ends', () => {
  const text = 'a: 1\r\nb: 2\r\nc: 3\r\nd: 4\r\ne: wrong\r\nf: 6\r\ng: 7\r\n';
  const start = text.indexOf('wrong');
  expect(placeIn({ file: 'a.yaml', text, firstLine: 11, hasSecret: false }, { start, end: start + 5 })).toEqual({
    file: 'a.yaml',
    line: 15,
    excerpt: { firstLine: 12, lines: ['b: 2', 'c: 3', 'd: 4', 'e: wrong', 'f: 6'], start: 3, end: 8 },
  });
});

const secret = '{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {password: hunter2}}';
const service =
  '{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: wbe}, ports: [{port: 80}]}}';
const pod =
  '{apiVersion: v1, kind: Pod, metadata: {name: web, labels: {app: web}}, spec: {containers: [{name: c, image: nginx}]}}';

test.each([
  ['the manifest before', [secret, service, pod].join('\n---\n'), 3],
  ['the same List', `apiVersion: v1\nkind: List\nitems:\n- ${[secret, service, pod].join('\n- ')}`, 5],
])('the values of a Secret in %s stay out of the diagram', (_, text, line) => {
  const diagram = diagramOfText(text);
  expect(diagram.problems.map(({ place }) => place?.line)).toEqual([line]);
  expect(JSON.stringify(diagram)).not.toContain('hunter2');
});

test('the diagram applies the Pod Security Standards of the chosen release', () => {
  const text = `{apiVersion: v1, kind: Namespace, metadata: {name: default, labels: {pod-security.kubernetes.io/enforce: baseline}}}
---
{apiVersion: v1, kind: Pod, metadata: {name: web, namespace: default},
  spec: {hostUsers: false, containers: [{name: c, image: nginx, securityContext: {procMount: Unmasked}}]}}`;
  expect([BASE_RELEASE, NEWEST_RELEASE].map((release) => diagramOfText(text, release).problems.length)).toEqual([1, 0]);
});

function diagramOfText(text: string, release = BASE_RELEASE): ReturnType<typeof filesDiagram> {
  const reader = new ManifestReader(checkManifest, new Definitions(undefined, release));
  finished(reader.read('/a.yaml', text));
  const files = new Map([['/a.yaml', { text, documents: () => reader.documentsOf('/a.yaml') }]]);
  const chosen = {
    files,
    kustomizations: new Kustomizations(files),
    folders: [],
    loose: ['/a.yaml'],
    namespace: 'default',
  };
  return filesDiagram(drawnObjects(chosen), {
    ...chosen,
    nameOf: (file) => file,
    ignored: [],
    images: new ImageCatalogue(),
  });
}
